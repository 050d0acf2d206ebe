// The audit log: who did what, when, and from where.

import { Dialog } from '/kit/dialog.js';
import { moment } from '/kit/format.js';
import { html, useState } from '/kit/preact.js';
import { setParams, useRoute } from '/kit/router.js';
import { SearchField } from '/kit/search.js';
import { Card, Facts, ViewHeader } from '/kit/shell.js';
import { Empty } from '/kit/status.js';
import { Filter } from './forms.js';
import { ListTable, useList } from './list.js';

/** @import { AuditEntry } from './api.js' */

const BATCH_SIZE = 1_000;
const MEMBER_ACTIONS = ['join', 'leave', 'invite', 'revoke', 'group-add', 'group-remove', 'ban', 'unban', 'remove', 'replace-key'];
const ARTIFACT_ACTIONS = ['push', 'tag', 'untag', 'rollback', 'promote', 'retry', 'delete', 'writers', 'readers'];

/** @type {import('/kit/table.js').Column<AuditEntry>[]} */
const COLUMNS = [
  { key: 'event', label: 'Event', width: '2fr', render: ({ action, subject }) => html`<b>${action}</b> <bdi>${subject}</bdi>` },
  { key: 'detail', label: 'Detail', width: '2fr', from: 760, render: ({ detail }) => html`<bdi class="muted">${detail}</bdi>` },
  { key: 'actor', label: 'By', render: ({ actor }) => actor },
  { key: 'address', label: 'From', from: 960, render: ({ address }) => html`<span class="mono">${address}</span>` },
  { key: 'time', label: 'Time', width: '12rem', align: 'end', render: ({ time }) => moment(time) },
];

export function AuditView() {
  const { params } = useRoute();
  const name = params.get('name') ?? '';
  return html`
    <${ViewHeader} title="Audit log" subtitle="Changes to machines and artifacts, newest first." />
    <div class="toolbar">
      <${SearchField} label="Whole name of a machine" value=${name} onSearch=${(/** @type {string} */ text) => setParams({ name: text })} />
      <${Filter} param="action" label="Action" values=${[...MEMBER_ACTIONS, ...ARTIFACT_ACTIONS, 'restore']} />
    </div>
    <${Card} flush><${AuditTable} name=${name} action=${params.get('action')} /><//>
  `;
}

/** @param {{name: string, action?: string | null}} props */
export function AuditTable({ name, action }) {
  const [opened, setOpened] = useState(/** @type {AuditEntry | null} */ (null));
  return html`
    <${ListTable}
      label="Audit entries"
      list=${useList(['audit'], { name, action }, BATCH_SIZE)}
      rowKey=${(/** @type {AuditEntry} */ entry) => entry.id}
      columns=${COLUMNS}
      onOpen=${setOpened}
      empty=${html`<${Empty} icon="clock" title=${name || action ? 'No entry matches' : 'No entries yet'} />`}
    />
    ${opened && html`<${EntryDialog} entry=${opened} onClose=${() => setOpened(null)} />`}
  `;
}

/** @param {{entry: AuditEntry, onClose: () => void}} props */
function EntryDialog({ entry: { action, subject, actor, address, time, detail }, onClose }) {
  const facts = [['By', actor], address && ['From', address], ['Time', new Date(time).toLocaleString()], detail && ['Detail', html`<bdi>${detail}</bdi>`]];
  return html`<${Dialog} title="${action} ${subject}" onClose=${onClose} actions=${html`<button type="button" onClick=${onClose}>Close</button>`}>
    <${Facts} items=${facts} />
  <//>`;
}
