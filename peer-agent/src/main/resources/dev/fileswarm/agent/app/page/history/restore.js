// The dialogs that bring files back from history into a working copy.

import { Dialog } from '/kit/dialog.js';
import { count, moment, printable } from '/kit/format.js';
import { html, useState } from '/kit/preact.js';
import { Notice } from '/kit/status.js';
import { useAgent } from '/page/agent/state.js';
import { CopyChoice, useChosenCopy } from '/page/history/held.js';
import { idOf } from '/page/history/revisions.js';
import { TaskDialog } from '/page/sharing/task.js';

/** @import { ArtifactFile, Revision, WorkingCopy } from '/page/agent/types.js' */

/** @param {{file: ArtifactFile, revision: Revision, copies: WorkingCopy[], onClose: () => void}} props */
export function RestoreDialog({ file, revision, copies, onClose }) {
  const chosen = useChosenCopy(copies);
  const [copy, setCopy] = useState(/** @type {WorkingCopy | undefined} */ (undefined));
  const title = `Restore ${printable(file.path)}`;
  if (copy) {
    const request = { file: { ...file, artifact: copy.artifact }, revision: idOf(revision), folder: copy.path };
    return html`<${RestoreTask} title=${title} route="history/restore" request=${request} copy=${copy} onClose=${onClose} />`;
  }
  const actions = html`<button type="button" onClick=${onClose}>Cancel</button><button class="primary">Restore</button>`;
  return html`<${Dialog} title=${title} actions=${actions} onSubmit=${() => setCopy(chosen)} onClose=${onClose}>
    <p>Replaces the file with its state of ${moment(revision.time)}. History keeps the present file, if it has room for it.</p>
    <${CopyChoice} copies=${copies} />
  <//>`;
}

/**
 * Further properties go to the task's dialog.
 *
 * @param {{copy: WorkingCopy}} props
 */
export function RestoreTask({ copy, ...task }) {
  const isWatched = useAgent().watches.some(({ path }) => path === copy.path);
  /** @param {{tree: {files: number}}} report */
  const outcome = ({ tree }) => html`<${Notice} tone="success" title=${`Restored ${count(tree.files, 'file')}`}>
    This is an edit in <bdi class="mono">${copy.path}</bdi>. ${isWatched ? 'The folder is kept current, so the agent pushes it.' : 'Other machines get it when you push.'}
  <//>`;
  return html`<${TaskDialog} ...${task} outcome=${outcome} />`;
}
