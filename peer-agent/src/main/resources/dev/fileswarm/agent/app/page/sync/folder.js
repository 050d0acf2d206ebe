// The view of one folder on this machine: its state, its conflicts, its members, and who has changed what lately.

import { ActionButton } from '/kit/action.js';
import { ago, count, moment, number } from '/kit/format.js';
import { usePoll } from '/kit/poll.js';
import { html, useState } from '/kit/preact.js';
import { href, useRoute } from '/kit/router.js';
import { Card, ViewHeader } from '/kit/shell.js';
import { Empty, Notice } from '/kit/status.js';
import { get, post } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { RestoreToButton } from '/page/history/past.js';
import { targetOf } from '/page/sharing/publish.js';
import { Conflicts } from '/page/sync/conflicts.js';
import { Members } from '/page/sync/members.js';
import { MembersDialog, PartDialog } from '/page/sync/start.js';
import { WatchProblem, WatchState } from '/page/sync/state.js';

/** @import { SyncChange } from '/page/agent/types.js' */

const CRUMBS = [{ label: 'Sharing', href: href(['sharing']) }];
const INTERVAL_MILLIS = 2_000;

/**
 * The conflict copies that updates have made on this machine, by folder.
 *
 * @returns {Record<string, string[]>}
 */
export function useConflicts() {
  return usePoll((signal) => get('folders/conflicts', signal), INTERVAL_MILLIS, []).data ?? {};
}

export function FolderView() {
  const { watches, status, refresh } = useAgent();
  const { params } = useRoute();
  const artifact = params.get('artifact') ?? '';
  const path = params.get('path') ?? '';
  const [isInviting, setInviting] = useState(false);
  const [isChoosing, setChoosing] = useState(false);
  const local = useConflicts()[path] ?? [];
  const watch = watches.find((candidate) => candidate.artifact === artifact && candidate.path === path);
  const copies = watch?.conflicts ?? local;
  const browse = (/** @type {Record<string, string | number>} */ rest) => href(['browse', ...artifact.split('/')], { copy: path, ...rest });
  const isOwn = artifact.toLowerCase().startsWith(`${status.name.toLowerCase()}/`);
  return html`
    <${ViewHeader} title=${artifact} crumbs=${CRUMBS} subtitle=${html`<bdi class="wrap">${path}</bdi>`} badge=${watch && html`<${WatchState} watch=${watch} />`}>
      <a class="button" href=${browse({})}>Files</a>
      <a class="button" href=${browse({ tab: 'deleted' })}>Deleted files</a>
      <${RestoreToButton} copy=${{ artifact, path }} />
      ${watch?.sync && html`<button type="button" onClick=${() => setChoosing(true)}>Choose a part</button>`}
      ${watch?.sync && html`<${ActionButton} action=${() => post('syncs/pause', { path, isPaused: watch.state !== 'paused' }).then(refresh)}>${watch.state === 'paused' ? 'Resume' : 'Pause'}<//>`}
      ${watch?.sync && isOwn && html`<button type="button" class="primary" onClick=${() => setInviting(true)}>Invite</button>`}
    <//>
    ${watch && html`<${WatchProblem} watch=${watch} />`}
    ${watch?.unshared.isNarrowing &&
    html`<${Notice} title="Some files outside this machine's part are still here">They stay until a member that takes the whole folder is online, and has them.<//>`}
    <${Conflicts} path=${path} artifact=${artifact} copies=${copies} />
    ${watch?.sync && html`<${Members} watch=${watch} isOwn=${isOwn} />`}
    ${watch?.sync
      ? html`<${Card} title="Recent changes" flush>
          ${watch.recent.length === 0 && html`<${Empty} icon="clock" title="No changes yet">Changes appear here when you or the others save a file.<//>`}
          <ul class="folder-list">
            ${watch.recent.map((change) => html`<${Change} change=${change} to=${browse({ version: change.version, tab: 'changes' })} />`)}
          </ul>
        <//>`
      : copies.length === 0 && html`<${Card}><${Empty} icon="check" title="No conflicts" /><//>`}
    ${isChoosing && watch && html`<${PartDialog} watch=${watch} onClose=${() => setChoosing(false)} />`}
    ${isInviting && watch && html`<${MembersDialog} title="Invite people" path=${path} name=${targetOf(watch)} onClose=${() => setInviting(false)} />`}
  `;
}

/** @param {{change: SyncChange, to: string}} props */
function Change({ change: { version, by, time, added, changed, removed, moved, paths }, to }) {
  // The paths come in the order of these verbs.
  const rest = [...paths];
  const clauses = Object.entries({ changed, added: added - moved, deleted: removed - moved, moved })
    .filter(([, total]) => total > 0)
    .map(([verb, total], index) => {
      const named = rest.splice(0, total);
      const more = total > named.length && ` and ${number(total - named.length)} more`;
      return html`${index > 0 && ', and '}${verb} ${named.length > 0 ? html`<bdi>${named.join(', ')}</bdi>${more}` : count(total, 'file')}`;
    });
  return html`<li>
    <span class="wrap"><b>${by.join(', ') || 'A rollback'}</b> ${clauses}</span>
    <span class="muted when"><time title=${moment(time)}>${ago(time)}</time>, <a href=${to}>v${version}</a></span>
  </li>`;
}
