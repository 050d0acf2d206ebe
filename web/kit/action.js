// Runs what a click or a form starts, once however often it is clicked, and shows its failure where the user is looking.

import { Icon } from './icon.js';
import { createContext, html, useContext, useRef, useState } from './preact.js';
import { toast } from './toast.js';

/** @import { View } from './preact.js' */

/**
 * Gets the message of a failed action, and an empty text when an action starts. A dialog replaces it, because it would cover a toast.
 */
export const ProblemContext = createContext(/** @param {string} problem */ (problem) => void (problem && toast(problem, 'danger')));

/**
 * Returns a function that runs an action, unless the former one is still running.
 *
 * @param {(problem: string) => void} report as in {@link ProblemContext}
 * @returns {[isBusy: boolean, run: (action: () => unknown) => Promise<void>]}
 */
export function useAction(report) {
  // A second click can arrive before the state has changed.
  const isRunning = useRef(false);
  const [isBusy, setBusy] = useState(false);

  /** @param {() => unknown} action */
  async function run(action) {
    if (isRunning.current) return;
    isRunning.current = true;
    setBusy(true);
    report('');
    try {
      await action();
    } catch (error) {
      report(/** @type {Error} */ (error).message);
    }
    isRunning.current = false;
    setBusy(false);
  }
  return [isBusy, run];
}

/**
 * A quick action ends between the clicks of a double click. The second would repeat it, or press the button that has taken its place.
 *
 * @param {MouseEvent} event
 */
export function isRepeatedClick(event) {
  return event.detail > 1;
}

/**
 * A button for an action. It is not disabled while that runs, which would drop the keyboard focus.
 *
 * @param {{action: () => unknown, icon?: string, label?: string, kind?: string, children?: View}} props
 *   `label` is the accessible name of a button whose text does not say enough
 */
export function ActionButton({ action, icon, label, kind, children }) {
  const [isBusy, run] = useAction(useContext(ProblemContext));
  const click = (/** @type {MouseEvent} */ event) => isRepeatedClick(event) || run(action);
  return html`<button type="button" class=${kind} aria-label=${label} title=${label} aria-disabled=${isBusy} onClick=${click}>
    ${icon && html`<${Icon} name=${icon} />`}${children}
  </button>`;
}
