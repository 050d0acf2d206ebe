// Routes live in the URL's fragment, such as #/files?q=iso, so that the server needs to know only one page.

import { useLayoutEffect, useMemo, useState } from './preact.js';

/**
 * @typedef {object} Route
 * @property {string[]} path the decoded segments; empty for the start view and for a fragment that is not a route
 * @property {URLSearchParams} params
 */

/** @typedef {Record<string, string | number | null | undefined>} Params empty values are left out of the URL */

/** @returns {Route} the current route; the calling component renders again when it changes */
export function useRoute() {
  const [hash, setHash] = useState(location.hash);
  useLayoutEffect(() => {
    const update = () => setHash(location.hash);
    update();
    addEventListener('hashchange', update);
    return () => removeEventListener('hashchange', update);
  }, []);
  // A component that renders before its listener has run must agree with its parent, so the state only triggers.
  return useMemo(() => parse(location.hash), [hash, location.hash]);
}

/**
 * @param {(string | number)[]} path
 * @param {Params} [params]
 * @returns {string} the URL of a view
 */
export function href(path, params = {}) {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(params)) {
    if ((value ?? '') !== '') query.set(name, String(value));
  }
  return `#/${path.map(encodeURIComponent).join('/')}${query.size > 0 ? `?${query}` : ''}`;
}

/** @param {string} url a result of {@link href} */
export function navigate(url) {
  location.hash = url;
}

/**
 * Changes parameters of the current route without adding a history entry.
 *
 * @param {Params} changes
 */
export function setParams(changes) {
  const { path, params } = parse(location.hash);
  location.replace(href(path, { ...Object.fromEntries(params), ...changes }));
}

/**
 * @param {string} hash
 * @returns {Route}
 */
function parse(hash) {
  const [, path = '', query = ''] = /^#\/([^?]*)\??(.*)$/.exec(hash) ?? [];
  return { path: path.split('/').filter(Boolean).map(decode), params: new URLSearchParams(query) };
}

/**
 * @param {string} segment
 * @returns {string} the decoded segment, or the segment itself if it has a stray percent sign
 */
function decode(segment) {
  try {
    return decodeURIComponent(segment);
  } catch {
    return segment;
  }
}
