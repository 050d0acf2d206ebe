// The dialog that offers files, to every machine or to chosen readers.

import { ActionButton } from '/kit/action.js';
import { Command } from '/kit/copy.js';
import { count } from '/kit/format.js';
import { html, useState } from '/kit/preact.js';
import { Notice } from '/kit/status.js';
import { useAgent } from '/page/agent/state.js';
import { Picker } from '/page/picker.js';
import { PushForm, parseReaders, sourceAt } from '/page/sharing/publish.js';
import { TaskDialog } from '/page/sharing/task.js';

/** @import { Props, Source } from '/page/sharing/publish.js' */

/** @param {Props} props */
export function OfferDialog({ onUpdate, onClose }) {
  const { downloadFolder } = useAgent();
  const [paths, setPaths] = useState(/** @type {?string[]} */ (null));
  const [source, setSource] = useState(/** @type {?Source} */ (null));
  const [typedReaders, setTypedReaders] = useState('');
  const [failed, setFailed] = useState(/** @type {?{paths: string[], problem: string}} */ (null));
  if (source) return html`<${PushForm} source=${source} onUpdate=${onUpdate} onClose=${onClose} />`;
  const readers = parseReaders(typedReaders);
  if (!paths) {
    return html`<${Picker} title="Offer files" start=${downloadFolder} action="Offer" withFiles failed=${failed} onChoose=${setPaths} onClose=${onClose}>
      <label class="field">
        Readers (optional)
        <input name="readers" placeholder="ben, @lab" spellcheck=${false} value=${typedReaders} onInput=${(/** @type {any} */ event) => setTypedReaders(event.target.value)} />
      </label>
      <p class="muted">${readers ? 'Only these readers can see the files. Each named machine gets a message.' : 'Without readers, every machine can download the files.'}</p>
    <//>`;
  }

  /** @param {string} problem */
  const onFailure = (problem) => {
    setFailed({ paths, problem });
    setPaths(null);
  };
  const task = { title: 'Offer files', anyway: 'Offer anyway', onFailure, onClose };
  if (readers) return html`<${TaskDialog} ...${task} route="offers/private" request=${{ paths, readers }} outcome=${privateOutcome} />`;
  const instead = paths.length === 1 && html`<${ActionButton} action=${() => sourceAt(paths[0]).then(setSource)}>Push instead<//>`;
  return html`<${TaskDialog} ...${task} route="offers" instead=${instead} request=${{ paths }} outcome=${offerOutcome} />`;
}

/** @param {{offered: number, alreadyOffered: number, refused: number}} report */
function offerOutcome({ offered, alreadyOffered, refused }) {
  const others = [alreadyOffered && `${count(alreadyOffered, 'file')} already offered.`, refused && `${count(refused, 'file')} refused.`];
  return html`<${Notice} tone=${refused ? 'warning' : 'success'} title=${`Offered ${count(offered, 'file')}`}>
    ${others.filter(Boolean).join(' ') || 'Machines find offered files while this agent runs.'}
  <//>`;
}

/** @param {{name: string, readers: string[], notified: string[], command: string}[]} files */
function privateOutcome(files) {
  return html`
    ${files.map(
      ({ name, readers, notified, command }) => html`
        <${Notice} tone="success" icon="lock" title=${html`Offered <bdi class="wrap">${name}</bdi> only to ${readers.join(', ')}`}>
          ${notified.length > 0 ? `Sent ${notified.join(', ')} a message with this command.` : 'Pass this command on.'}
        <//>
        <${Command} text=${command} />
      `,
    )}
    <p class="muted">Keep this agent running, and each file unchanged, until its readers have it.</p>
  `;
}
