// The dialogs that take a working copy, or a folder in it, back to a time.

import { Dialog } from '/kit/dialog.js';
import { count, moment, printable } from '/kit/format.js';
import { html, useState } from '/kit/preact.js';
import { Notice } from '/kit/status.js';
import { pushedBy } from '/kit/version.js';
import { TaskDialog } from '/page/sharing/task.js';

/**
 * @import { Version } from '/page/agent/types.js'
 * @typedef {{count: number, paths: string[]}} PathList
 * @typedef {{state: {version: Version, path: string, gapUntil: ?Version, newest: Version}, files: Record<'added' | 'replaced' | 'extra' | 'missing', PathList>}} Preview
 */

const MAX_NAMED = 8;
const DAY_MILLIS = 86_400_000;

/** @param {{copy: {artifact: string, path: string}, folder?: string}} props `folder` is the path that the dialog proposes */
export function RestoreToButton({ copy, folder = '' }) {
  const [isOpen, setOpen] = useState(false);
  return html`
    <button type="button" onClick=${() => setOpen(true)}>Restore to…</button>
    ${isOpen && html`<${RestoreToDialog} copy=${copy} folder=${folder} onClose=${() => setOpen(false)} />`}
  `;
}

/** @param {{copy: {artifact: string, path: string}, folder: string, onClose: () => void}} props */
function RestoreToDialog({ copy, folder, onClose }) {
  const [form, setForm] = useState({ time: localText(Date.now() - DAY_MILLIS), path: folder, problem: '', exact: '' });
  const [step, setStep] = useState(/** @type {'form' | 'preview' | {version: number, removesExtras: boolean, before: Version}} */ ('form'));
  const title = `Restore ${printable(form.path || copy.artifact)} to an earlier time`;

  if (step === 'form') {
    /** @param {FormData} fields */
    const submit = (fields) => {
      setForm({ time: String(fields.get('time')), path: String(fields.get('path')).replace(/^\/+|\/+$/g, ''), problem: '', exact: '' });
      setStep('preview');
    };
    const actions = html`<button type="button" onClick=${onClose}>Cancel</button><button class="primary">Preview</button>`;
    return html`<${Dialog} title="Restore to an earlier time" onClose=${onClose} onSubmit=${submit} problem=${form.problem} actions=${actions}>
      <label class="field">Date and time <input name="time" type="datetime-local" step="1" required defaultValue=${form.time} /></label>
      <label class="field">Only this folder or file, by its present name (optional) <input name="path" spellcheck=${false} defaultValue=${form.path} /></label>
      <p class="muted wrap">Nothing in <bdi class="mono">${copy.path}</bdi> changes before you have seen the preview.</p>
    <//>`;
  }

  // Listings show whole seconds, and a time that is copied from one means that row.
  const past = { copy: { artifact: copy.artifact, folder: copy.path }, path: form.path, time: form.exact || new Date(Date.parse(form.time) + 999).toISOString() };
  if (step === 'preview') {
    /** @param {string} problem */
    const reopen = (problem) => {
      setForm({ ...form, problem });
      setStep('form');
    };

    /** @param {Preview} preview */
    function next({ state, files }) {
      if (files.missing.count > 0 || files.added.count + files.replaced.count + files.extra.count === 0) return { label: 'Choose again', run: () => reopen('') };
      return { label: 'Restore', run: (/** @type {FormData} */ fields) => setStep({ version: state.version.number, removesExtras: fields.has('removesExtras'), before: state.newest }) };
    }

    const outcome = (/** @type {Preview} */ preview) => html`<${PastPreview} ...${preview} asked=${form.path} />`;
    return html`<${TaskDialog} key="preview" title=${title} route="history/past" request=${past} outcome=${outcome} next=${next} onFailure=${reopen} onClose=${onClose} />`;
  }

  const { before, ...confirmed } = step;

  function undo() {
    setForm({ ...form, exact: before.time });
    setStep('preview');
  }

  const undoButton = html`<button type="button" onClick=${undo}>Undo…</button>`;
  /** @param {{tree: {extra: ?{files: PathList}}}} report */
  const outcome = ({ tree }) => html`
    <${Notice} tone="success" title=${`Restored v${step.version}`} actions=${undoButton}>This is a change like any other. To undo it, go back to v${before.number}.<//>
    ${tree.extra && tree.extra.files.count > 0 && html`<${Files} text="that the version lacks stay" list=${tree.extra.files} />`}
  `;
  return html`<${TaskDialog} key="restore" title=${title} route="history/past/restore" request=${{ past, ...confirmed }} outcome=${outcome} onClose=${onClose} />`;
}

/** @param {Preview & {asked: string}} props */
function PastPreview({ state: { version, path, gapUntil }, files: { added, replaced, extra, missing }, asked }) {
  return html`
    <p class="wrap">
      That is v${version.number}, which ${pushedBy(version)} pushed at ${moment(version.time)}. ${path !== asked && html`The path was then <bdi class="mono">${printable(path)}</bdi>. `}
      ${gapUntil && `No version is kept between that and v${gapUntil.number}, of ${moment(gapUntil.time)}.`}
    </p>
    ${missing.count > 0 &&
    html`<${Notice} tone="warning" title="It cannot be restored now"><${Files} text="cannot be had from the machines that are online" list=${missing} /><//>`}
    <${Files} text="will come back" list=${added} />
    <${Files} text="will be replaced" list=${replaced} />
    ${extra.count > 0 &&
    html`<label class="option"><input type="checkbox" name="removesExtras" defaultChecked /><span><${Files} text="that came later will move to history" list=${extra} /></span></label>`}
    ${added.count + replaced.count + extra.count + missing.count === 0 && html`<p>Nothing has changed since then.</p>`}
  `;
}

/** @param {{text: string, list: PathList}} props */
function Files({ text, list }) {
  if (list.count === 0) return null;
  const names = list.paths.slice(0, MAX_NAMED).map(printable).filter(Boolean).join(', ');
  return html`<p class="wrap"><b>${count(list.count, 'file')}</b> ${text}${names && html`: <bdi>${names}</bdi>`}${list.count > MAX_NAMED && ', …'}</p>`;
}

/**
 * @param {number} millis
 * @returns {string} the value of a `datetime-local` field
 */
function localText(millis) {
  return new Date(millis - new Date(millis).getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
}
