// The Transfers view: the agent's traffic, and the lists of downloads and uploads.

import { ActionButton } from '/kit/action.js';
import { duration, percent, rate, size } from '/kit/format.js';
import { Name } from '/kit/name.js';
import { html, useState } from '/kit/preact.js';
import { href, navigate } from '/kit/router.js';
import { Card, Tabs, ViewHeader } from '/kit/shell.js';
import { Empty, Progress } from '/kit/status.js';
import { Table } from '/kit/table.js';
import { pathOf, useAgent } from '/page/agent/state.js';
import { Controls, control } from '/page/transfers/controls.js';
import { SpeedGraph } from '/page/transfers/graph.js';
import { StateBadge, fractionOf, linkTo, sizeOf, stateOf, titleOf } from '/page/transfers/state.js';
import { Uploads } from '/page/transfers/uploads.js';

/** @import { Download } from '/page/agent/types.js' */

/** @type {import('/page/transfers/graph.js').Series[]} */
const SERIES = [
  { label: 'Download', tone: 'info', rateOf: (sample) => sample.down },
  { label: 'Upload', tone: 'success', rateOf: (sample) => sample.up },
];

/** @type {import('/kit/table.js').Column<Download>[]} */
const COLUMNS = [
  {
    key: 'name',
    label: 'Name',
    sort: titleOf,
    render: (download) => html`<${Name} icon=${download.reference ? 'package' : 'file'} text=${titleOf(download)} to=${linkTo(download)} />`,
  },
  {
    key: 'state',
    label: 'State',
    width: '8rem',
    sort: (download) => stateOf(download).rank,
    render: (download) => html`<${StateBadge} download=${download} />`,
  },
  {
    key: 'progress',
    label: 'Progress',
    width: '10rem',
    sort: fractionOf,
    render: (download, isNarrow) =>
      isNarrow
        ? percent(fractionOf(download))
        : html`<span class="progress-cell">
            <${Progress} value=${fractionOf(download)} label=${download.name} tone=${stateOf(download).tone} />
            <span>${percent(fractionOf(download))}</span>
          </span>`,
  },
  { key: 'size', label: 'Size', width: '6rem', align: 'end', from: 980, sort: sizeOf, render: (download) => size(sizeOf(download)) },
  {
    key: 'rate',
    label: 'Speed',
    width: '6.5rem',
    align: 'end',
    from: 820,
    sort: (download) => download.bytesPerSecond,
    render: (download) => (download.state === 'running' ? rate(download.bytesPerSecond) : ''),
  },
  {
    key: 'left',
    label: 'Time left',
    width: '7rem',
    align: 'end',
    render: ({ state, secondsLeft }) => (state === 'running' && secondsLeft !== null ? duration(secondsLeft) : ''),
  },
  { key: 'actions', label: 'Actions', width: '5.5rem', actions: true, render: (download) => html`<${Controls} downloads=${[download]} compact />` },
];

/** @param {{tab?: string}} props */
export function TransfersView({ tab }) {
  const { traffic, downloads, uploads } = useAgent();
  const showsUploads = tab === 'uploads';
  const tabs = [
    { label: 'Downloads', href: href(['transfers']), current: !showsUploads, count: downloads.length },
    { label: 'Uploads', href: href(['transfers', 'uploads']), current: showsUploads, count: uploads.length },
  ];
  const limits = [traffic.downLimit && `${rate(traffic.downLimit)} down`, traffic.upLimit && `${rate(traffic.upLimit)} up`].filter(Boolean);
  return html`
    <${ViewHeader} title="Transfers" subtitle=${`${size(traffic.downBytes)} received and ${size(traffic.upBytes)} sent since the agent started`}>
      <a class="button" href=${href(['settings'])}>${limits.length > 0 ? `Limits: ${limits.join(', ')}` : 'Set limits'}</a>
    <//>
    <${Card}><${SpeedGraph} series=${SERIES} /><//>
    <${Tabs} label="Directions" items=${tabs} />
    ${showsUploads ? html`<${Uploads} />` : html`<${Downloads} />`}
  `;
}

function Downloads() {
  const { downloads, refresh } = useAgent();
  const [selected, setSelected] = useState(/** @type {Set<string>} */ (new Set()));
  const chosen = downloads.filter((download) => selected.has(pathOf(download)));
  const finished = downloads.filter((download) => download.state === 'finished');
  const actions =
    chosen.length > 0
      ? html`<${Controls} downloads=${chosen} onRemoved=${() => setSelected(new Set())} />`
      : finished.length > 0 && html`<${ActionButton} action=${() => control('cancel', finished).then(refresh)}>Clear finished<//>`;
  return html`<${Card} title=${chosen.length > 0 ? `${chosen.length} selected` : 'Downloads'} actions=${actions} flush>
    <${Table}
      label="Downloads"
      rows=${downloads}
      rowKey=${pathOf}
      rowName=${titleOf}
      columns=${COLUMNS}
      defaultSort=${{ key: 'state' }}
      selected=${selected}
      onSelect=${setSelected}
      onOpen=${(/** @type {Download} */ download) => navigate(linkTo(download))}
      empty=${html`<${Empty} icon="download" title="No downloads"><a href=${href(['browse'])}>Browse</a> to find something to download.<//>`}
    />
  <//>`;
}
