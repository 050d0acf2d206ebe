// The client of the tracker's REST API. openapi/tracker.yaml describes the types in full.

import { Store } from '/kit/store.js';

/** @import { Params } from '/kit/router.js' */

/** @typedef {{trackerId: string, version: string, open: boolean, gatewayUrl?: string}} Tracker */
/** @typedef {{healthy: boolean, latencyMillis: number, clockSkewMillis: number, writable?: boolean}} StoreStatus */
/** @typedef {{peers: number, peersOnline: number, offers: number, offeredBytesOnline: number, truncated: boolean, operator: boolean, store: StoreStatus}} Overview */
/** @typedef {{name: string, online: boolean, lastSeenAt: string, registeredAt: string, addresses?: {host: string, tcpPort: number}[]}} Peer */
/** @typedef {{name: string, bannedAt: string, retired?: boolean}} Ban */
/** @typedef {{name: string, owner: string, content: string, size: number, online: boolean, agentless?: boolean, offeredAt: string}} Offer */
/** @typedef {{holders: number, completeHolders: number}} Content */
/** @typedef {{owner: string, attributes?: Record<string, string>, number: number, size: number, files: number, time: string, message: string, completeCopies: number}} Version */
/** @typedef {{name: string, version: Version}} Tag */
/** @typedef {{owner: string, name: string, latest?: Tag, newest?: Version, private?: boolean}} Artifact */
/** @typedef {'failed' | 'unhealthy' | 'live' | 'staged' | 'downloading' | 'waiting' | 'offline'} SubscriberState `unhealthy` comes from `withHealth` */
/** @typedef {{status: 'starting' | 'healthy' | 'unhealthy', version: number, reason?: string}} Health */
/** @typedef {'staging' | 'canary' | 'paused' | 'rolling' | 'released' | 'halted'} Phase */
/** @typedef {{name: string, stale?: boolean}} Reader */
/** @typedef {{id: string, time: string, action: string, actor: string, address?: string, subject: string, detail?: string}} AuditEntry */
/** @typedef {{tag: string, state: SubscriberState, liveVersion?: number, reason?: string, updatedAt?: string, health?: Health}} Report */
/** @typedef {{member: Member, invitation?: Invitation, owns: string[], writes: string[], reports: Report[]}} MemberDetails */
/** @typedef {{invitation: Invitation, secret: string, link?: string}} NewInvitation */
/** @typedef {Peer & MemberFields} Member */

/**
 * @typedef {object} MemberFields what only operators see of a machine
 * @property {string} [key]
 * @property {boolean} banned
 * @property {boolean} ephemeral
 * @property {string[]} groups
 * @property {string} [site]
 * @property {string} [agentVersion]
 * @property {boolean} outdated
 * @property {'reachable' | 'unreachable' | 'not-listening' | 'unknown'} reachability
 * @property {number} [freeDiskBytes]
 * @property {string} [invitation]
 * @property {string} [joinedFrom]
 * @property {string[]} subscriptions
 */

/**
 * @typedef {object} Invitation
 * @property {string} id
 * @property {'usable' | 'expired' | 'used-up' | 'revoked'} state
 * @property {boolean} standing
 * @property {number} used
 * @property {number} [uses]
 * @property {string} createdAt
 * @property {string} [expiresAt]
 * @property {string[]} groups
 * @property {string} [site]
 * @property {boolean} ephemeral
 * @property {boolean} reusableNames
 * @property {string} [note]
 * @property {string} [file]
 */

/**
 * @typedef {object} Move
 * @property {number} counter
 * @property {number} version
 * @property {Record<string, string>} attributes
 * @property {string} signer
 * @property {string} [startedAt]
 * @property {Phase} phase
 * @property {'good' | 'failed' | 'unfinished'} outcome
 * @property {number} subscribers
 * @property {number} live
 * @property {number} failed
 * @property {number} [unhealthy]
 * @property {boolean} removed
 */

/**
 * @typedef {object} Rollout
 * @property {string} owner
 * @property {string} name
 * @property {string} tag
 * @property {number} version
 * @property {number} counter
 * @property {number} [previous]
 * @property {string} [canary]
 * @property {boolean} together
 * @property {string} [canaryGroup]
 * @property {number} [soakSeconds]
 * @property {number} [soakRemainingSeconds]
 * @property {boolean} [soaking]
 * @property {boolean} [soakUnchecked]
 * @property {string} [batch]
 * @property {number} [batchSize]
 * @property {boolean} pause
 * @property {boolean} rollback
 * @property {string} signer
 * @property {number} switching
 * @property {number} stuck
 * @property {number} lost
 * @property {Phase} phase
 * @property {Phase} [haltedIn]
 * @property {boolean} [noEligibleCanary]
 * @property {'running' | 'complete' | 'failed'} status
 * @property {number} attempt
 * @property {string} startedAt
 * @property {number} size
 * @property {number} completeCopies
 * @property {number} subscribers
 * @property {Record<SubscriberState, number>} counts
 */

