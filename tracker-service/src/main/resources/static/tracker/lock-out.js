// Banning and removing a machine. Neither keeps it out while its invitation is usable, so the tracker replaces that.

import { abridge, count } from '/kit/format.js';
import { html } from '/kit/preact.js';
import { Notice } from '/kit/status.js';
import { toast } from '/kit/toast.js';
import { confirmed } from './actions.js';
import { find, readList, request } from './api.js';
import { showInvitations } from './invite.js';

/** @import { Member, MemberDetails } from './api.js' */

/** @typedef {Awaited<ReturnType<typeof readConsequences>>} Consequences */

/** @param {string} name */
export function ban(name) {
  /** @param {Consequences} consequences */
  const explain = ({ isOpen }) => html`
    <p>${name} loses access, and so does every other name with the same key. You can lift the ban later.</p>
    ${isOpen && html`<p>This tracker is open, so the machine can join again with a new key.</p>`}
  `;
  return lockOut(name, { action: 'Ban', explain }, (send) => send('PUT', 'bans').then(() => `Banned ${name}.`));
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
  let shouldBan = false;
  const choose = (/** @type {{currentTarget: HTMLInputElement}} */ event) => (shouldBan = event.currentTarget.checked);
  /** @param {Consequences} consequences */
  const explain = ({ owns, canReturn }) => html`
    <p>This frees the name, and deletes its subscriptions, offers and messages from the tracker.</p>
    ${owns.length > 0 && html`<${Notice} tone="danger" title="This also deletes ${count(owns.length, 'artifact')}">${abridge(owns)}<//>`}
    ${canReturn &&
    html`
      <${Notice} tone="warning" title="This tracker is open">The machine's agent joins again as soon as it runs, unless you ban it.<//>
      <label class="option"><input type="checkbox" name="ban" onChange=${choose} />Also ban its name and key</label>
    `}
  `;
  return lockOut(name, { action: 'Remove', explain }, async (send, { canReturn }) => {
    // The tracker knows the key only until the removal.
    if (shouldBan) await send('PUT', 'bans');
    await send('DELETE', 'peers');
    if (shouldBan) return `Removed and banned ${name}.`;
    return canReturn ? `Removed ${name}. Its agent joins again if it runs.` : `Removed ${name}.`;
  });
}

/**
 * @param {string} name
 * @param {{action: string, explain: (consequences: Consequences) => import('/kit/preact.js').View}} wording
 * @param {(send: (method: 'PUT' | 'DELETE', route: string) => Promise<void>, consequences: Consequences) => Promise<string>} change says what it has done
 * @returns {Promise<boolean>} whether the user confirmed and the change succeeded
 */
async function lockOut(name, { action, explain }, change) {
  const consequences = await readConsequences(name).catch((error) => toast(error.message, 'danger'));
  if (!consequences) return false;
  const { mayHoldLink, others } = consequences;
  let keepInvitation = false;
  const choose = (/** @type {{currentTarget: HTMLInputElement}} */ event) => (keepInvitation = event.currentTarget.checked);
  const text = html`<div class="stack">
    ${explain(consequences)}
    ${mayHoldLink &&
    html`
      <${Notice} title="Its join link stops working">
        If that link is still usable, you get a new one. Other machines stay. ${others.length > 0 && `Also joined with it: ${abridge(others)}.`}
      <//>
      <label class="option"><input type="checkbox" onChange=${choose} />Keep the link, with which it can join again</label>
    `}
  </div>`;
  /** @type {Parameters<typeof change>[0]} */
  const send = async (method, route) => showInvitations((await request(method, [route, name], { params: { keepInvitation: String(keepInvitation) } }))?.replacements ?? []);
  return confirmed({ title: `${action} ${name}?`, text, action, danger: true }, '', async () => toast(await change(send, consequences)));
}

/** @param {string} name */
async function readConsequences(name) {
  /** @type {[MemberDetails | null, import('./api.js').Tracker]} */
  const [details, tracker] = await Promise.all([find(['members', name]), request('GET', ['tracker'])]);
  const invitationId = details?.invitation?.id;
  /** @type {{items: Member[]}} */
  const joined = invitationId ? await readList(['members'], { params: { invitation: invitationId } }) : { items: [] };
  const others = joined.items.map((member) => member.name).filter((other) => other !== details?.member.name);
  const mayHoldLink = details?.invitation ? ['usable', 'revoked'].includes(details.invitation.state) : !tracker.open;
  return { owns: details?.owns ?? [], mayHoldLink, others, isOpen: tracker.open, canReturn: tracker.open && !details?.member.banned };
}
