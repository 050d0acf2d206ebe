// The members of a synced folder with their roles and states. The owner changes roles and removes members here.

import { ActionButton } from '/kit/action.js';
import { confirmAction } from '/kit/dialog.js';
import { ago, moment } from '/kit/format.js';
import { usePoll } from '/kit/poll.js';
import { html } from '/kit/preact.js';
import { Card } from '/kit/shell.js';
import { Badge } from '/kit/status.js';
import { toast } from '/kit/toast.js';
import { post } from '/page/agent/api.js';
import { targetOf } from '/page/sharing/publish.js';
import { Pending } from '/page/widgets.js';

/**
 * @import { Watch } from '/page/agent/types.js'
 * @typedef {{name: string, role: 'owner' | 'writer' | 'reader', state: keyof typeof TONES, activity: string, since: ?string, reason: ?string}} Member
 */

const INTERVAL_MILLIS = 2_000;
const ROLES = { owner: 'Owner', writer: 'Can edit', reader: 'Only receives' };
const TONES = { whole: 'success', part: 'success', behind: 'info', paused: 'neutral', stopped: 'warning', offline: 'neutral', invited: 'neutral', group: 'neutral' };

/** @param {{watch: Watch, isOwn: boolean}} props */
export function Members({ watch, isOwn }) {
  const { path } = watch;
  /** @type {import('/kit/poll.js').Polled<Member[]>} */
  const { data: members, error, refresh } = usePoll((signal) => post('syncs/members', path, { signal }), INTERVAL_MILLIS, [path]);

  /** @param {Member} member */
  async function changeRole({ name, role }) {
    const [writers, readers] = role === 'reader' ? [[name], []] : [[], [name]];
    await post('syncs', { path, name: targetOf(watch), writers, readers, keepBoth: false });
    toast(role === 'reader' ? `${name} can edit once it has accepted that on its own page.` : `${name} now only receives.`);
    await refresh();
  }

  /** @param {Member} member */
  async function remove({ name }) {
    const text = `${name} gets no further changes of ${watch.artifact}, and cannot send any. It keeps the files that it has.`;
    if (!(await confirmAction({ title: `Remove ${name}?`, text, action: 'Remove', danger: true }))) return;
    await post('syncs/members/remove', { path, name });
    /** @type {Member[]} */
    const left = await post('syncs/members', path);
    toast(left.some((other) => other.name === name) ? `${name} can still read the folder, through a group or because it is public.` : `${name} is removed.`);
    await refresh();
  }

  /** @param {Member} member */
  const controls = (member) => html`
    ${member.state !== 'group' &&
    html`<${ActionButton} kind="small" action=${() => changeRole(member)}>${member.role === 'reader' ? 'Let edit' : 'Make receive only'}<//>`}
    <${ActionButton} kind="small" label=${`Remove ${member.name}`} action=${() => remove(member)}>Remove<//>
  `;

  // An outdated list would say that a machine has changes which it lacks.
  if (!members || error) return html`<${Card} title="Members"><${Pending} what="the members" error=${error} /><//>`;
  return html`<${Card} title="Members" flush>
    <ul class="folder-list member-list">
      ${members.map(
        (member) => html`<li key=${member.name}>
          <span class="wrap"><b>${member.name}</b> <span class="muted">${ROLES[member.role]}</span></span>
          <span class="member-state"><${MemberState} member=${member} /></span>
          ${isOwn && member.role !== 'owner' && html`<span class="member-controls">${controls(member)}</span>`}
        </li>`,
      )}
    </ul>
  <//>`;
}

/** @param {{member: Member}} props */
function MemberState({ member: { state, activity, since, reason } }) {
  return html`
    <${Badge} tone=${TONES[state]}>${activity.replace(/^./, (letter) => letter.toUpperCase())}<//>
    ${since && html`<time class="muted" title=${ago(since)}>since ${moment(since)}</time>`} ${reason && html`<bdi class="muted wrap">${reason}</bdi>`}
  `;
}
