// The dialogs that push a folder again and update it. Each first shows what will change.

import { count, number } from '/kit/format.js';
import { html, useState } from '/kit/preact.js';
import { Notice } from '/kit/status.js';
import { PushTask, UpdateButton, WatchOption, describeOptions, targetOf } from '/page/sharing/publish.js';
import { TaskDialog, Warnings } from '/page/sharing/task.js';

/** @import { Version, WorkingCopy } from '/page/agent/types.js' */

/**
 * @typedef {Record<'added' | 'changed' | 'removed', {count: number, paths: string[]}>} Changes
 * @typedef {{changes: Changes, warnings: {kind: string, text: string}[]}} PushPreview
 * @typedef {{version: Version, parts: {changes: Changes, keptEdits: Changes}[]}} UpdatePreview
 */

const KINDS = /** @type {const} */ (['added', 'changed', 'removed']);

/** @param {{copy: WorkingCopy, onUpdate: (copy: WorkingCopy) => void, onClose: () => void}} props */
export function PushAgainDialog({ copy, onUpdate, onClose }) {
  const [consent, setConsent] = useState(/** @type {?{message: string, watch: boolean, accepted: string[]}} */ (null));
  const request = { path: copy.path, name: targetOf(copy), message: '', options: copy.lastPush };
  const task = { title: `Push ${request.name} again`, instead: html`<${UpdateButton} copy=${copy} onUpdate=${onUpdate} />`, onClose };
  if (consent) return html`<${PushTask} ...${task} request=${{ ...request, ...consent }} />`;

  /** @param {PushPreview} preview */
  const outcome = ({ changes, warnings }) => html`
    <p class="wrap">Publishes <bdi class="mono">${copy.path}</bdi>. ${copy.lastPush && describeOptions(copy.lastPush)}</p>
    <${Warnings} texts=${warnings.map(({ text }) => text)} />
    ${changeList('Your edits', [changes]) ?? html`<p>No file is edited.</p>`}
    <label class="field">Message (optional) <input name="message" /></label>
    <${WatchOption} path=${copy.path} target=${request.name} />
  `;
  /** @param {PushPreview} preview */
  function next({ warnings }) {
    const concerns = warnings.filter(({ kind }) => kind === 'CONCERN').map(({ text }) => text);
    return {
      label: concerns.length > 0 ? 'Push anyway' : 'Push',
      danger: concerns.length > 0,
      run: (/** @type {FormData} */ fields) => setConsent({ message: String(fields.get('message')), watch: fields.has('watch'), accepted: concerns }),
    };
  }
  return html`<${TaskDialog} ...${task} route="pushes/preview" request=${request} outcome=${outcome} next=${next} />`;
}

/** @param {{copy: WorkingCopy, onClose: () => void}} props */
export function UpdateDialog({ copy, onClose }) {
  const [chosen, setChosen] = useState(/** @type {?number} */ (null));
  const task = { title: `Update ${targetOf(copy)}`, request: { path: copy.path, artifact: copy.artifact, version: chosen }, onClose };
  const updated = (/** @type {string[]} */ references) => html`<${Notice} tone="success" title=${`Updated to ${references.join(' and ')}`} />`;
  if (chosen) return html`<${TaskDialog} key="update" ...${task} route="updates" outcome=${updated} />`;

  /** @param {UpdatePreview} preview */
  const outcome = ({ version, parts }) => html`
    <p class="wrap">Brings <bdi class="mono">${copy.path}</bdi> to v${version.number}, which ${version.attributes.writer ?? version.owner} has pushed.</p>
    ${version.message && html`<p class="muted wrap"><bdi>${version.message}</bdi></p>`}
    ${changeList('What will change', parts.map((part) => part.changes)) ?? html`<p>No file will change.</p>`}
    ${changeList('Your edits that stay', parts.map((part) => part.keptEdits))}
  `;
  const next = (/** @type {UpdatePreview} */ { version }) => ({ label: 'Update', run: () => setChosen(version.number) });
  return html`<${TaskDialog} key="preview" ...${task} route="updates/preview" outcome=${outcome} next=${next} />`;
}

/**
 * Returns null if nothing changes.
 *
 * @param {string} title
 * @param {Changes[]} parts they may overlap
 */
function changeList(title, parts) {
  const groups = KINDS.map((kind) => ({
    kind,
    paths: [...new Set(parts.flatMap((part) => part[kind].paths))],
    unnamed: parts.reduce((sum, part) => sum + part[kind].count - part[kind].paths.length, 0),
  })).filter(({ paths }) => paths.length > 0);
  if (groups.length === 0) return null;
  return html`<section class="change-list" tabindex="0" aria-label=${title}>
    <strong>${title}</strong>
    ${groups.map(
      ({ kind, paths, unnamed }) => html`
        <p class="muted">${count(paths.length + unnamed, 'file')} ${kind}</p>
        <ul>
          ${paths.map((path) => html`<li class="wrap"><bdi class="mono">${path}</bdi></li>`)}
          ${unnamed > 0 && html`<li>and ${number(unnamed)} more</li>`}
        </ul>
      `,
    )}
  </section>`;
}
