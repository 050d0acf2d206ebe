// Calls the page's routes with the token of the session that a link from "fileswarm page" has opened.

import { EVENT, FAILURE, RESULT, readParts } from '/page/agent/parts.js';

// Shared with other tabs. The agent keeps it in memory only, so it is worthless to whatever listens on the port next.
const TOKEN_KEY = 'token';

const TERMINAL_WORD = /(^|[\s("])(--?[a-z]|fileswarm )/;

/** @typedef {{kind: string, text: string, remedy: string}} Finding */

/** The agent refused a call. The message says why, and what to try on the page. */
export class Refusal extends Error {
  /** @param {{code: string, message: string, advice: ?string, findings?: Finding[]}} failure */
  constructor({ code, message, advice, findings = [] }) {
    super(`${sentence(message)} ${adviceForPage(advice ?? '')}`.trim());
    this.code = code;
    /** What the review objects to. A call that has their texts in `accepted` goes on. */
    this.findings = findings;
    /** The message without the advice. */
    this.reason = sentence(message);
  }
}

/** The agent does not answer. */
export class Unreachable extends Error {
  constructor() {
    super('The agent is not running.');
  }
}

/** The agent does not know this browser's session. */
export class SignedOut extends Error {
  constructor() {
    super('This link has expired or was already used.');
  }
}

/**
 * Turns one of the agent's lower-case texts into a sentence. A leading file name or path keeps its case.
 *
 * @param {string} text
 */
export function sentence(text) {
  return text.replace(/^[a-z](?=[a-z]*[ :])/, (letter) => letter.toUpperCase()) + (/[.?]$/.test(text) ? '' : '.');
}

/**
 * The agent words its advice for a terminal. Returns the clauses that name neither a command nor an option, as a sentence.
 *
 * @param {string} advice
 * @returns {string} empty if there are none
 */
export function adviceForPage(advice) {
  const clauses = advice.split('; ').filter((clause) => clause && !TERMINAL_WORD.test(clause));
  return clauses.length > 0 ? sentence(clauses.join('; ').replace(/^or /, '')) : '';
}

/**
 * The same for a problem that its advice follows.
 *
 * @param {string} text
 */
export function forPage(text) {
  const [problem, ...clauses] = text.split('; ');
  return sentence([problem, ...clauses.filter((clause) => !TERMINAL_WORD.test(clause))].join('; '));
}

/** Redeems the code in the URL, if there is one. A failure shows as {@link SignedOut} on the next call. */
export async function openSession() {
  const code = new URLSearchParams(location.hash.slice(1)).get('open');
  if (code === null) return;
  history.replaceState(null, '', '/');
  // Redeemed even if this browser has a session, since other users of the machine may have seen the code.
  const token = await post('sessions', code).catch(() => null);
  if (token) localStorage.setItem(TOKEN_KEY, token);
}

/**
 * @param {string} route
 * @param {AbortSignal} [signal]
 */
export function get(route, signal) {
  return call(route, { signal });
}

/**
 * @param {string} route
 * @param {unknown} body
 * @param {{signal?: AbortSignal, onEvent?: (event: any) => void}} [options]
 */
export function post(route, body, { signal, onEvent } = {}) {
  return call(route, { method: 'POST', body: JSON.stringify(body), signal }, onEvent);
}

/**
 * @param {string} route
 * @param {RequestInit} request
 * @param {(event: any) => void} [onEvent]
 * @returns {Promise<any>}
 */
async function call(route, request, onEvent) {
  const headers = { Authorization: `Bearer ${localStorage.getItem(TOKEN_KEY)}` };
  const response = await fetch(`/api/page/${route}`, { ...request, headers }).catch((error) => {
    throw request.signal?.aborted ? error : new Unreachable();
  });
  if (response.status === 401) throw new SignedOut();
  if (!response.ok || !response.body) throw new Error(`The agent answered ${response.status}: ${await response.text()}`);
  for await (const { kind, value } of readParts(response.body)) {
    if (kind === RESULT) return value;
    if (kind === FAILURE) throw new Refusal(value);
    if (kind === EVENT) onEvent?.(value);
  }
  throw new Unreachable();
}
