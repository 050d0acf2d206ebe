// The question before this machine stops sharing files or folders.

import { confirmAction } from '/kit/dialog.js';
import { abridge, count, moment } from '/kit/format.js';
import { naturalOrder } from '/kit/order.js';
import { html, useState } from '/kit/preact.js';
import { toast } from '/kit/toast.js';
import { post } from '/page/agent/api.js';

/** @import { Served, Watch } from '/page/agent/types.js' */
/** @import { Link } from '/page/links/create.js' */

/**
 * @typedef {Pick<Served, 'origin' | 'isTree' | 'name' | 'path'>} Withdrawn
 * @typedef {(candidates: Withdrawn[], meant?: string[]) => Promise<void>} StopSharing
 */

const MAX_NAMED = 5;

/**
 * Asks for confirmation, and which of the snapshots to delete.
 *
 * @param {Withdrawn[]} candidates
 * @param {string[]} meant the versions that the user's button names, whose snapshots are selected at first, except for only copies
 * @param {Served[]} all
 * @param {Watch[]} watches
 * @returns {Promise<Withdrawn[]>} empty if the user cancels
 */
export async function chooseWithdrawn(candidates, meant, all, watches) {
  const inPlace = candidates.filter((item) => item.origin !== 'snapshot');
  const snapshots = candidates.filter((item) => item.origin === 'snapshot').sort((a, b) => naturalOrder(b.name, a.name));
  /** @type {string[]} */
  const lastCopies = snapshots.length > 0 ? await post('withdrawals/last-copies', { paths: snapshots.map((item) => item.name) }) : [];
  let deleted = snapshots.filter((item) => meant.includes(item.name) && !lastCopies.includes(item.name));

  const firstLinks = await linksEndingWith([...inPlace, ...deleted]);

  function Question() {
    const [chosen, setChosen] = useState(deleted);
    const [links, setLinks] = useState(firstLinks);
    /** @param {Withdrawn[]} items */
    function choose(items) {
      deleted = items;
      setChosen(items);
      linksEndingWith([...inPlace, ...items]).then((ending) => deleted === items && setLinks(ending));
    }
    /** @param {Withdrawn} item */
    const toggle = (item) => choose(chosen.includes(item) ? chosen.filter((other) => other !== item) : [...chosen, item]);
    return html`<div class="stack">
      <p>${consequences([...inPlace, ...chosen], all, watches)}</p>
      ${links.length > 0 && html`<${EndingLinks} links=${links} />`}
      ${snapshots.length > 0 && html`<p>The selected copies are deleted. The others are still served.</p>`}
      ${snapshots.length > MAX_NAMED && html`<button type="button" class="small" onClick=${() => choose(snapshots)}>Select all</button>`}
      ${snapshots.map((item) => html`<label class="option"><input type="checkbox" checked=${chosen.includes(item)} onChange=${() => toggle(item)} /><bdi>${item.name}</bdi>${lastCopies.includes(item.name) && ' (the only copy)'}</label>`)}
    </div>`;
  }
  const title = `Stop sharing ${abridge(namesOf(candidates), 1)}?`;
  const isConfirmed = await confirmAction({ title, text: html`<${Question} />`, action: 'Stop sharing', danger: true });
  if (!isConfirmed) return [];
  if (inPlace.length + deleted.length === 0) toast('Nothing was selected, so everything is still shared.');
  return [...inPlace, ...deleted];
}

/**
 * @param {Withdrawn[]} items
 * @returns {string[]} each folder and file once, however many versions of it there are
 */
function namesOf(items) {
  return [...new Set(items.map(({ isTree, name }) => (isTree ? name.replace(/:v\d+$/, '') : name)))];
}

/**
 * The words by which the agent knows these items: a snapshot's name, and otherwise the path.
 *
 * @param {Withdrawn[]} items
 */
export function wordsFor(items) {
  return [...new Set(items.map((item) => (item.origin === 'snapshot' ? item.name : item.path)))];
}

/**
 * @param {Withdrawn[]} items
 * @returns {Promise<Link[]>}
 */
async function linksEndingWith(items) {
  return items.length > 0 ? post('withdrawals/links', { paths: wordsFor(items) }) : [];
}

/** @param {{links: Link[]}} props */
function EndingLinks({ links }) {
  return html`
    <p>${count(links.length, 'link')} for guests will stop working:</p>
    <ul>
      ${links.map((link) => html`<li key=${link.name}><bdi>${link.subject}</bdi> (${link.name}, expires ${moment(link.expires)})</li>`)}
    </ul>
  `;
}

/**
 * @param {Withdrawn[]} withdrawn
 * @param {Served[]} all
 * @param {Watch[]} watches
 */
function consequences(withdrawn, all, watches) {
  if (withdrawn.length === 0) return 'Nothing is selected.';
  // The agent withdraws by path, which covers everything below a folder, and a snapshot by its name.
  const folders = withdrawn.filter((item) => item.isTree && item.origin !== 'snapshot').map((item) => `${item.path}/`);
  const isCovered = (/** @type {{path: string}} */ { path }) => folders.some((folder) => `${path}/`.startsWith(folder));
  // The row and the list are loaded separately, so they may name different versions of one folder.
  const withoutVersion = (/** @type {Withdrawn} */ { name, path }) => `${name.replace(/:v\d+$/, '')} ${path}`;
  const named = new Set(withdrawn.map(withoutVersion));
  const snapshots = withdrawn.filter((item) => item.origin === 'snapshot').map((item) => item.name);
  const below = all.filter((item) => !named.has(withoutVersion(item)) && item.origin !== 'snapshot' && isCovered(item));
  const ended = watches.filter((watch) => isCovered(watch) || snapshots.includes(`${watch.artifact}:v${watch.version}`));
  const sentences = [
    `Machines will no longer get ${abridge(withdrawn.map((item) => item.name), MAX_NAMED)} from this machine.`,
    below.length > 0 && `This includes ${abridge(namesOf(below), MAX_NAMED)} in the same folder.`,
    ended.length > 0 && `${ended.map((watch) => watch.artifact).join(', ')} will no longer be kept current.`,
    ended.some((watch) => watch.sync === 'writer' && watch.state !== 'current') && 'Some of your changes may not have reached the others yet.',
    'Your own files stay on disk.',
  ];
  return sentences.filter(Boolean).join(' ');
}
