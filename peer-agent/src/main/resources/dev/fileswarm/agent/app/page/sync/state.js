// The state of a synced or watched folder in plain words, and what to do when it waits or has stopped.

import { ActionButton } from '/kit/action.js';
import { confirmAction } from '/kit/dialog.js';
import { number } from '/kit/format.js';
import { html, useState } from '/kit/preact.js';
import { href } from '/kit/router.js';
import { Badge, Notice } from '/kit/status.js';
import { forPage, post } from '/page/agent/api.js';
import { targetOf } from '/page/sharing/publish.js';
import { PushAgainDialog, UpdateDialog } from '/page/sharing/turns.js';
import { SyncTask } from '/page/sync/start.js';

/** @import { Watch, WorkingCopy } from '/page/agent/types.js' */

const TONES = { current: 'success', pending: 'info', waiting: 'info', held: 'warning', paused: 'neutral' };

/** @param {{watch: Watch}} props */
export function WatchState({ watch }) {
  return html`<${Badge} tone=${toneOf(watch)}>${watch.activity.replace(/^./, (letter) => letter.toUpperCase())}<//>`;
}

/** @param {Watch} watch */
function toneOf({ state, activity, unshared }) {
  if (state === 'current' && ['sending', 'alone'].includes(unshared.delivery)) return 'info';
  return activity === 'behind' ? 'accent' : TONES[state];
}

/**
 * The view of one folder on this machine.
 *
 * @param {{artifact: string, path: string}} folder
 */
export function folderLink({ artifact, path }) {
  return href(['sharing', 'folder'], { artifact, path });
}

/**
 * Review leads to the update if the folder lacks a version, since a push would drop that version's changes.
 *
 * @param {{watch: Watch}} props
 */
export function WatchProblem({ watch }) {
  const { path, artifact, tag, state, activity, problem, advice, polling, behind, unshared } = watch;
  const [dialog, setDialog] = useState(/** @type {?{type: Function, copy: WorkingCopy}} */ (null));
  const [isAccepting, setAccepting] = useState(false);

  async function acceptKey() {
    const [owner] = artifact.split('/');
    const text = html`<p>Ask the user of ${owner} for the fingerprint of its key, by another way than Fileswarm. Accept only if it is:</p><p class="mono wrap">${unshared.newOwnerKey}</p>`;
    if (await confirmAction({ title: `Accept the new key of ${owner}?`, text, action: 'Accept' })) await post('syncs/key', { path, name: unshared.newOwnerKey });
  }

  async function review() {
    /** @type {WorkingCopy[]} */
    const copies = await post('folders/at', path);
    const copy = copies.find((candidate) => candidate.artifact === artifact);
    if (!copy) throw new Error(`${path} is missing or was replaced. Bring it back, or share it again.`);
    setDialog({ type: behind === null ? PushAgainDialog : UpdateDialog, copy: { ...copy, tag } });
  }
  const answer = (/** @type {boolean} */ confirms) => () => post('syncs/deletions', { path, artifact, confirms });

  /** @param {Watch['unshared']['waiting'][number]} cause */
  async function allow(cause) {
    const text = `Every member of ${artifact} then gets ${cause.problem}.`;
    if (!(await confirmAction({ title: 'Sync it anyway?', text, action: 'Sync anyway', danger: true }))) return;
    await accept(cause.allow);
  }

  /**
   * @param {Watch['unshared']['waiting'][number]} cause a mount point that has changed
   * @param {boolean} deletes
   */
  async function acceptDisk(cause, deletes) {
    const missing = deletes ? 'deleted on every machine' : 'fetched again';
    const text = `Every member of ${artifact} then gets what is now in ${cause.problem}. The files that are missing there are ${missing}.`;
    if (await confirmAction({ title: 'Sync what is there now?', text, action: deletes ? 'Sync and delete' : 'Sync and fetch', danger: true }))
      await accept(deletes ? cause.allowDeletion : cause.allow);
  }

  const accept = (/** @type {?string} */ word) => post('syncs', { path, name: targetOf(watch), writers: [], readers: [], keepBoth: false, accepted: [word] });

  /** @param {Watch['unshared']['waiting'][number]} cause */
  function answersTo(cause) {
    if (!cause.allowDeletion) return html`<${ActionButton} kind="small" action=${() => allow(cause)}>Sync anyway…<//>`;
    return html`<${ActionButton} kind="small" action=${() => acceptDisk(cause, false)}>Sync and fetch…<//>${' '}
      <${ActionButton} kind="small" action=${() => acceptDisk(cause, true)}>Sync and delete…<//>`;
  }
  const causes = unshared.waiting.length < 2 ? [{ problem, advice }] : unshared.waiting.map((cause) => ({ ...cause, problem: `it is waiting for ${cause.problem}` }));
  const held = unshared.heldDeletions + unshared.heldIncomingDeletions;
  const actions = watch.sync
    ? html`${unshared.heldDeletions > 0 && html`<${ActionButton} action=${answer(false)}>Bring them back<//>`}
        ${held > 0 && html`<${ActionButton} kind="danger" action=${answer(true)}>Delete ${held === 1 ? 'it' : `${number(held)} files`}<//>`}
        ${unshared.mayWrite && html`<button type="button" class="primary" onClick=${() => setAccepting(true)}>Accept</button>`}
        ${unshared.newOwnerKey && html`<${ActionButton} kind="primary" action=${acceptKey}>Accept<//>`}`
    : (state === 'held' || state === 'waiting') && html`<${ActionButton} action=${review}>Review<//>`;
  const title = `${targetOf(watch)} ${{ stopped: 'has stopped', 'needs you': 'needs you' }[activity] ?? `is ${activity}`}`;
  return html`
    ${problem &&
    html`<${Notice} tone=${toneOf(watch)} title=${title} actions=${actions}>
      ${causes.map(
        (cause, at) => html`
          <p class="wrap">${forPage([cause.problem, cause.advice].filter(Boolean).join('; '))}</p>
          ${unshared.waiting[at]?.allow && html`<p>${answersTo(unshared.waiting[at])}</p>`}
        `,
      )}
    <//>`}
    ${polling && html`<${Notice} title=${`${targetOf(watch)} is scanned at intervals`}><p class="wrap">${polling}</p><//>`}
    ${isAccepting && html`<${SyncTask} title="Send your edits" request=${{ path, name: targetOf(watch), writers: [], readers: [] }} onClose=${() => setAccepting(false)} />`}
    ${dialog && html`<${dialog.type} copy=${dialog.copy} onUpdate=${(/** @type {WorkingCopy} */ chosen) => setDialog({ type: UpdateDialog, copy: chosen })} onClose=${() => setDialog(null)} />`}
  `;
}
