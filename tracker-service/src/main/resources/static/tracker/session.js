// The sign-in, which lasts as long as the tab, and the state of the connection.

import { usePoll } from '/kit/poll.js';
import { createContext, useContext } from '/kit/preact.js';
import { useStore } from '/kit/store.js';
import { toast } from '/kit/toast.js';
import { request, statusOf, token } from './api.js';

/** @import { Overview, Tracker } from './api.js' */

/**
 * @typedef {object} Session
 * @property {Tracker} tracker
 * @property {Overview | null} overview null if the tracker is closed and the user has not signed in
 */

const REFRESH_MILLIS = 3_000;

/** Provides the views with the session. Views are rendered only when its overview could be read. */
export const SessionContext = createContext(/** @type {Session | null} */ (null));

/** @returns {{tracker: Tracker, overview: Overview}} */
export function useSession() {
  return /** @type {{tracker: Tracker, overview: Overview}} */ (useContext(SessionContext));
}

/** Keeps the session current. Its error is the page's one sign that the tracker is unreachable. */
export function useSessionPoll() {
  const poll = usePoll(loadSession, REFRESH_MILLIS);
  return { ...poll, isSignedIn: useStore(token) !== null };
}

/**
 * @param {Tracker} tracker
 * @param {string} candidate
 * @throws {Error} if the token is not valid
 */
export async function signIn(tracker, candidate) {
  if (candidate.includes('://')) {
    throw new Error("This is the join link, which adds a machine. Enter a machine's token or the operator's.");
  }
  const refusal = new Error(
    "The tracker does not know this token. A machine's token ends when its agent stops: start the agent, and copy the new token from session.json. Also check that the token is complete and belongs to this tracker.",
  );
  if (!/^[\w.~+/=-]+$/.test(candidate)) throw refusal;
  try {
    await request('GET', ['overview'], { bearer: candidate });
  } catch (error) {
    throw statusOf(error) === 401 ? refusal : error;
  }
  sessionStorage.setItem(storageKey(tracker), candidate);
  token.value = candidate;
}

/** @param {Tracker} tracker */
export function signOut(tracker) {
  sessionStorage.removeItem(storageKey(tracker));
  token.value = null;
}

/**
 * @param {AbortSignal} signal
 * @returns {Promise<Session>}
 */
async function loadSession(signal) {
  /** @type {Tracker} */
  const tracker = await request('GET', ['tracker'], { signal, bearer: null });
  token.value = sessionStorage.getItem(storageKey(tracker));
  if (!tracker.open && !token.value) return { tracker, overview: null };
  try {
    return { tracker, overview: await request('GET', ['overview'], { signal }) };
  } catch (error) {
    const isRefused = statusOf(error) === 401 || statusOf(error) === 403;
    if (!isRefused || !token.value) throw error;
    signOut(tracker);
    toast('The token is no longer valid. Sign in again.', 'danger');
    return loadSession(signal);
  }
}

/**
 * The key includes the cluster's id, so that a stored token is not used for another cluster at the same address.
 *
 * @param {Tracker} tracker
 * @returns {string}
 */
function storageKey(tracker) {
  return `fileswarm.token.${tracker.trackerId}`;
}
