// The dialog in which an owner chooses who else may push to an artifact.

import { Dialog } from '/kit/dialog.js';
import { Name } from '/kit/name.js';
import { usePoll } from '/kit/poll.js';
import { html, useState } from '/kit/preact.js';
import { Notice } from '/kit/status.js';
import { post } from '/page/agent/api.js';
import { ActionButton, Pending } from '/page/widgets.js';

const INTERVAL_MILLIS = 10_000;

/** @param {{artifact: string, onClose: () => void}} props */
export function WritersDialog({ artifact, onClose }) {
  const { data, error, refresh } = usePoll((signal) => post('writers', artifact, { signal }), INTERVAL_MILLIS, [artifact]);
  const [typed, setTyped] = useState('');
  const [problem, setProblem] = useState('');

  /**
   * @param {'add' | 'remove'} action
   * @param {string} name
   */
  async function change(action, name) {
    try {
      await post(`writers/${action}`, { artifact, name });
      setProblem('');
      setTyped('');
      await refresh();
    } catch (failure) {
      setProblem(/** @type {Error} */ (failure).message);
    }
  }

  /** @param {string} name */
  const row = (name) => html`<${Name} key=${name} icon="machine" text=${name}>
    <${ActionButton} kind="quiet small" icon="close" label=${`Remove ${name}`} action=${() => change('remove', name)} />
  <//>`;
  const actions = html`<button type="button" onClick=${onClose}>Close</button><button class="primary">Add writer</button>`;
  return html`<${Dialog} title=${`Writers of ${artifact}`} onClose=${onClose} onSubmit=${() => change('add', typed.trim())} actions=${actions}>
    <p>A writer can read every version and push new ones, which subscribers then take.</p>
    ${data ? data.map(row) : html`<${Pending} what="the writers" error=${error} />`}
    <label class="field">Machine <input name="writer" required spellcheck=${false} value=${typed} onInput=${(/** @type {any} */ { target }) => setTyped(target.value)} /></label>
    ${problem && html`<${Notice} tone="danger"><span class="wrap">${problem}</span><//>`}
  <//>`;
}
