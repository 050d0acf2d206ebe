// What an operator can change. Everything destructive asks first.

import { confirmAction } from '/kit/dialog.js';
import { attempt } from '/kit/toast.js';
import { request } from './api.js';

/** @import { Offer, Rollout } from './api.js' */

/** @param {string} name */
export function ban(name) {
  const text = `${name} loses access, and so does every other name with the same key. You can lift the ban later.`;
  return confirmed({ title: `Ban ${name}?`, text, action: 'Ban', danger: true }, `Banned ${name}.`, () =>
    request('PUT', ['bans', name]),
  );
}

/** @param {string} name */
export function liftBan(name) {
  const text = `${name}, and every other name with the same key, can sign in again.`;
  return confirmed({ title: `Lift the ban on ${name}?`, text, action: 'Lift ban' }, `Lifted the ban on ${name}.`, () =>
    request('DELETE', ['bans', name]),
  );
}

/** @param {string} name */
export function removeMember(name) {
  const text = 'This frees the name and deletes its offers, artifacts and messages from the tracker. The machine can join again unless it is banned.';
  return confirmed({ title: `Remove ${name}?`, text, action: 'Remove', danger: true }, `Removed ${name}.`, () =>
    request('DELETE', ['peers', name]),
  );
}

/** @param {Offer} offer */
export function removeOffer({ name, owner, content }) {
  const text = `This withdraws ${owner}'s offer. Machines keep the copies that they have.`;
  return confirmed({ title: `Remove ${name}?`, text, action: 'Remove', danger: true }, `Removed ${name}.`, () =>
    request('DELETE', ['offers'], { params: { content, name, owner } }),
  );
}

/**
 * @param {string} owner
 * @param {string} name
 */
export function removeArtifact(owner, name) {
  const text = 'This deletes all of its versions and tags from the tracker, and cannot be undone. Machines keep the files that they have.';
  return confirmed({ title: `Remove ${owner}/${name}?`, text, action: 'Remove', danger: true }, `Removed ${owner}/${name}.`, () =>
    request('DELETE', ['artifacts', owner, name]),
  );
}

/** @param {Rollout} rollout */
export function retryRollout({ owner, name, tag }) {
  return attempt(() => request('POST', ['rollouts', owner, name, tag, 'retry']), 'The failed machines are trying again.');
}

/**
 * @param {import('/kit/dialog.js').Question} question
 * @param {string} successText
 * @param {() => Promise<unknown>} action
 * @returns {Promise<boolean>} whether the user confirmed and the action succeeded
 */
async function confirmed(question, successText, action) {
  return (await confirmAction(question)) && attempt(action, successText);
}
