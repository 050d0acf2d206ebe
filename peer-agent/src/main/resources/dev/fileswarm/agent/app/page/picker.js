// A dialog for choosing a folder, or files and folders, on the agent's machine.

import { ActionButton } from '/kit/action.js';
import { Dialog } from '/kit/dialog.js';
import { joinPath, placeOf } from '/kit/folder.js';
import { size } from '/kit/format.js';
import { Icon } from '/kit/icon.js';
import { Name } from '/kit/name.js';
import { sortBy } from '/kit/order.js';
import { html, useLayoutEffect, useMemo, useRef, useState } from '/kit/preact.js';
import { Empty, Loading, Notice } from '/kit/status.js';
import { Table } from '/kit/table.js';
import { post } from '/page/agent/api.js';

/**
 * @typedef {{name: string, isFolder: boolean, size: number}} Entry
 * @typedef {{path: string, parent: ?string, entries: Entry[]}} Listing
 */

/**
 * @param {object} props
 * @param {string} props.title
 * @param {string} props.start the folder to open first
 * @param {string} props.action the label of the confirming button
 * @param {boolean} [props.withFiles] whether entries can be selected; without a selection, the open folder is chosen
 * @param {?{paths: string[], problem: string}} [props.failed] an earlier choice, which is selected again
 * @param {(paths: string[]) => Promise<unknown>} props.onChoose
 * @param {() => void} props.onClose
 * @param {import('/kit/preact.js').View} [props.children] further fields
 */
export function Picker({ title, start, action, withFiles = false, failed, onChoose, onClose, children }) {
  const [typed, setTyped] = useState(start);
  const [listing, setListing] = useState(/** @type {?Listing} */ (null));
  const [problem, setProblem] = useState('');
  const [selected, setSelected] = useState(/** @type {Set<string>} */ (new Set()));
  const [newName, setNewName] = useState(/** @type {?string} */ (null));
  const requests = useRef(0);

  /**
   * @param {string} path
   * @param {string[]} [names] the entries to select
   */
  async function open(path, names = []) {
    const request = ++requests.current;
    setTyped(path);
    try {
      const opened = await post('folder', path);
      if (request !== requests.current) return;
      setListing(opened);
      setSelected(new Set(names.filter((name) => opened.entries.some((/** @type {Entry} */ entry) => entry.name === name))));
      setProblem('');
    } catch (error) {
      if (request === requests.current) setProblem(/** @type {Error} */ (error).message);
    }
  }

  async function create() {
    const created = await post('folder/create', { parent: listing?.path, name: newName });
    setNewName(null);
    await open(created.path);
  }
  // Before the first paint, so that it cannot overwrite what the user has typed.
  useLayoutEffect(() => {
    const places = failed?.paths.map(placeOf) ?? [];
    open(places.length > 0 ? places[0].path || '/' : start, places.map(({ file }) => file));
  }, [start]);

  const rows = useMemo(() => {
    const entries = sortBy(listing?.entries ?? [], (entry) => entry.name);
    return [...entries.filter((entry) => entry.isFolder), ...entries.filter((entry) => withFiles && !entry.isFolder)];
  }, [listing, withFiles]);

  /** @param {Entry} entry */
  const enter = (entry) => entry.isFolder && listing && open(joinPath(listing.path, entry.name));
  const columns = [
    {
      key: 'name',
      label: 'Name',
      render: (/** @type {Entry} */ entry) =>
        html`<${Name} icon=${entry.isFolder ? 'folder' : 'file'} text=${entry.name} onClick=${entry.isFolder ? () => enter(entry) : undefined} />`,
    },
    { key: 'size', label: 'Size', width: '6rem', align: 'end', render: (/** @type {Entry} */ entry) => (entry.isFolder ? '' : size(entry.size)) },
  ];

  const choose = () => onChoose(listing && selected.size > 0 ? [...selected].map((name) => joinPath(listing.path, name)) : [typed]);
  const actions = html`
    <button type="button" onClick=${onClose}>Cancel</button>
    <${ActionButton} kind="primary" action=${choose}>${action} ${selected.size > 0 ? `${selected.size} selected` : 'this folder'}<//>
  `;
  return html`<${Dialog} title=${title} onClose=${onClose} problem=${failed?.problem} actions=${actions} wide>
    <div class="picker-path">
      <button type="button" aria-label="Parent folder" title="Parent folder" disabled=${!listing?.parent} onClick=${() => open(listing?.parent ?? '/')}>
        <${Icon} name="arrow-up" />
      </button>
      <input
        aria-label="Folder"
        spellcheck=${false}
        value=${typed}
        onInput=${(/** @type {any} */ event) => setTyped(event.target.value)}
        onKeyDown=${(/** @type {any} */ event) => event.key === 'Enter' && open(event.target.value)}
      />
      ${!withFiles && html`<button type="button" disabled=${!listing} onClick=${() => setNewName('')}><${Icon} name="plus" />New folder</button>`}
    </div>
    ${newName !== null &&
    html`<div class="picker-path">
      <input aria-label="Name of the new folder" placeholder="Name" value=${newName} onInput=${(/** @type {any} */ event) => setNewName(event.target.value)} />
      <${ActionButton} action=${create}>Create<//>
    </div>`}
    ${problem && html`<${Notice} tone="danger">${problem}<//>`}
    <div class="picker-entries">
      ${!listing && !problem && html`<${Loading} what="the folder" />`}
      ${listing &&
      html`<${Table}
        key=${listing.path}
        label="Folder contents"
        rows=${rows}
        rowKey=${nameOf}
        rowName=${nameOf}
        columns=${withFiles ? columns : columns.slice(0, 1)}
        selected=${selected}
        onSelect=${withFiles ? setSelected : undefined}
        onOpen=${enter}
        empty=${html`<${Empty} icon="folder" title=${withFiles ? 'This folder is empty' : 'No subfolders'}>Hidden entries are not listed.<//>`}
      />`}
    </div>
    ${children}
  <//>`;
}

/** @param {Entry} entry */
function nameOf(entry) {
  return entry.name;
}
