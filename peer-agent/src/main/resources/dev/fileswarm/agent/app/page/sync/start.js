// The dialogs that share a folder, and that sync one which another machine has shared.

import { ActionButton } from '/kit/action.js';
import { Dialog } from '/kit/dialog.js';
import { joinPath } from '/kit/folder.js';
import { count } from '/kit/format.js';
import { Icon } from '/kit/icon.js';
import { usePoll } from '/kit/poll.js';
import { html, useState } from '/kit/preact.js';
import { Notice } from '/kit/status.js';
import { get, post } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { Picker } from '/page/picker.js';
import { parseReaders, sourceAt, targetOf } from '/page/sharing/publish.js';
import { GitignoreDialog, TaskDialog } from '/page/sharing/task.js';
import { EVERYTHING, SelectionDialog } from '/page/sync/selection.js';

/** @import { Invitation, PathSelection, People, Watch } from '/page/agent/types.js' */

/** @typedef {{path: string, name: string, writers: string[], readers: string[], selection?: PathSelection, shareHistory?: boolean}} SyncRequest */

export function ShareFolderButton() {
  const [isOpen, setOpen] = useState(false);
  return html`
    <button type="button" class="primary" onClick=${() => setOpen(true)}><${Icon} name="share" />Share a folder</button>
    ${isOpen && html`<${ShareDialog} onClose=${() => setOpen(false)} />`}
  `;
}

/** @param {{onClose: () => void}} props */
function ShareDialog({ onClose }) {
  const { downloadFolder } = useAgent();
  const [source, setSource] = useState(/** @type {?{path: string, name: string}} */ (null));
  if (source) return html`<${MembersDialog} title="Share a folder" ...${source} onClose=${onClose} />`;
  const choose = (/** @type {string[]} */ [path]) => sourceAt(path).then(setSource);
  return html`<${Picker} title="Share a folder" start=${downloadFolder} action="Choose" onChoose=${choose} onClose=${onClose} />`;
}

/**
 * Chooses the people, and then starts the sync, or adds them to the one that runs.
 *
 * @param {{title: string, path: string, name: string, onClose: () => void}} props
 */
export function MembersDialog({ title, path, name, onClose }) {
  const { status, watches } = useAgent();
  const [request, setRequest] = useState(/** @type {?SyncRequest} */ (null));
  const [refused, setRefused] = useState(/** @type {?(SyncRequest & {reason: string})} */ (null));
  /** @type {?People | undefined} */
  const people = usePoll((signal) => get('people', signal), Infinity).data;
  if (request) {
    /** @param {string} reason */
    const reopen = (reason) => {
      setRefused({ ...request, name: /; name this one (\S+),/.exec(reason)?.[1] ?? request.name, reason });
      setRequest(null);
    };
    return html`<${SyncTask} title=${title} request=${request} onFailure=${reopen} onClose=${onClose} />`;
  }

  /** @param {FormData} fields */
  function submit(fields) {
    const listed = (/** @type {string} */ field) => parseReaders(fields.getAll(field).join(' ')) ?? [];
    setRequest({ path, name: String(fields.get('name') ?? name), writers: listed('writers'), readers: listed('readers'), shareHistory: fields.has('shareHistory') });
  }
  const others = people?.online.filter((peer) => peer !== status.name) ?? [];
  const writers = refused?.writers ?? [];
  const offline = writers.filter((peer) => !others.includes(peer));
  const isSynced = watches.some((watch) => watch.sync && watch.path === path);
  const actions = html`<button type="button" onClick=${onClose}>Cancel</button><button class="primary">Share</button>`;
  return html`<${Dialog} title=${title} onClose=${onClose} onSubmit=${submit} problem=${refused?.reason} actions=${actions}>
    <p class="wrap">Keeps <bdi class="mono">${path}</bdi> the same on this machine and on those that you choose.</p>
    <fieldset class="members">
      <legend>People who can edit</legend>
      ${others.map((peer) => html`<label class="option"><input type="checkbox" name="writers" value=${peer} defaultChecked=${writers.includes(peer)} />${peer}</label>`)}
      <label class="field">Machines that are offline now (optional) <input name="writers" placeholder="ben, carl" spellcheck=${false} defaultValue=${offline.join(', ')} /></label>
      ${isSynced && html`<label class="option"><input type="checkbox" name="shareHistory" defaultChecked=${refused?.shareHistory} />They may also restore files from before this invitation</label>`}
    </fieldset>
    <label class="field">People who only receive (optional) <input name="readers" placeholder="dora, @lab" spellcheck=${false} defaultValue=${refused?.readers.join(', ') ?? ''} /></label>
    ${!isSynced && html`<label class="field">Name <input name="name" required spellcheck=${false} defaultValue=${refused?.name ?? name} /></label>`}
  <//>`;
}

