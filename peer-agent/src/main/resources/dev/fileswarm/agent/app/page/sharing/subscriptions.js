// This machine's subscriptions. Hooks are set on the machine only, so a subscription that has one is read-only here.

import { ActionButton } from '/kit/action.js';
import { Dialog, confirmAction } from '/kit/dialog.js';
import { joinPath } from '/kit/folder.js';
import { percent } from '/kit/format.js';
import { Icon } from '/kit/icon.js';
import { Name } from '/kit/name.js';
import { usePoll } from '/kit/poll.js';
import { html, useState } from '/kit/preact.js';
import { href, navigate } from '/kit/router.js';
import { Card } from '/kit/shell.js';
import { Badge, Empty, Notice } from '/kit/status.js';
import { Table } from '/kit/table.js';
import { Refusal, get, post, sentence } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { Pending } from '/page/widgets.js';

/**
 * @typedef {object} Followed
 * @property {string} reference
 * @property {string} folder
 * @property {string} artifact
 * @property {boolean} hasHook
 * @property {boolean} isConfigured
 * @property {boolean} isPinned
 * @property {?number} liveVersion
 * @property {?number} wantedVersion
 * @property {{state: keyof typeof STATES, bytesDone: number, bytesTotal: number, reason: ?string}} progress
 * @property {?{status: 'starting' | 'healthy' | 'unhealthy', reason: ?string}} health
 */

const INTERVAL_MILLIS = 1_000;

const STATES = {
  waiting: { word: 'Waiting', tone: 'warning' },
  downloading: { word: 'Downloading', tone: 'info' },
  staged: { word: 'Staged', tone: 'accent' },
  live: { word: 'Live', tone: 'success' },
  archived: { word: 'Archived', tone: 'success' },
  failed: { word: 'Failed', tone: 'danger' },
  starting: { word: 'Starting', tone: 'accent' },
  unhealthy: { word: 'Unhealthy', tone: 'danger' },
};

/** @type {import('/kit/table.js').Column<Followed>[]} */
const COLUMNS = [
  { key: 'artifact', label: 'Artifact', sort: (row) => row.artifact, render: (row) => html`<${Name} icon="package" text=${row.artifact} />` },
  { key: 'state', label: 'State', width: '10.5rem', sort: shownState, render: stateBadge },
  {
    key: 'version',
    label: 'Version',
    width: '7rem',
    render: (row) => [...new Set([row.liveVersion, row.wantedVersion])].flatMap((number) => (number ? `v${number}` : [])).join(' → '),
  },
  { key: 'folder', label: 'Folder', from: 760, render: ({ folder }) => html`<bdi class="muted" title=${folder}>${folder}</bdi>` },
  { key: 'actions', label: 'Actions', width: '6.5rem', actions: true, render: (row) => html`<${RowActions} row=${row} />` },
];

export function Subscriptions() {
  /** @type {{data?: ?Followed[], error?: ?Error}} */
  const { data, error } = usePoll((signal) => get('subscriptions', signal), INTERVAL_MILLIS, []);
  const [isAdding, setAdding] = useState(false);
  if (!data) return html`<${Pending} what="the subscriptions" error=${error} />`;
  const add = html`<button type="button" onClick=${() => setAdding(true)}><${Icon} name="plus" />Subscribe</button>`;
  return html`
    <${Card} title="Subscriptions" actions=${add} flush>
      <${Table}
        label="Subscriptions"
        rows=${data}
        rowKey=${(/** @type {Followed} */ row) => `${row.artifact} ${row.folder}`}
        columns=${COLUMNS}
        defaultSort=${{ key: 'artifact' }}
        empty=${html`<${Empty} icon="refresh" title="No subscriptions">Subscribe to an artifact to keep a folder at its latest version.<//>`}
      />
    <//>
    ${data.map((row) => {
      const reason = row.progress.reason ?? row.health?.reason;
      return reason && html`<${Notice} tone=${STATES[shownState(row)].tone} title=${row.artifact}><span class="wrap">${sentence(reason)}</span><//>`;
    })}
    ${isAdding && html`<${SubscribeDialog} onClose=${() => setAdding(false)} />`}
  `;
}

/** @param {Followed} row */
function shownState({ progress: { state }, health }) {
  return state === 'live' && health && health.status !== 'healthy' ? health.status : state;
}

/** @param {Followed} row */
function stateBadge(row) {
  const { isPinned, progress: { bytesDone, bytesTotal } } = row;
  const state = shownState(row);
  const done = state === 'downloading' && bytesTotal > 0 ? ` ${percent(bytesDone / bytesTotal)}` : '';
  return html`<${Badge} tone=${STATES[state].tone}>${STATES[state].word}${done}${isPinned && !done ? ', pinned' : ''}<//>`;
}