/**
 * @typedef {object} Subscriber
 * @property {string} peer
 * @property {SubscriberState} state
 * @property {boolean} online
 * @property {boolean} canary
 * @property {boolean} switching
 * @property {number} [liveVersion]
 * @property {number} [bytesDone]
 * @property {number} [bytesTotal]
 * @property {number} [bytesPerSecond]
 * @property {number} [bytesReceived]
 * @property {string} [site]
 * @property {number} [bytesImported]
 * @property {string} [reason]
 * @property {string} [updatedAt]
 * @property {Health} [health]
 * @property {Attachments} [attachments] only of an attachable subscription
 */

/**
 * @typedef {object} Attachments
 * @property {number} count
 * @property {{name: string, version?: number, hasHook: boolean, hasFailed: boolean}[]} items the first few, failures first
 */

const TIMEOUT_MILLIS = 30_000;
const MAX_PAGE_SIZE = 1_000;

/** The bearer token for all requests, or null. */
export const token = new Store(/** @type {string | null} */ (null));

export class ApiError extends Error {
  /**
   * @param {string} message
   * @param {number} status the HTTP status, or 0 if the tracker did not answer
   */
  constructor(message, status) {
    super(message);
    this.status = status;
  }
}

/**
 * @param {unknown} error
 * @returns {number | undefined} the status of an {@link ApiError}
 */
export function statusOf(error) {
  return error instanceof ApiError ? error.status : undefined;
}

/**
 * @param {'GET' | 'POST' | 'PUT' | 'DELETE'} method
 * @param {string[]} path the segments below /api/v1
 * @param {{params?: Params, json?: object, signal?: AbortSignal, bearer?: string | null}} [options]
 * @returns {Promise<any>} the response's JSON, if any
 */
export async function request(method, path, { params = {}, json, signal, bearer = token.value } = {}) {
  const given = Object.entries(params).filter(([, value]) => (value ?? '') !== '');
  const query = new URLSearchParams(given.map(([name, value]) => [name, String(value)]));
  const timeout = AbortSignal.timeout(TIMEOUT_MILLIS);
  let response;
  let text;
  try {
    response = await fetch(`/api/v1/${path.map(encodeURIComponent).join('/')}?${query}`, {
      method,
      headers: { ...(bearer && { Authorization: `Bearer ${bearer}` }), ...(json && { 'Content-Type': 'application/json' }) },
      body: json && JSON.stringify(json),
      signal: signal ? AbortSignal.any([signal, timeout]) : timeout,
    });
    text = await response.text();
  } catch {
    throw new ApiError('The tracker is not responding.', 0);
  }
  // A proxy in front of the tracker reports its own errors in HTML.
  const body = text && response.headers.get('Content-Type')?.includes('json') ? JSON.parse(text) : undefined;
  if (!response.ok) throw new ApiError(body?.detail ?? `The tracker answered with status ${response.status}.`, response.status);
  return body;
}

/**
 * @param {string[]} path
 * @param {AbortSignal} [signal]
 * @returns {Promise<any>} the resource, or null if the tracker does not have it
 */
export async function find(path, signal) {
  try {
    return await request('GET', path, { signal });
  } catch (error) {
    if (statusOf(error) === 404) return null;
    throw error;
  }
}

/**
 * Reads a list page by page.
 *
 * @template T
 * @param {string[]} path
 * @param {object} [options]
 * @param {Params} [options.params]
 * @param {AbortSignal} [options.signal]
 * @param {number} [options.maxItems] stops once it has this many
 * @param {(items: readonly T[]) => void} [options.onPage] gets the items so far, before each further page
 * @returns {Promise<{items: T[], hasMore: boolean}>}
 */
export async function readList(path, { params, signal, maxItems = Infinity, onPage } = {}) {
  /** @type {T[]} */
  const items = [];
  for (let after = null; ; onPage?.(items)) {
    /** @type {{items: T[], next: string | null}} */
    const page = await request('GET', path, { params: { ...params, after, limit: MAX_PAGE_SIZE }, signal });
    items.push(...page.items);
    after = page.next;
    if (!after || items.length >= maxItems) return { items, hasMore: Boolean(after) };
  }
}
