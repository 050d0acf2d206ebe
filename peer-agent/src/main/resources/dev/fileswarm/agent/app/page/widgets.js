// Small components that several views use.

import { Icon } from '/kit/icon.js';
import { html, useState } from '/kit/preact.js';
import { Loading, Notice } from '/kit/status.js';
import { attempt } from '/kit/toast.js';

/** @import { View } from '/kit/preact.js' */

/**
 * A button that ignores clicks while its action runs, and shows a failure as a toast. It is not disabled meanwhile, which would
 * drop the keyboard focus.
 *
 * @param {{action: () => Promise<unknown>, icon?: string, label?: string, kind?: string, children?: View}} props
 *   `label` is the accessible name of a button that shows only its icon
 */
export function ActionButton({ action, icon, label, kind, children }) {
  const [isBusy, setBusy] = useState(false);
  async function run() {
    if (isBusy) return;
    setBusy(true);
    await attempt(action);
    setBusy(false);
  }
  return html`<button type="button" class=${kind} aria-label=${label} title=${label} aria-disabled=${isBusy} onClick=${run}>
    ${icon && html`<${Icon} name=${icon} />`}${children}
  </button>`;
}

/**
 * Stands in for data that has not arrived.
 *
 * @param {{what: string, error?: ?Error}} props
 */
export function Pending({ what, error }) {
  if (!error) return html`<${Loading} what=${what} />`;
  return html`<${Notice} tone="danger" title=${`Cannot load ${what}`}>${error.message} The page keeps trying.<//>`;
}
