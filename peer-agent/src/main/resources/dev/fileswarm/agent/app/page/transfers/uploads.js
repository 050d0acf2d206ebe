// The uploads that are running, and those that ended recently.

import { ago, rate, size } from '/kit/format.js';
import { Name } from '/kit/name.js';
import { usePoll } from '/kit/poll.js';
import { html } from '/kit/preact.js';
import { href } from '/kit/router.js';
import { Card } from '/kit/shell.js';
import { Badge, Empty } from '/kit/status.js';
import { Table } from '/kit/table.js';
import { get } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { transportName } from '/page/transfers/state.js';

/**
 * @import { Activity, Upload } from '/page/agent/types.js'
 * @typedef {Upload & {key: string, endedAt?: string}} Row
 */

const INTERVAL_MILLIS = 2_000;

/** @type {import('/kit/table.js').Column<Row>[]} */
const COLUMNS = [
  { key: 'name', label: 'Name', sort: (row) => row.name, render: (row) => html`<${Name} icon="upload" text=${row.name} />` },
  {
    key: 'state',
    label: 'State',
    width: '9rem',
    render: (row) => (row.endedAt ? html`<span class="muted">Ended ${ago(row.endedAt)}</span>` : html`<${Badge} tone="success">Uploading<//>`),
  },
  { key: 'peer', label: 'To', width: '8rem', sort: (row) => row.peer, render: (row, isNarrow) => (isNarrow ? `to ${row.peer}` : row.peer) },
  { key: 'bytes', label: 'Sent', width: '6rem', align: 'end', sort: (row) => row.bytes, render: (row) => size(row.bytes) },
  {
    key: 'rate',
    label: 'Average speed',
    width: '9rem',
    align: 'end',
    from: 760,
    sort: (row) => row.bytesPerSecond,
    render: (row) => (row.bytesPerSecond ? rate(row.bytesPerSecond) : ''),
  },
  { key: 'transport', label: 'Transport', width: '7rem', from: 900, render: (row) => transportName(row.transports) },
];

export function Uploads() {
  const { uploads } = useAgent();
  /** @type {Activity[]} */
  const activity = usePoll((signal) => get('activity', signal), INTERVAL_MILLIS, []).data ?? [];
  const rows = [
    ...uploads.map((upload) => ({ ...upload, key: `${upload.peer} ${upload.content}` })),
    ...activity.filter(({ notice }) => notice.type === 'serve-finished').map(endedRow).reverse(),
  ];
  return html`<${Card} title="Uploads" flush>
    <${Table}
      label="Uploads"
      rows=${rows}
      rowKey=${(/** @type {Row} */ row) => row.key}
      columns=${COLUMNS}
      empty=${html`<${Empty} icon="upload" title="No uploads">
        Uploads appear when a machine downloads something that you <a href=${href(['sharing'])}>share</a>.
      <//>`}
    />
  <//>`;
}

/**
 * @param {Activity} activity
 * @returns {Row}
 */
function endedRow({ number, at, notice: { peer, file, content, bytes, seconds, transports } }) {
  return { key: String(number), endedAt: at, peer, name: file, content, bytes, bytesPerSecond: seconds && bytes / seconds, transports };
}
