// Short messages about the outcome of an action.

import { Icon } from './icon.js';
import { html } from './preact.js';
import { Store, useStore } from './store.js';

/** @import { Tone } from './status.js' */

/** @typedef {{text: string, tone: Tone}} Toast */

const VISIBLE_MILLIS = 5_000;
const ERROR_VISIBLE_MILLIS = 15_000;
const MAX_TOASTS = 4;

const toasts = new Store(/** @type {Toast[]} */ ([]));

/**
 * Shows a message. An error stays longer, and for as long as the pointer or the focus is on it.
 *
 * @param {string} text
 * @param {Tone} [tone]
 */
export function toast(text, tone = 'success') {
  const added = { text, tone };
  toasts.value = [...toasts.value.filter((other) => other.text !== text), added].slice(-MAX_TOASTS);
  dismissAfter(added, tone === 'danger' ? ERROR_VISIBLE_MILLIS : VISIBLE_MILLIS);
}

/**
 * @param {Toast} shown
 * @param {number} millis
 */
function dismissAfter(shown, millis) {
  const isBeingRead = () => shown.tone === 'danger' && document.querySelector('.toasts:hover, .toasts:focus-within');
  setTimeout(() => (isBeingRead() ? dismissAfter(shown, VISIBLE_MILLIS) : dismiss(shown)), millis);
}

/**
 * Runs an action and shows its outcome.
 *
 * @param {() => Promise<unknown>} action
 * @param {string} [successText]
 * @returns {Promise<boolean>} whether the action succeeded
 */
export async function attempt(action, successText) {
  try {
    await action();
  } catch (error) {
    toast(/** @type {Error} */ (error).message, 'danger');
    return false;
  }
  if (successText) toast(successText);
  return true;
}

/** @param {Toast} dismissed */
function dismiss(dismissed) {
  toasts.value = toasts.value.filter((other) => other !== dismissed);
}

/** Renders the current toasts. The shell includes it. */
export function Toasts() {
  return html`
    <div class="toasts" role="status">
      ${useStore(toasts).map(
        (shown) => html`
          <div class="toast tone-${shown.tone}" key=${shown.text}>
            <${Icon} name=${shown.tone === 'danger' || shown.tone === 'warning' ? 'warning' : 'check'} />
            <span class="grow wrap">${shown.text}</span>
            <button type="button" class="quiet small" aria-label="Dismiss" onClick=${() => dismiss(shown)}>
              <${Icon} name="close" />
            </button>
          </div>
        `,
      )}
    </div>
  `;
}
