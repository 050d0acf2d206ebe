// Queries that read the index or a file of a version, which the agent may first have to fetch from a peer.

import { usePoll } from '/kit/poll.js';
import { useMemo } from '/kit/preact.js';
import { Refusal, post } from '/page/agent/api.js';

const RETRY_MILLIS = 5_000;

/**
 * Retries until there is an answer. A version never changes, so the first answer is kept.
 *
 * @param {'tree' | 'changes' | 'preview' | 'history/revision' | 'history/present'} route
 * @param {Record<string, unknown>} query
 * @returns {{data?: any, error?: ?Error}}
 */
export function useIndexQuery(route, query) {
  const key = JSON.stringify([route, query]);
  const cache = useMemo(() => ({ answer: undefined }), [key]);
  return usePoll(async (signal) => (cache.answer ??= await post(route, query, { signal }).catch(explain)), RETRY_MILLIS, [key]);
}

/** @param {unknown} error */
function explain(error) {
  if (!(error instanceof Refusal) || error.code !== 'no-source') throw error;
  throw new Error(
    'No machine online serves a version that this needs. The machine that pushed it may be off, or may have it only in its history.',
  );
}
