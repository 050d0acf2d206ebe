// The dialog that pushes a folder.

import { Command } from '/kit/copy.js';
import { Dialog } from '/kit/dialog.js';
import { count, shellWord, size } from '/kit/format.js';
import { usePoll } from '/kit/poll.js';
import { html, useState } from '/kit/preact.js';
import { Notice } from '/kit/status.js';
import { post } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { Picker } from '/page/picker.js';
import { GitignoreDialog, TaskDialog } from '/page/sharing/task.js';

/** @import { PushOptions, Tag, Version, WorkingCopy } from '/page/agent/types.js' */

/**
 * @typedef {{onUpdate: (copy: WorkingCopy & {wanted?: number}) => void, onClose: () => void}} Props `onUpdate` replaces the dialog with that of an update
 * @typedef {{path: string, name: string, own?: WorkingCopy}} Source `name` is the proposed one
 */

/** @type {PushOptions} */
export const DEFAULT_OPTIONS = { exclude: [], links: 'INSIDE_ONLY', snapshot: false };

/**
 * The edits that the publisher's cache does not make up for, by its coverage.
 *
 * @type {Record<string, string>}
 */
const RISKY_EDITS = { SMALL_FILES: 'a file of 1 MiB or more', NONE: 'the folder' };

/** @param {Props} props */
export function PushDialog({ onUpdate, onClose }) {
  const { downloadFolder } = useAgent();
  const [source, setSource] = useState(/** @type {?Source} */ (null));
  if (source) return html`<${PushForm} source=${source} onUpdate=${onUpdate} onClose=${onClose} />`;
  const choose = (/** @type {string[]} */ [path]) => sourceAt(path).then(setSource);
  return html`<${Picker} title="Push a folder" start=${downloadFolder} action="Choose" onChoose=${choose} onClose=${onClose} />`;
}

/**
 * @param {string} path
 * @returns {Promise<Source>}
 */
export async function sourceAt(path) {
  /** @type {WorkingCopy[]} */
  const copies = (await post('folders/at', path)).filter(isRoot);
  const own = copies.find((candidate) => candidate.isPrivate) ?? copies.at(0);
  return { path, own, name: own ? targetOf(own) : await post('pushes/name', path) };
}

/** @param {Props & {source: Source}} props */
export function PushForm({ source: { path, name, own }, onUpdate, onClose }) {
  const [request, setRequest] = useState({ path, name, message: '', readers: '', watch: false });
  const [options, setOptions] = useState(own?.lastPush ?? DEFAULT_OPTIONS);
  const [isStarted, setStarted] = useState(false);
  const [problem, setProblem] = useState('');

  /** @param {string} reason */
  function askAgain(reason) {
    setProblem(reason);
    setStarted(false);
  }

  if (isStarted) {
    const push = { ...request, readers: parseReaders(request.readers), options: { ...options, exclude: options.exclude.filter(Boolean) } };
    const instead = own && html`<${UpdateButton} copy=${own} onUpdate=${onUpdate} />`;
    return html`<${PushTask} title="Push a folder" request=${push} instead=${instead} onFailure=${askAgain} onClose=${onClose} />`;
  }
  const edit = (/** @type {any} */ { target }) => setRequest({ ...request, [target.name]: target.type === 'checkbox' ? target.checked : target.value });
  const editExclude = (/** @type {any} */ { target }) => setOptions({ ...options, exclude: target.value.split('\n') });
  const editSnapshot = (/** @type {any} */ { target }) => setOptions({ ...options, snapshot: target.checked });
  const actions = html`<button type="button" onClick=${onClose}>Cancel</button><button class="primary">Push</button>`;
  return html`<${Dialog} title="Push a folder" onClose=${onClose} onSubmit=${() => setStarted(true)} problem=${problem} actions=${actions}>
    <p class="wrap">Publishes <bdi class="mono">${request.path}</bdi> as a new version, which others can download. Hidden files are included.</p>
    <label class="field">Name, or name:tag <input name="name" required spellcheck=${false} value=${request.name} onInput=${edit} /></label>
    ${own && html`<p class="muted wrap">This folder is a copy of ${own.isPrivate && 'the private '}${own.artifact}. ${describeOptions({ ...options, exclude: [] })}</p>`}
    <label class="field">Message (optional) <input name="message" value=${request.message} onInput=${edit} /></label>
    <label class="field">Leave out (optional, one pattern a line) <textarea name="exclude" rows="2" spellcheck=${false} value=${options.exclude.join('\n')} onInput=${editExclude} /></label>
    <label class="field">Readers (optional) <input name="readers" placeholder="@gpu, ben" spellcheck=${false} value=${request.readers} onInput=${edit} /></label>
    <p class="muted">Naming readers makes the folder private for good, and replaces those that it has. If you name none, a folder keeps its readers, and a new one is open to every machine.</p>
    <${SnapshotOption} checked=${options.snapshot} onChange=${editSnapshot} />
    <${WatchOption} path=${own?.path ?? path} target=${request.name} checked=${request.watch} onChange=${edit} />
  <//>`;
}

