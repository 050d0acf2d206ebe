// The dialog in which an owner chooses who else may push to an artifact.

import { ActionButton } from '/kit/action.js';
import { Dialog, confirmAction } from '/kit/dialog.js';
import { Name } from '/kit/name.js';
import { usePoll } from '/kit/poll.js';
import { html, useState } from '/kit/preact.js';
import { post } from '/page/agent/api.js';
import { Pending } from '/page/widgets.js';

const INTERVAL_MILLIS = 10_000;

/** @param {{artifact: string, onClose: () => void}} props */
export function WritersDialog({ artifact, onClose }) {
  const { data, error, refresh } = usePoll((signal) => post('writers', artifact, { signal }), INTERVAL_MILLIS, [artifact]);
  const [typed, setTyped] = useState('');

  async function add() {
    await post('writers/add', { artifact, name: typed.trim() });
    setTyped('');
    await refresh();
  }

  /** @param {string} name */
  async function remove(name) {
    const text = `${name} can no longer push to ${artifact}. If that is private, ${name} can go on reading it only as one of its readers.`;
    if (!(await confirmAction({ title: `Remove the writer ${name}?`, text, action: 'Remove', danger: true }))) return;
    await post('writers/remove', { artifact, name });
    await refresh();
  }

  /** @param {string} name */
  const row = (name) => html`<${Name} key=${name} icon="machine" text=${name}>
    <${ActionButton} kind="quiet small" icon="close" label=${`Remove ${name}`} action=${() => remove(name)} />
  <//>`;
  const actions = html`<button type="button" onClick=${onClose}>Close</button><button class="primary">Add writer</button>`;
  return html`<${Dialog} title=${`Writers of ${artifact}`} onClose=${onClose} onSubmit=${add} actions=${actions}>
    <p>A writer can read every version and push new ones, which subscribers then take.</p>
    ${data ? data.map(row) : html`<${Pending} what="the writers" error=${error} />`}
    <label class="field">Machine <input name="writer" required spellcheck=${false} value=${typed} onInput=${(/** @type {any} */ { target }) => setTyped(target.value)} /></label>
  <//>`;
}