/** The invitations that this machine has neither accepted nor dismissed. */
export function Invitations() {
  const { invitations, watches, refresh } = useAgent();
  const [accepted, setAccepted] = useState(/** @type {?Invitation} */ (null));
  const dismiss = (/** @type {Invitation} */ { notice }) => post('read', { numbers: [notice] }).then(refresh);
  const open = invitations.filter((invitation) => !syncOf(invitation, watches));
  return html`
    ${open.map((invitation) => {
      const [owner, name] = invitation.artifact.split('/');
      const actions = html`
        <${ActionButton} label=${`Dismiss ${name}`} action=${() => dismiss(invitation)}>Dismiss<//>
        <button type="button" class="primary" aria-label=${`Accept ${name}`} onClick=${() => setAccepted(invitation)}>Accept</button>
      `;
      return html`<${Notice} key=${invitation.notice} tone="accent" icon="share" title=${html`${owner} has shared the folder <bdi>${name}</bdi> with you`} actions=${actions} />`;
    })}
    ${accepted && html`<${JoinDialog} invitation=${accepted} onClose=${() => setAccepted(null)} />`}
  `;
}

/**
 * @param {Invitation} invitation
 * @param {Watch[]} watches
 */
export function syncOf({ artifact, tag }, watches) {
  return watches.find((watch) => watch.sync && watch.artifact === artifact && watch.tag === tag);
}

/** @param {{invitation: Invitation, onClose: () => void}} props */
export function JoinDialog({ invitation, onClose }) {
  const { downloadFolder, invitations } = useAgent();
  const name = targetOf(invitation);
  const [path, setPath] = useState(joinPath(downloadFolder, invitation.artifact.split('/')[1]));
  const [step, setStep] = useState(/** @type {'form' | 'picker' | 'part' | 'task'} */ ('form'));
  const [selection, setSelection] = useState(/** @type {PathSelection | undefined} */ (undefined));
  const [problem, setProblem] = useState('');
  const title = `Sync ${name}`;
  if (step === 'task') {
    const numbers = invitations.filter((other) => targetOf(other) === name).map(({ notice }) => notice);
    /** @param {string} reason */
    const reopen = (reason) => {
      setProblem(reason);
      setStep('form');
    };
    return html`<${SyncTask} title=${title} request=${{ path, name, writers: [], readers: [], selection }} onStarted=${() => post('read', { numbers })} onFailure=${reopen} onClose=${onClose} />`;
  }
  if (step === 'part') {
    /** @param {PathSelection} chosen */
    const choose = (chosen) => {
      setSelection(chosen);
      setStep('task');
    };
    return html`<${SelectionDialog} artifact=${invitation.artifact} reference=${name} selection=${EVERYTHING} action="Start syncing" onChoose=${choose} onClose=${() => setStep('form')} />`;
  }
  if (step === 'picker') {
    const choose = async (/** @type {string[]} */ [chosen]) => {
      setPath(chosen);
      setProblem('');
      setStep('form');
    };
    return html`<${Picker} title=${title} start=${downloadFolder} action="Use" onChoose=${choose} onClose=${() => setStep('form')} />`;
  }
  const actions = html`
    <button type="button" onClick=${onClose}>Cancel</button>
    <button type="button" onClick=${() => setStep('picker')}>Choose another folder</button>
    <button type="button" onClick=${() => setStep('part')}>Choose a part</button>
    <button class="primary">Start syncing</button>
  `;
  return html`<${Dialog} title=${title} onClose=${onClose} onSubmit=${() => setStep('task')} problem=${problem} actions=${actions}>
    <label class="field">Folder on this machine <input name="path" required spellcheck=${false} value=${path} onInput=${(/** @type {any} */ event) => setPath(event.target.value)} /></label>
    <p class="muted">The folder is created if it is missing. It then gets every change, and sends yours if you may edit it.</p>
  <//>`;
}

