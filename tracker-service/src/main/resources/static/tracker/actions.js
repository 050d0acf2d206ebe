// What an operator can change. Everything destructive asks first.

import { confirmAction } from '/kit/dialog.js';
import { abridge } from '/kit/format.js';
import { attempt } from '/kit/toast.js';
import { request } from './api.js';
import { readMembers, subscribes } from './names.js';

/** @import { Invitation, Offer, Rollout } from './api.js' */

/** @param {string} name */
export function liftBan(name) {
  const text = `${name}, and every other name with the same key, can sign in again.`;
  return confirmed({ title: `Lift the ban on ${name}?`, text, action: 'Lift ban' }, `Lifted the ban on ${name}.`, () =>
    request('DELETE', ['bans', name]),
  );
}

/** @param {Invitation} invitation */
export function revokeInvitation({ id }) {
  const text = 'No further machine can join with its link. Machines that have joined stay.';
  return confirmed({ title: `Revoke invitation ${id}?`, text, action: 'Revoke', danger: true }, `Revoked invitation ${id}.`, () =>
    request('DELETE', ['invitations', id]),
  );
}

/** @param {Offer} offer */
export function removeOffer({ name, owner, content, agentless }) {
  const returns = agentless ? '' : ` The agent of ${owner} lists it again when it next connects. To end the offer, ask ${owner} to stop sharing the file, or ban that machine.`;
  const text = `This takes ${owner}'s offer off the list. Machines keep the copies that they have.${returns}`;
  const done = agentless ? `Removed ${name}.` : `Removed ${name} until the agent of ${owner} next connects.`;
  return confirmed({ title: `Remove ${name}?`, text, action: 'Remove', danger: true }, done, () =>
    request('DELETE', ['offers'], { params: { content, name, owner } }),
  );
}

/**
 * @param {string} owner
 * @param {string} name
 */
export async function removeArtifact(owner, name) {
  const subscribers = (await readMembers()).filter((member) => subscribes(member, owner, name)).map((member) => member.name);
  const affected = subscribers.length > 0 ? ` Its subscribers get no further versions: ${abridge(subscribers)}.` : '';
  const text = `This deletes all of its versions and tags from the tracker, and cannot be undone. Machines keep the files that they have.${affected}`;
  return confirmed({ title: `Remove ${owner}/${name}?`, text, action: 'Remove', danger: true }, `Removed ${owner}/${name}.`, () =>
    request('DELETE', ['artifacts', owner, name]),
  );
}

/** @param {Rollout} rollout */
export function retryRollout({ owner, name, tag }) {
  return attempt(() => request('POST', ['rollouts', owner, name, tag, 'retry']), 'The rollout is trying again.');
}

/** @param {Rollout} rollout */
export function promoteRollout({ owner, name, tag, version }) {
  const text = `The remaining subscribers of ${owner}/${name}:${tag} then switch to it.`;
  return confirmed({ title: `Promote version ${version}?`, text, action: 'Promote' }, `Promoted version ${version}.`, async () => {
    const path = ['rollouts', owner, name, tag];
    const current = await request('GET', path);
    if (current.version !== version) throw new Error(`The tag has moved to version ${current.version}. Check its canaries first.`);
    await request('POST', [...path, 'promote']);
  });
}

/**
 * @param {import('/kit/dialog.js').Question} question
 * @param {string} successText
 * @param {() => Promise<unknown>} action
 * @returns {Promise<boolean>} whether the user confirmed and the action succeeded
 */
export async function confirmed(question, successText, action) {
  return (await confirmAction(question)) && attempt(action, successText);
}
