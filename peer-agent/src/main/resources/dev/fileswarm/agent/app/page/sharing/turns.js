// The dialogs that push a folder again and update it. Each first shows what will change.

import { html, useState } from '/kit/preact.js';
import { Notice } from '/kit/status.js';
import { pushedBy } from '/kit/version.js';
import { SupersededFiles } from '/page/history/superseded.js';
import { pathGroups } from '/page/sharing/path-groups.js';
import { DEFAULT_OPTIONS, PushTask, SnapshotOption, UpdateButton, WatchOption, describeOptions, targetOf } from '/page/sharing/publish.js';
import { Findings, TaskDialog } from '/page/sharing/task.js';

/** @import { PathList, PushOptions, Version, WorkingCopy } from '/page/agent/types.js' */

/**
 * @typedef {Record<'added' | 'changed' | 'removed', PathList>} Changes
 * @typedef {{changes: Changes, findings: import('/page/agent/api.js').Finding[]}} PushPreview
 * @typedef {{version: Version, parts: {changes: Changes, keptEdits: Changes, conflicts: PathList}[]}} UpdatePreview
 */

const CHANGES = { added: 'added', changed: 'changed', removed: 'removed' };

/** @param {{copy: WorkingCopy, onUpdate: (copy: WorkingCopy) => void, onClose: () => void}} props */
export function PushAgainDialog({ copy, onUpdate, onClose }) {
  const [consent, setConsent] = useState(/** @type {?{message: string, watch: boolean, options: PushOptions, accepted: string[]}} */ (null));
  const request = { path: copy.path, name: targetOf(copy), message: '', options: copy.lastPush ?? DEFAULT_OPTIONS };
  const task = { title: `Push ${request.name} again`, instead: html`<${UpdateButton} copy=${copy} onUpdate=${onUpdate} />`, onClose };
  if (consent) return html`<${PushTask} ...${task} request=${{ ...request, ...consent }} />`;

  /** @param {PushPreview} preview */
  const outcome = ({ changes, findings }) => html`
    <p class="wrap">Publishes <bdi class="mono">${copy.path}</bdi>. ${copy.lastPush && describeOptions(copy.lastPush)}</p>
    <${Findings} findings=${findings} />
    ${pathGroups('Your edits', [changes], CHANGES) ?? html`<p>No file is edited.</p>`}
    <label class="field">Message (optional) <input name="message" /></label>
    <${SnapshotOption} defaultChecked=${request.options.snapshot} />
    <${WatchOption} path=${copy.path} target=${request.name} />
  `;
  /** @param {PushPreview} preview */
  function next({ findings }) {
    // The push asks about .gitignore by itself.
    const concerns = findings.filter(({ kind }) => kind !== 'GITIGNORED').map(({ text }) => text);
    return {
      label: concerns.length > 0 ? 'Push anyway' : 'Push',
      danger: concerns.length > 0,
      run: (/** @type {FormData} */ fields) =>
        setConsent({
          message: String(fields.get('message')),
          watch: fields.has('watch'),
          options: { ...request.options, snapshot: fields.has('snapshot') },
          accepted: concerns,
        }),
    };
  }
  return html`<${TaskDialog} ...${task} route="pushes/preview" request=${request} outcome=${outcome} next=${next} />`;
}

/** @param {{copy: WorkingCopy & {wanted?: number}, onClose: () => void}} props `wanted` is a version to take instead of the released one */
export function UpdateDialog({ copy, onClose }) {
  const [consent, setConsent] = useState(/** @type {?{version: number, keepBoth: boolean}} */ (null));
  const request = { path: copy.path, artifact: copy.artifact, version: copy.wanted };
  const task = { title: `Update ${targetOf(copy)}`, onClose };
  if (consent) {
    const previewAgain = { 'file-exists': () => setConsent(null) }; // a file was edited after the preview
    return html`<${TaskDialog} key="update" ...${task} route="updates" request=${{ ...request, ...consent }} outcome=${updateOutcome} onRefusal=${consent.keepBoth ? {} : previewAgain} />`;
  }

  /** @param {UpdatePreview} preview */
  const outcome = ({ version, parts }) => html`
    <p class="wrap">Brings <bdi class="mono">${copy.path}</bdi> to v${version.number}, which ${pushedBy(version)} has pushed.</p>
    ${version.message && html`<p class="muted wrap"><bdi>${version.message}</bdi></p>`}
    ${version.completeCopies === 0 && html`<${Notice} tone="warning">No machine online serves all of v${version.number}, so the update may fail.<//>`}
    ${hasConflicts(parts) &&
    html`<${Notice} tone="warning" title="This version conflicts with your edits">Keep both renames your files, and puts the version's files in their place.<//>`}
    ${pathGroups('Conflicts', parts, { conflicts: 'of yours to rename' })}
    ${pathGroups('What will change', parts.map((part) => part.changes), CHANGES) ?? (!hasConflicts(parts) && html`<p>No file will change.</p>`)}
    ${pathGroups('Your edits that stay', parts.map((part) => part.keptEdits), CHANGES)}
  `;
  /** @param {UpdatePreview} preview */
  function next({ version, parts }) {
    const keepBoth = hasConflicts(parts);
    return { label: keepBoth ? 'Keep both' : 'Update', run: () => setConsent({ version: version.number, keepBoth }) };
  }
  return html`<${TaskDialog} key="preview" ...${task} route="updates/preview" request=${{ ...request, keepBoth: true }} outcome=${outcome} next=${next} />`;
}

/** @param {UpdatePreview['parts']} parts */
function hasConflicts(parts) {
  return parts.some(({ conflicts }) => conflicts.count > 0);
}

/** @param {{reference: string}[]} reports one for each part of the folder */
function updateOutcome(reports) {
  const references = [...new Set(reports.map(({ reference }) => reference))];
  return html`<${Notice} tone="success" title=${`Updated to ${references.join(' and ')}`} /><${SupersededFiles} reports=${reports} />`;
}
