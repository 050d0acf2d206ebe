// The agent's live state, polled once a second and shared with every view.

import { joinPath } from '/kit/folder.js';
import { usePoll } from '/kit/poll.js';
import { createContext, useContext, useRef } from '/kit/preact.js';
import { get } from '/page/agent/api.js';

/** @import { Download, Now } from '/page/agent/types.js' */

/**
 * Rates in bytes per second at one moment.
 *
 * @typedef {{atMillis: number, down: number, up: number, byDownload: Map<string, number>}} Sample
 * @typedef {Now & {isConnected: boolean, samples: Sample[], refresh: () => void}} AgentState `isConnected`: to the tracker
 */

export const HISTORY_MILLIS = 60_000;

const INTERVAL_MILLIS = 1_000;

export const AgentContext = createContext(/** @type {?AgentState} */ (null));

export function useAgent() {
  return /** @type {AgentState} */ (useContext(AgentContext));
}

/**
 * The path of a download's target, which identifies it.
 *
 * @param {Download} download
 */
export function pathOf(download) {
  return joinPath(download.folder, download.name);
}

/** @returns {{agent: ?AgentState, error: ?Error}} */
export function useAgentPolling() {
  const samples = useRef(/** @type {Sample[]} */ ([]));
  const { data, error, refresh } = usePoll(
    async (signal) => {
      /** @type {Now} */
      const now = await get('now', signal);
      const sample = sampleOf(now);
      samples.current = [...samples.current.filter(({ atMillis }) => sample.atMillis - atMillis <= HISTORY_MILLIS), sample];
      const downloads = now.downloads.map((download) => ({ ...download, reference: now.treeDownloads[pathOf(download)] }));
      return { ...now, downloads };
    },
    INTERVAL_MILLIS,
    [],
  );
  return { agent: data ? { ...data, isConnected: data.status.trackerState === 'connected', samples: samples.current, refresh } : null, error: error ?? null };
}

/**
 * @param {Now} now
 * @returns {Sample}
 */
function sampleOf({ traffic, downloads }) {
  const active = downloads.filter((download) => download.bytesPerSecond > 0);
  return {
    atMillis: performance.now(),
    down: traffic.downBytesPerSecond,
    up: traffic.upBytesPerSecond,
    byDownload: new Map(active.map((download) => [pathOf(download), download.bytesPerSecond])),
  };
}
