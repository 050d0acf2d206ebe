// One level of a pushed folder, and the path that leads to it.

import { number, printable, size } from './format.js';
import { Name } from './name.js';
import { html } from './preact.js';
import { navigate, useRoute } from './router.js';
import { Empty } from './status.js';
import { Table } from './table.js';

/** @import { View } from './preact.js' */

/** @typedef {{name: string, kind: 'folder' | 'file' | 'link', size: number, files: number}} Child */

/**
 * @param {string} folder
 * @param {string} name
 */
export function joinPath(folder, name) {
  return folder === '' || folder.endsWith('/') ? folder + name : `${folder}/${name}`;
}

/**
 * @param {string} path
 * @returns {{path: string, file: string}} its folder and its name, as the parameters of a route that shows it
 */
export function placeOf(path) {
  const slash = path.lastIndexOf('/');
  return { path: path.slice(0, Math.max(0, slash)), file: path.slice(slash + 1) };
}

/** @param {{top: string, folder: string, linkTo: (path: string) => string}} props */
export function FolderPath({ top, folder, linkTo }) {
  const names = folder ? folder.split('/') : [];
  return html`<nav class="tree-path" aria-label="Folder">
    ${[top, ...names].map(printable).map((name, depth) =>
      depth === names.length
        ? html`<bdi aria-current="location">${name}</bdi>`
        : html`<a href=${linkTo(names.slice(0, depth).join('/'))}><bdi>${name}</bdi></a><span aria-hidden="true">/</span>`,
    )}
  </nav>`;
}

/**
 * Marks the entry that the route names as its `file`. Further properties go to the table.
 *
 * @param {{rows: Child[], folder: string, linkTo: (path: string) => string, linkToFile?: (path: string) => string, actions: (child: Child) => View, actionsWidth?: string}} props
 */
export function FolderTable({ folder, linkTo, linkToFile, actions, actionsWidth = '3rem', ...table }) {
  const current = useRoute().params.get('file');
  const links = { folder: linkTo, file: linkToFile, link: undefined };
  const linkToChild = (/** @type {Child} */ { kind, name }) => links[kind]?.(joinPath(folder, name));

  /** @param {Child} child */
  function open(child) {
    const url = linkToChild(child);
    if (url) navigate(url);
  }

  return html`<${Table}
    ...${table}
    label="Files of this version"
    rowKey=${nameOf}
    columns=${[...columnsFor(linkToChild), { key: 'actions', label: 'Actions', width: actionsWidth, actions: true, render: actions }]}
    defaultSort=${{ key: 'name' }}
    current=${current}
    onOpen=${open}
    empty=${html`<${Empty} icon="folder" title="Nothing in this folder">${folder && html`<a href=${linkTo('')}>Go to the top folder</a>.`}<//>`}
  />`;
}

/**
 * @param {(child: Child) => string | undefined} linkTo
 * @returns {import('./table.js').Column<Child>[]}
 */
function columnsFor(linkTo) {
  return [
    {
      key: 'name',
      label: 'Name',
      sort: ({ kind, name }) => `${kind === 'folder' ? 'a' : 'b'} ${name}`,
      render: (child) => html`<${Name} icon=${child.kind} text=${child.name} to=${linkTo(child)} />`,
    },
    {
      key: 'files',
      label: 'Files',
      width: '6rem',
      align: 'end',
      from: 640,
      sort: (child) => child.files,
      render: (child) => (child.kind === 'folder' ? number(child.files) : ''),
    },
    { key: 'size', label: 'Size', width: '7rem', align: 'end', sort: (child) => child.size, render: (child) => size(child.size) },
  ];
}

/** @param {Child} child */
function nameOf(child) {
  return child.name;
}