/** @param {{row: Followed}} props */
function RowActions({ row: { reference, folder, hasHook, isConfigured, progress } }) {
  if (hasHook) return html`<span title="Change it with fileswarm subscribe"><${Badge} tone="neutral" icon="lock">Hook<//></span>`;
  if (isConfigured) return html`<span title="Change it in config.toml"><${Badge} tone="neutral" icon="lock">Config<//></span>`;

  async function unsubscribe() {
    const question = { title: `Unsubscribe from ${reference}?`, text: `The files in ${folder} stay.`, action: 'Unsubscribe', danger: true };
    if (await confirmAction(question)) await post('unsubscriptions', folder);
  }
  return html`
    ${progress.state === 'failed' &&
    html`<${ActionButton} kind="quiet small" icon="refresh" label=${`Retry ${reference}`} action=${() => post('subscriptions', { reference, folder })} />`}
    <${ActionButton} kind="quiet small" icon="trash" label=${`Unsubscribe from ${reference}`} action=${unsubscribe} />
  `;
}

/**
 * A machine may subscribe before the first push, but a missing artifact is more often a typo.
 *
 * @param {string} artifact
 * @returns {Promise<boolean>} whether to go on
 */
async function confirmIfMissing(artifact) {
  const failure = await post('artifact', artifact).then(() => null, (error) => error);
  if (!(failure instanceof Refusal) || failure.code !== 'artifact-not-found') return true;
  return confirmAction({ title: `Wait for ${artifact}?`, text: failure.message, action: 'Subscribe anyway' });
}

/** @param {{reference?: string, onClose: () => void}} props */
export function SubscribeDialog({ reference: initial = '', onClose }) {
  const { downloadFolder } = useAgent();
  const [reference, setReference] = useState(initial);
  const [typedFolder, setTypedFolder] = useState(/** @type {?string} */ (null));
  const [owner, name] = reference.trim().split(/[/:]/);
  const folder = typedFolder ?? joinPath(downloadFolder, name && name !== '*' ? `${owner}-${name}` : owner);

  async function subscribe() {
    if (name && name !== '*' && !(await confirmIfMissing(`${owner}/${name}`))) return;
    await post('subscriptions', { reference: reference.trim(), folder });
    onClose();
    navigate(href(['sharing', 'subscriptions']));
  }
  const actions = html`<button type="button" onClick=${onClose}>Cancel</button><button class="primary">Subscribe</button>`;
  return html`<${Dialog} title="Subscribe" onClose=${onClose} onSubmit=${subscribe} actions=${actions}>
    <label class="field">
      Artifact, as owner/name, owner/name:tag, or owner/name:v7 to pin a version
      <input name="reference" required value=${reference} onInput=${(/** @type {any} */ event) => setReference(event.target.value)} />
    </label>
    <label class="field">
      Folder
      <input name="folder" required value=${folder} onInput=${(/** @type {any} */ event) => setTypedFolder(event.target.value)} />
    </label>
    <p class="muted">The link <code>current</code> in this folder always points to that version.</p>
  <//>`;
}
