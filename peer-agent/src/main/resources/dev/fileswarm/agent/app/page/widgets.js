// Small components that several views use.

import { html } from '/kit/preact.js';
import { Loading, Notice } from '/kit/status.js';

/**
 * Stands in for data that has not arrived.
 *
 * @param {{what: string, error?: ?Error}} props
 */
export function Pending({ what, error }) {
  if (!error) return html`<${Loading} what=${what} />`;
  return html`<${Notice} tone="danger" title=${`Cannot load ${what}`}>${error.message} The page keeps trying.<//>`;
}