/**
 * @param {string} text
 * @returns {?string[]} null for a blank text
 */
export function parseReaders(text) {
  return text.trim() ? text.split(/[\s,]+/).filter(Boolean) : null;
}

/** @param {Record<string, unknown>} input further properties of the checkbox `snapshot` */
export function SnapshotOption(input) {
  return html`<label class="option"><input type="checkbox" name="snapshot" ...${input} />Keep a copy, so that others can get this version after later changes</label>`;
}

/**
 * The checkbox `watch`, which gets any further properties. A watched folder has none, since a new watch would reset its settings.
 *
 * @param {{path: string, target: string}} props
 */
export function WatchOption({ path, target, ...input }) {
  const isWatched = useAgent().watches.some((watch) => watch.path === path && targetOf(watch) === target);
  if (isWatched) return html`<p class="muted">This folder is kept current. After this push, its changes are pushed automatically.</p>`;
  return html`<label class="option"><input type="checkbox" name="watch" ...${input} />Keep it current: push every change, and keep only the last few of those versions</label>`;
}

/** @param {{title: string, request: {name: string, options: ?PushOptions, watch: boolean}, onClose: () => void}} props */
export function PushTask(props) {
  const [gitignore, setGitignore] = useState(/** @type {{question?: string, isUsed?: boolean}} */ ({}));
  const answer = (/** @type {boolean} */ isUsed) => setGitignore({ isUsed });
  if (gitignore.question) return html`<${GitignoreDialog} title=${props.title} question=${gitignore.question} verb="Push" onAnswer=${answer} onClose=${props.onClose} />`;
  const onRefusal = gitignore.isUsed === undefined ? { 'not-confirmed': (/** @type {string} */ question) => setGitignore({ question }) } : {};
  const outcome = (/** @type {any} */ report) => pushOutcome(report, props.request.options ?? DEFAULT_OPTIONS, props.request);
  return html`<${TaskDialog} ...${props} route="pushes" anyway="Push anyway" request=${{ ...props.request, gitignore: gitignore.isUsed }} onRefusal=${onRefusal} outcome=${outcome} />`;
}

/**
 * Appears if the folder's tag has a newer version. It asks anew, since that version may be only seconds old.
 *
 * @param {{copy: WorkingCopy, onUpdate: Props['onUpdate']}} props
 */
export function UpdateButton({ copy, onUpdate }) {
  /** @type {Tag[] | undefined} */
  const tags = usePoll((signal) => post('artifact', copy.artifact, { signal }), Infinity).data?.tags;
  const newer = tags?.find((tag) => tag.name === copy.tag && copy.parts.some((part) => part.version < tag.version));
  // A push builds on the tag's own version, even if that is not released.
  return newer && html`<button type="button" class="primary" onClick=${() => onUpdate({ ...copy, wanted: newer.version })}>Update</button>`;
}

/**
 * A download of a path inside an artifact must not replace the whole artifact.
 *
 * @param {WorkingCopy} copy
 */
export function isRoot({ parts }) {
  return parts.every((part) => part.path === '');
}

/** @param {{artifact: string, tag: string}} copy */
export function targetOf({ artifact, tag }) {
  return tag === 'latest' ? artifact : `${artifact}:${tag}`;
}

/** @param {PushOptions} options */
export function describeOptions({ exclude, links }) {
  const effects = [
    exclude.length > 0 && `leaves out ${exclude.join(', ')}`,
    links === 'FOLLOW' && 'follows links',
    links === 'KEEP_OUTSIDE' && 'keeps links that leave the folder',
  ].filter(Boolean);
  return effects.length > 0 ? `Like the last push, this one ${effects.join(' and ')}.` : '';
}

/**
 * @param {{version: Version, created: boolean, cached: string}} report
 * @param {PushOptions} options
 * @param {{name: string, watch: boolean}} request
 */
function pushOutcome({ version, created, cached }, { snapshot }, { name, watch: isWatched }) {
  const reference = `${version.owner}/${version.name}:v${version.number}`;
  const target = targetOf({ artifact: `${version.owner}/${version.name}`, tag: name.split(':')[1] ?? 'latest' });
  return html`
    <${Notice} tone="success" title=${created ? `Pushed ${reference}` : `Unchanged since ${reference}`}>
      ${count(version.files, 'file')}, ${size(version.size)}. ${version.attributes.private ? 'Only its readers can' : 'Other machines'} get it with this command.
    <//>
    <${Command} text=${isWatched ? `fileswarm subscribe ${shellWord(target)} --into ${shellWord(version.name)}` : `fileswarm get ${shellWord(reference)}`} />
    ${isWatched && html`<p>The agent now pushes every change, also after a restart. Machines that subscribe get each version.</p>`}
    ${!snapshot && !isWatched && RISKY_EDITS[cached] && html`<p class="muted">Editing ${RISKY_EDITS[cached]} can make this version unavailable from this machine.</p>`}
  `;
}
