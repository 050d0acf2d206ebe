// Shows whether a content is being downloaded or is already on this machine.

import { createContext, html, useContext, useMemo } from '/kit/preact.js';
import { Badge } from '/kit/status.js';
import { useServed } from '/page/agent/lists.js';
import { useAgent } from '/page/agent/state.js';
import { StateBadge, linkTo } from '/page/transfers/state.js';

/** @import { View } from '/kit/preact.js' */

/** Whether all of a served content is here, by content id. */
const HeldContext = createContext(/** @type {Map<string, boolean>} */ (new Map()));

/**
 * Loads what this machine holds, once for all {@link LocalState} components below it.
 *
 * @param {{children: View}} props
 */
export function HeldContents({ children }) {
  const { data } = useServed();
  const held = useMemo(() => {
    const contents = new Map();
    for (const { content, isComplete } of data ?? []) contents.set(content, isComplete || contents.get(content) === true);
    return contents;
  }, [data]);
  return html`<${HeldContext.Provider} value=${held}>${children}<//>`;
}

/** @param {{content: string}} props */
export function LocalState({ content }) {
  const isComplete = useContext(HeldContext).get(content);
  const download = useAgent().downloads.find((candidate) => candidate.content === content && candidate.state !== 'finished');
  if (download) return html`<a class="badge-link" href=${linkTo(download)}><${StateBadge} download=${download} withPercent /></a>`;
  if (isComplete === undefined) return '';
  return html`<${Badge} tone="success" icon="check">${isComplete ? 'On this machine' : 'Partly here'}<//>`;
}
