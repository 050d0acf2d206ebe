// Checks the names of machines and groups that an operator has typed, before anything is changed.

import { abridge } from '/kit/format.js';
import { readList } from './api.js';

/** @import { Member } from './api.js' */

const LABEL = /^[a-z0-9][a-z0-9._-]{0,31}$/;

/**
 * @param {string} text
 * @param {'group' | 'site'} kind
 * @returns {string} the name as the tracker stores it
 * @throws {Error} if the name is not valid
 */
export function parseLabel(text, kind) {
  const label = text.trim().replace(/^@/, '').toLowerCase();
  if (LABEL.test(label)) return label;
  throw new Error(`"${text}" is not a valid ${kind} name. Use up to 32 letters, digits, ".", "_" and "-", starting with a letter or digit.`);
}

/** @returns {Promise<Member[]>} */
export async function readMembers() {
  return (await readList(['members'])).items;
}

/**
 * @param {Member[]} members
 * @param {string[]} names
 * @returns {Member[]} each named machine once
 * @throws {Error} if a name is unknown
 */
export function requireMachines(members, names) {
  const byName = new Map(members.map((member) => [member.name.toLowerCase(), member]));
  const unknown = names.filter((name) => !byName.has(name.toLowerCase()));
  if (unknown.length > 0) throw new Error(`No machine is named ${abridge(unknown)}. Nothing has changed.`);
  return [...new Set(names.flatMap((name) => byName.get(name.toLowerCase()) ?? []))];
}

/**
 * Sends a request for each name. A failure says which names were changed before it.
 *
 * @param {string[]} names
 * @param {(name: string) => Promise<unknown>} change
 */
export async function changeEach(names, change) {
  for (const [done, name] of names.entries()) {
    await change(name).catch((error) => {
      throw new Error(`${error.message} ${done > 0 ? `The change was made only for ${abridge(names.slice(0, done))}.` : ''}`.trim());
    });
  }
}

/**
 * @param {Member} member
 * @param {string} owner
 * @param {string} name
 */
export function subscribes({ subscriptions }, owner, name) {
  return subscriptions.some((tag) => [`${owner}/${name}`.toLowerCase(), `${owner.toLowerCase()}/*`].includes(tag.split(':')[0].toLowerCase()));
}
