// Small components that several views use.

import { html } from '/kit/preact.js';
import { Loading, Notice } from '/kit/status.js';

export { ActionButton } from '/kit/action.js';

/**
 * Stands in for data that has not arrived.
 *
 * @param {{what: string, error?: ?Error}} props
 */
export function Pending({ what, error }) {
  if (!error) return html`<${Loading} what=${what} />`;
  return html`<${Notice} tone="danger" title=${`Cannot load ${what}`}>${error.message} The page keeps trying.<//>`;
}

/**
 * Returns a test for texts that contain every word of a query, in any letter case.
 *
 * @param {string} query
 * @returns {(text: string) => boolean}
 */
export function matcher(query) {
  const words = fold(query).split(/\s+/).filter(Boolean);
  return (text) => {
    if (words.length === 0) return true;
    const folded = fold(text);
    return words.every((word) => folded.includes(word));
  };
}

/** @param {string} text */
function fold(text) {
  return text.normalize().toLowerCase();
}