/** @param {{watch: Watch, onClose: () => void}} props */
export function PartDialog({ watch, onClose }) {
  const [selection, setSelection] = useState(/** @type {?PathSelection} */ (null));
  const name = targetOf(watch);
  if (selection) return html`<${SyncTask} title="Choose a part" request=${{ path: watch.path, name, writers: [], readers: [], selection }} onClose=${onClose} />`;
  return html`<${SelectionDialog} artifact=${watch.artifact} reference=${name} selection=${watch.unshared.selection} action="Apply" onChoose=${setSelection} onClose=${onClose} />`;
}

/**
 * A folder that has files already is merged only after a preview.
 *
 * @param {{title: string, request: SyncRequest, onStarted?: () => void, onFailure?: (problem: string) => void, onClose: () => void}} props
 */
export function SyncTask({ title, request, onStarted, onFailure, onClose }) {
  const [step, setStep] = useState(/** @type {'start' | 'preview' | 'merge'} */ ('start'));
  const [gitignore, setGitignore] = useState(/** @type {{question?: string, isUsed?: boolean}} */ ({}));

  if (gitignore.question) {
    const answer = (/** @type {boolean} */ isUsed) => setGitignore({ isUsed });
    return html`<${GitignoreDialog} title=${title} question=${gitignore.question} verb="Sync" onAnswer=${answer} onClose=${onClose} />`;
  }
  if (step === 'preview') {
    /** @param {{isPublic: boolean, fetched: number, published: number, setAside: number, deleted: number}} preview */
    const outcome = ({ isPublic, fetched, published, setAside, deleted }) => html`
      <p class="wrap"><bdi class="mono">${request.path}</bdi> has files already.</p>
      <p>Merging fetches ${count(fetched, 'file')}, sends ${published} of yours to the others, and keeps ${setAside} of yours under other names.</p>
      ${deleted > 0 && html`<${Notice} tone="warning">It also deletes ${count(deleted, 'file')} on every machine, because this folder no longer has them.<//>`}
      ${isPublic && html`<p>${request.name} is public, so every machine can then read your files.</p>`}
    `;
    const next = () => ({ label: 'Merge', run: () => setStep('merge') });
    return html`<${TaskDialog} key=${step} title=${title} route="syncs/preview" request=${{ ...request, keepBoth: true }} outcome=${outcome} next=${next} onFailure=${onFailure} onClose=${onClose} />`;
  }

  /** @param {Watch} sync */
  function outcome(sync) {
    onStarted?.();
    const invited = [...request.writers, ...request.readers];
    return html`<${Notice} tone="success" title=${`${sync.sync === 'reader' ? 'Receiving' : 'Syncing'} ${targetOf(sync)}`}>
      <p class="wrap"><bdi class="mono">${sync.path}</bdi> ${sync.state === 'paused' ? 'is paused, and goes on when you resume it.' : 'now stays up to date while the agent runs.'}</p>
      ${invited.length > 0 && html`<p class="wrap">Invited: ${invited.join(', ')}. They accept on their own page.</p>`}
    <//>`;
  }
  const ask = (/** @type {string} */ question) => setGitignore({ question });
  const onRefusal = { 'not-confirmed': ask, ...(step === 'start' && { 'file-exists': () => setStep('preview') }) };
  return html`<${TaskDialog} key=${step} title=${title} route="syncs" anyway="Share anyway" request=${{ ...request, keepBoth: step === 'merge', gitignore: gitignore.isUsed }} outcome=${outcome} onRefusal=${onRefusal} onFailure=${onFailure} onClose=${onClose} />`;
}
