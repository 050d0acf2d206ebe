// The dialogs that offer files and push a folder.

import { Command } from '/kit/copy.js';
import { Dialog } from '/kit/dialog.js';
import { count, size } from '/kit/format.js';
import { html, useState } from '/kit/preact.js';
import { Notice } from '/kit/status.js';
import { useAgent } from '/page/agent/state.js';
import { Picker } from '/page/picker.js';
import { TaskDialog } from '/page/sharing/task.js';

/** @import { Version } from '/page/agent/types.js' */

/** @param {{onClose: () => void}} props */
export function OfferDialog({ onClose }) {
  const { downloadFolder } = useAgent();
  const [paths, setPaths] = useState(/** @type {?string[]} */ (null));
  if (paths) return html`<${TaskDialog} title="Offer files" route="offers" request=${{ paths }} outcome=${offerOutcome} onClose=${onClose} />`;
  return html`<${Picker} title="Offer files" start=${downloadFolder} action="Offer" withFiles onChoose=${setPaths} onClose=${onClose} />`;
}

/** @param {{offered: number, alreadyOffered: number, refused: number}} report */
function offerOutcome({ offered, alreadyOffered, refused }) {
  const others = [alreadyOffered && `${count(alreadyOffered, 'file')} already offered.`, refused && `${count(refused, 'file')} refused.`];
  return html`<${Notice} tone=${refused ? 'warning' : 'success'} title=${`Offered ${count(offered, 'file')}`}>
    ${others.filter(Boolean).join(' ') || 'Machines find offered files while this agent runs.'}
  <//>`;
}

/** @param {{onClose: () => void}} props */
export function PushDialog({ onClose }) {
  const { downloadFolder } = useAgent();
  const [request, setRequest] = useState({ path: '', name: '', message: '', readers: '' });
  const [isStarted, setStarted] = useState(false);
  const [nameProblem, setNameProblem] = useState('');

  /** @param {string} reason */
  function askAgain(reason) {
    setNameProblem(reason);
    setStarted(false);
  }

  if (isStarted) {
    const readers = request.readers.trim() ? request.readers.trim().split(/[\s,]+/) : null;
    return html`<${TaskDialog} title="Push a folder" route="pushes" request=${{ ...request, readers }} outcome=${pushOutcome} onBadName=${askAgain} onClose=${onClose} />`;
  }
  if (!request.path) {
    const choose = (/** @type {string[]} */ [path]) => setRequest({ ...request, path, name: suggestName(path) });
    return html`<${Picker} title="Push a folder" start=${downloadFolder} action="Choose" onChoose=${choose} onClose=${onClose} />`;
  }
  const edit = (/** @type {any} */ { target }) => setRequest({ ...request, [target.name]: target.value });
  const actions = html`<button type="button" onClick=${onClose}>Cancel</button><button class="primary">Push</button>`;
  return html`<${Dialog} title="Push a folder" onClose=${onClose} onSubmit=${() => setStarted(true)} actions=${actions}>
    <p class="wrap">Publishes <bdi class="mono">${request.path}</bdi> as the next version of an artifact. Hidden files are included.</p>
    <label class="field">Name, or name:tag <input name="name" required spellcheck=${false} value=${request.name} onInput=${edit} /></label>
    ${nameProblem && html`<${Notice} tone="danger"><span class="wrap">${nameProblem}</span><//>`}
    <label class="field">Message (optional) <input name="message" value=${request.message} onInput=${edit} /></label>
    <label class="field">Readers (optional) <input name="readers" placeholder="@gpu, ben" spellcheck=${false} value=${request.readers} onInput=${edit} /></label>
    <p class="muted">Naming readers makes the artifact private for good, and replaces those that it has. An artifact without readers is open to every machine.</p>
  <//>`;
}

/** @param {{version: Version, created: boolean, warning: ?string, summary: Record<'likelySecrets' | 'restricted' | 'incomplete', {count: number, paths: string[]}>}} report */
function pushOutcome({ version, created, warning, summary: { likelySecrets, restricted, incomplete } }) {
  const secretCount = likelySecrets.count + restricted.count;
  const reference = `${version.owner}/${version.name}:v${version.number}`;
  return html`
    <${Notice} tone="success" title=${created ? `Pushed ${reference}` : `Unchanged since ${reference}`}>
      ${count(version.files, 'file')}, ${size(version.size)}. ${version.attributes.private ? 'Only its readers can' : 'Other machines'} get it with this command.
    <//>
    <${Command} text=${`fileswarm get ${reference}`} />
    ${warning && html`<${Notice} tone="warning"><span class="wrap">${warning}</span><//>`}
    ${incomplete.count > 0 &&
    html`<${Notice} tone="warning" title="These files look incomplete"><span class="wrap">${incomplete.paths.join(', ')}</span><//>`}
    ${secretCount > 0 &&
    html`<${Notice} tone="warning" title=${`${count(secretCount, 'file')} may hold secrets`}>
      <span class="wrap">${[...likelySecrets.paths, ...restricted.paths].join(', ')}. To take the version back, run <code>fileswarm rm --force ${reference}</code>.</span>
    <//>`}
  `;
}

/**
 * Reduces a folder's name to the characters that an artifact's name may have.
 *
 * @param {string} path
 */
function suggestName(path) {
  const name = path.split('/').findLast(Boolean) ?? '';
  return name.toLowerCase().replace(/[^a-z0-9._-]+/g, '-').replace(/^[._-]+|[._-]+$/g, '');
}
