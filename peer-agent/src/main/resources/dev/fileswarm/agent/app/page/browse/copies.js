// Counts the complete copies of files. Each count costs the tracker a request, so only the rows on screen are counted.

import { usePoll } from '/kit/poll.js';
import { html, useEffect } from '/kit/preact.js';
import { Badge } from '/kit/status.js';
import { post } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';

const INTERVAL_MILLIS = 2_000;

/** @type {Map<string, number>} by content id */
const counted = new Map();

/** @type {Set<{content: string}>} */
const onScreen = new Set();

/** Keeps the counts current while the calling view is shown. */
export function useCopyCounting() {
  usePoll(
    async (signal) => {
      const counts = await post('copies', { ids: [...onScreen].map(({ content }) => content) }, { signal });
      for (const [content, copies] of Object.entries(counts)) counted.set(content, copies);
    },
    INTERVAL_MILLIS,
    [],
  );
}

/**
 * @param {string} content
 * @param {number} owners how many online peers offer it, which is a lower bound
 */
export function copiesOf(content, owners) {
  return Math.max(counted.get(content) ?? 0, owners);
}

/** @param {{content: string, owners: number, isNarrow: boolean}} props */
export function FileCopies({ content, owners, isNarrow }) {
  useAgent(); // renders again on each poll
  useEffect(() => {
    const entry = { content };
    onScreen.add(entry);
    return () => void onScreen.delete(entry);
  }, [content]);
  return html`<${Copies} copies=${copiesOf(content, owners)} isNarrow=${isNarrow} />`;
}

/** @param {{copies: ?number, isNarrow?: boolean}} props */
export function Copies({ copies, isNarrow = false }) {
  const { isConnected } = useAgent();
  if (copies === null) return '';
  if (!isConnected) return isNarrow ? '' : 'Unknown';
  if (copies === 0) return html`<${Badge} tone="danger">${isNarrow ? 'No copy online' : 'None'}<//>`;
  return isNarrow ? `${copies} online` : String(copies);
}
