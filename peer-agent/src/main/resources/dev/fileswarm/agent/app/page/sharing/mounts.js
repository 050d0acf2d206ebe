// This machine's mounts: folders that show a version without a download.

import { ActionButton } from '/kit/action.js';
import { Dialog, confirmAction } from '/kit/dialog.js';
import { joinPath } from '/kit/folder.js';
import { size } from '/kit/format.js';
import { Icon } from '/kit/icon.js';
import { Name } from '/kit/name.js';
import { usePoll } from '/kit/poll.js';
import { html, useState } from '/kit/preact.js';
import { href, navigate } from '/kit/router.js';
import { Card } from '/kit/shell.js';
import { Badge, Empty, Notice } from '/kit/status.js';
import { Table } from '/kit/table.js';
import { get, post, sentence } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { Pending } from '/page/widgets.js';

/**
 * @typedef {object} Mount
 * @property {string} path
 * @property {string} artifact
 * @property {number} version
 * @property {string} root
 * @property {?string} follows
 * @property {boolean} mounted
 * @property {?number} sizeBytes
 * @property {?string} problem
 */

const INTERVAL_MILLIS = 1_000;

/** @type {import('/kit/table.js').Column<Mount>[]} */
const COLUMNS = [
  { key: 'folder', label: 'Folder', sort: (row) => row.path, render: (row) => html`<${Name} icon="folder" text=${row.path} />` },
  { key: 'subject', label: 'Shows', from: 560, sort: subjectOf, render: (row) => html`<bdi title=${subjectOf(row)}>${subjectOf(row)}</bdi>` },
  { key: 'state', label: 'State', width: '8.5rem', render: stateBadge },
  { key: 'size', label: 'Size', width: '7rem', from: 760, render: (row) => (typeof row.sizeBytes === 'number' ? size(row.sizeBytes) : '') },
  { key: 'actions', label: 'Actions', width: '4rem', actions: true, render: (row) => html`<${UnmountButton} path=${row.path} />` },
];

export function Mounts() {
  /** @type {{data?: ?Mount[], error?: ?Error}} */
  const { data, error } = usePoll((signal) => get('mounts', signal), INTERVAL_MILLIS, []);
  const [isAdding, setAdding] = useState(false);
  if (!data) return html`<${Pending} what="the mounts" error=${error} />`;
  const add = html`<button type="button" onClick=${() => setAdding(true)}><${Icon} name="plus" />Mount</button>`;
  return html`
    <${Card} title="Mounts" actions=${add} flush>
      <${Table}
        label="Mounts"
        rows=${data}
        rowKey=${(/** @type {Mount} */ row) => row.path}
        columns=${COLUMNS}
        defaultSort=${{ key: 'folder' }}
        empty=${html`<${Empty} icon="folder" title="No mounts">Mount an artifact to open its files without downloading it.<//>`}
      />
    <//>
    ${data.map((row) => row.problem && html`<${Notice} tone="danger" title=${row.path}><span class="wrap">${sentence(row.problem)}</span><//>`)}
    ${isAdding && html`<${MountDialog} onClose=${() => setAdding(false)} />`}
  `;
}

/** @param {Mount} row */
function subjectOf({ artifact, version, root }) {
  return [`${artifact}:v${version}`, root].filter(Boolean).join('/');
}

/** @param {Mount} row */
function stateBadge({ mounted, problem, follows }) {
  if (!mounted) return html`<${Badge} tone="danger">Not mounted<//>`;
  if (problem) return html`<${Badge} tone="warning">Problem<//>`;
  return html`<${Badge} tone="success">${follows ? 'Following' : 'Mounted'}<//>`;
}

/** @param {{path: string}} props */
function UnmountButton({ path }) {
  async function unmount() {
    const question = { title: `Unmount ${path}?`, text: 'Programs that are reading its files will get errors.', action: 'Unmount', danger: true };
    if (await confirmAction(question)) await post('unmounts', path);
  }
  return html`<${ActionButton} kind="quiet small" icon="close" label=${`Unmount ${path}`} action=${unmount} />`;
}

/** @param {{reference?: string, onClose: () => void}} props */
export function MountDialog({ reference: initial = '', onClose }) {
  const { downloadFolder } = useAgent();
  const [reference, setReference] = useState(initial);
  const [typedFolder, setTypedFolder] = useState(/** @type {?string} */ (null));
  const [owner, name] = reference.trim().split(/[/:]/);
  const folder = typedFolder ?? joinPath(downloadFolder, name ? `${owner}-${name}` : owner);

  async function mount() {
    await post('mounts', { reference: reference.trim(), folder });
    onClose();
    navigate(href(['sharing', 'mounts']));
  }
  const actions = html`<button type="button" onClick=${onClose}>Cancel</button><button class="primary">Mount</button>`;
  return html`<${Dialog} title="Mount" onClose=${onClose} onSubmit=${mount} actions=${actions}>
    <label class="field">
      Artifact, as owner/name, owner/name:v7, or owner/name/path for a subfolder
      <input name="reference" required value=${reference} onInput=${(/** @type {any} */ event) => setReference(event.target.value)} />
    </label>
    <label class="field">
      New or empty folder
      <input name="folder" required value=${folder} onInput=${(/** @type {any} */ event) => setTypedFolder(event.target.value)} />
    </label>
    <p class="muted">The folder is read-only. It shows every file at once, and fetches each one when a program reads it.</p>
  <//>`;
}
