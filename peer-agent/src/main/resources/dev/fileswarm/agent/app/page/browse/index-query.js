// Queries that read the index of a version, which the agent may first have to fetch from a peer.

import { usePoll } from '/kit/poll.js';
import { useMemo } from '/kit/preact.js';
import { Refusal, post } from '/page/agent/api.js';

const RETRY_MILLIS = 5_000;

/**
 * Retries until there is an answer. A version never changes, so the first answer is kept.
 *
 * @param {'tree' | 'changes'} route
 * @param {Record<string, string>} query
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
    'No machine online has the index of a version that this needs. An older version stays available only where it was downloaded, or pushed with --snapshot.',
  );
}
