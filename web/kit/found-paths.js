// The files that a search has found inside pushed folders.

import { joinPath, placeOf } from './folder.js';
import { count, number, printable, size } from './format.js';
import { Name } from './name.js';
import { html } from './preact.js';
import { navigate } from './router.js';
import { Card } from './shell.js';
import { Empty, Notice } from './status.js';
import { Table } from './table.js';

/** @import { View } from './preact.js' */

/**
 * @typedef {{owner: string, name: string, version: number, path: string, size: number, online: boolean}} FoundPath
 * @typedef {{items: FoundPath[], next: ?string, unsearched: number}} Found
 */

/**
 * The rows keep the tracker's order, which has the best matches first.
 *
 * @param {{found: Found, linkTo: (file: FoundPath) => string, actions: (file: FoundPath) => View}} props
 */
export function FoundPaths({ found: { items, next, unsearched }, linkTo, actions }) {
  /** @type {import('./table.js').Column<FoundPath>[]} */
  const columns = [
    { key: 'name', label: 'Name', sort: nameOf, render: (file) => html`<${Name} icon="file" text=${nameOf(file)} to=${linkTo(file)} />` },
    { key: 'size', label: 'Size', width: '6rem', align: 'end', sort: (file) => file.size, render: (file) => size(file.size) },
    {
      key: 'folder',
      label: 'Folder',
      sort: folderOf,
      render: (file) => html`<bdi dir="ltr">${printable(folderOf(file))}</bdi>${!file.online && html` <span class="muted">(owner offline)</span>`}`,
    },
    { key: 'actions', label: 'Actions', width: '5rem', actions: true, render: actions },
  ];
  const total = next ? `The first ${number(items.length)}. Add a word to see others.` : count(items.length, 'match', 'matches');
  return html`
    ${unsearched > 0 &&
    html`<${Notice} title=${`${count(unsearched, 'folder')} could not be searched`}>
      A folder is missing just after its push, if it is too large, or if its publisher is older than 0.7.0.
    <//>`}
    <${Card} title="In folders" actions=${html`<span class="muted" role="status">${total}</span>`} flush>
      <${Table}
        label="Files in folders"
        rows=${items}
        rowKey=${referenceOf}
        columns=${columns}
        onOpen=${(/** @type {FoundPath} */ file) => navigate(linkTo(file))}
        empty=${html`<${Empty} title="No file in a folder matches">Search matches the beginnings of words in a file's name and its folders.<//>`}
      />
    <//>
  `;
}

/**
 * @param {FoundPath} file
 * @returns {string} such as "anna/docs/protocols/blot.md"
 */
export function referenceOf({ owner, name, path }) {
  return joinPath(`${owner}/${name}`, path);
}

/** @param {FoundPath} file */
function nameOf(file) {
  return placeOf(file.path).file;
}

/** @param {FoundPath} file */
function folderOf(file) {
  return placeOf(referenceOf(file)).path;
}
