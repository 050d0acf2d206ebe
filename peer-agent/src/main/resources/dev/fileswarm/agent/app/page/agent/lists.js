// Keeps lists current that may have 100,000 entries: the longer one takes to load, the less often it is reloaded.

import { usePoll } from '/kit/poll.js';
import { useRef } from '/kit/preact.js';
import { get } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';

/** @import { OfferedFile, Served, Version } from '/page/agent/types.js' */

/**
 * @template T
 * @typedef {{data?: ?T, error?: ?Error, reload: () => void}} LiveList
 */

const CHECK_MILLIS = 1_000;
const MIN_AGE_MILLIS = 4_000;

// Pauses between loads, as multiples of the time that the last one took.
const PAUSE_AFTER_CHANGE = 5;
const PAUSE_WITHOUT_CHANGE = 50;

/** @returns {LiveList<{files: OfferedFile[], isTruncated: boolean}>} */
export function useFiles() {
  return useList('files', useAgent().tableRevision, { isRevisionExact: true });
}

/** @returns {LiveList<Version[]>} */
export function useArtifacts() {
  return useList('artifacts', useAgent().tableRevision, { isRevisionExact: false });
}

/** @returns {LiveList<Served[]>} */
export function useServed() {
  const { status, downloads, watches } = useAgent();
  const finished = downloads.filter((download) => download.state === 'finished').length;
  return useList('served', `${status.shares} ${finished} ${watches.map((watch) => watch.version)}`, { isRevisionExact: false });
}

/**
 * An unchanged list keeps its identity, so that a table does not sort it again.
 *
 * @param {string} route
 * @param {string | number} revision a change of it means that the list has changed
 * @param {{isRevisionExact: boolean}} options whether the list changes only with its revision
 * @returns {LiveList<any>}
 */
function useList(route, revision, { isRevisionExact }) {
  const wanted = useRef(revision);
  wanted.current = revision;
  const loaded = useRef(
    /** @type {?{list: unknown, json: string, revision: string | number, atMillis: number, tookMillis: number}} */ (null),
  );
  const isForced = useRef(false);

  function isDue() {
    if (!loaded.current || isForced.current) return true;
    const { revision: seen, atMillis, tookMillis } = loaded.current;
    const age = performance.now() - atMillis;
    if (seen !== wanted.current) return age > PAUSE_AFTER_CHANGE * tookMillis;
    return !isRevisionExact && age > Math.max(MIN_AGE_MILLIS, PAUSE_WITHOUT_CHANGE * tookMillis);
  }

  /** @param {AbortSignal} signal */
  async function load(signal) {
    if (!isDue()) return loaded.current?.list;
    const startMillis = performance.now();
    const loading = wanted.current;
    const fresh = await get(route, signal);
    const json = JSON.stringify(fresh);
    const list = json === loaded.current?.json ? loaded.current.list : fresh;
    const atMillis = performance.now();
    loaded.current = { list, json, revision: loading, atMillis, tookMillis: atMillis - startMillis };
    isForced.current = false;
    return list;
  }

  const { data, error, refresh } = usePoll(load, CHECK_MILLIS, []);
  return {
    data,
    error,
    reload() {
      isForced.current = true;
      refresh();
    },
  };
}
