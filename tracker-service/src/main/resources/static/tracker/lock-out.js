// Banning and removing a machine. Neither keeps it out while its invitation is usable, so both offer to revoke that.

import { abridge, count } from '/kit/format.js';
import { html } from '/kit/preact.js';
import { Notice } from '/kit/status.js';
import { toast } from '/kit/toast.js';
import { confirmed } from './actions.js';
import { find, readList, request } from './api.js';

/** @import { Member, MemberDetails } from './api.js' */

/** @param {string} name */
export function ban(name) {
  const explain = () => html`<p>${name} loses access, and so does every other name with the same key. You can lift the ban later.</p>`;
  return lockOut(name, { action: 'Ban', done: 'Banned', explain }, () => request('PUT', ['bans', name]));
}

/**
 * The tracker forgets the key of a removed machine, so that machine is not kept out.
 *
 * @param {string} name one that no machine has
 */
export function banUnusedName(name) {
  const text = `No machine is named ${name}, so no key is banned. A machine that had this name can still join under another one.`;
  return confirmed({ title: `Ban only the name ${name}?`, text, action: 'Ban the name', danger: true }, `No machine can take the name ${name}.`, () =>
    request('PUT', ['bans', name]),
  );
}

/** @param {string} name */
export function removeMember(name) {
  /** @param {string[]} owns */
  const explain = (owns) => html`
    <p>This frees the name, and deletes its subscriptions, offers and messages from the tracker.</p>
    ${owns.length > 0 && html`<${Notice} tone="danger" title="This also deletes ${count(owns.length, 'artifact')}">${abridge(owns)}<//>`}
  `;
  return lockOut(name, { action: 'Remove', done: 'Removed', explain }, () => request('DELETE', ['peers', name]));
}

/**
 * @param {string} name
 * @param {{action: string, done: string, explain: (owns: string[]) => import('/kit/preact.js').View}} wording
 * @param {() => Promise<unknown>} change
 * @returns {Promise<boolean>} whether the user confirmed and the change succeeded
 */
async function lockOut(name, { action, done, explain }, change) {
  const consequences = await readConsequences(name).catch((error) => toast(error.message, 'danger'));
  if (!consequences) return false;
  const { owns, invitationId, others, isOpen } = consequences;
  let shouldRevoke = false;
  const choose = (/** @type {{currentTarget: HTMLInputElement}} */ event) => (shouldRevoke = event.currentTarget.checked);
  const text = html`<div class="stack">
    ${explain(owns)}
    ${isOpen && html`<p>This tracker is open, so the machine can join again with a new key.</p>`}
    ${invitationId &&
    html`
      <${Notice} tone="warning" title="Its invitation is still usable">
        Anyone who has that link can join again. ${others.length > 0 && `Also joined with it: ${abridge(others)}.`}
      <//>
      <label class="option"><input type="checkbox" onChange=${choose} />Also revoke invitation ${invitationId}</label>
    `}
  </div>`;
  return confirmed({ title: `${action} ${name}?`, text, action, danger: true }, `${done} ${name}.`, async () => {
    // Revoking comes first, so that the machine cannot join again in between.
    if (invitationId && shouldRevoke) await request('DELETE', ['invitations', invitationId]);
    await change();
  });
}

/** @param {string} name */
async function readConsequences(name) {
  /** @type {[MemberDetails | null, import('./api.js').Tracker]} */
  const [details, tracker] = await Promise.all([find(['members', name]), request('GET', ['tracker'])]);
  const invitationId = details?.invitation?.state === 'usable' ? details.invitation.id : null;
  /** @type {{items: Member[]}} */
  const joined = invitationId ? await readList(['members'], { params: { invitation: invitationId } }) : { items: [] };
  const others = joined.items.map((member) => member.name).filter((other) => other !== details?.member.name);
  return { owns: details?.owns ?? [], invitationId, others, isOpen: tracker.open };
}
