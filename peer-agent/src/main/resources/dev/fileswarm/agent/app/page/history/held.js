// What this machine has of an artifact: the versions in its history, and the working copies to restore into.

import { usePoll } from '/kit/poll.js';
import { html } from '/kit/preact.js';
import { setParams, useRoute } from '/kit/router.js';
import { post } from '/page/agent/api.js';

/** @import { Held, WorkingCopy } from '/page/agent/types.js' */

const INTERVAL_MILLIS = 10_000;

/**
 * @param {string} artifact
 * @returns {import('/kit/poll.js').Polled<Held>}
 */
export function useHeld(artifact) {
  return usePoll((signal) => post('history', artifact, { signal }), INTERVAL_MILLIS, [artifact]);
}

/**
 * Returns the copy that the route names, or else the last used one.
 *
 * @param {WorkingCopy[]} copies
 */
export function useChosenCopy(copies) {
  const wanted = useRoute().params.get('copy');
  return copies.find(({ path }) => path === wanted) ?? copies.at(0);
}

/** @param {{copies: WorkingCopy[]}} props */
export function CopyChoice({ copies }) {
  const chosen = useChosenCopy(copies);
  if (!chosen) return null;
  if (copies.length === 1) return html`<p class="muted wrap">Restores into <bdi class="mono">${chosen.path}</bdi></p>`;
  return html`<label class="field copy-choice">
    Restore into
    <select value=${chosen.path} onChange=${(/** @type {any} */ event) => setParams({ copy: event.target.value })}>
      ${copies.map(({ path }) => html`<option value=${path}>${path}</option>`)}
    </select>
  </label>`;
}
