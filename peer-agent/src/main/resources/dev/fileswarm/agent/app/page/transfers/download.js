// The view of one download: progress, bottlenecks, speed, piece map and peers.

import { duration, percent, rate, size } from '/kit/format.js';
import { Name } from '/kit/name.js';
import { usePoll } from '/kit/poll.js';
import { html } from '/kit/preact.js';
import { href, navigate, useRoute } from '/kit/router.js';
import { Card, Stat, Stats, ViewHeader } from '/kit/shell.js';
import { Empty, Progress } from '/kit/status.js';
import { Table } from '/kit/table.js';
import { post } from '/page/agent/api.js';
import { pathOf, useAgent } from '/page/agent/state.js';
import { SupersededFiles } from '/page/history/superseded.js';
import { Bottlenecks } from '/page/transfers/bottlenecks.js';
import { Controls } from '/page/transfers/controls.js';
import { SpeedGraph } from '/page/transfers/graph.js';
import { PieceMap } from '/page/transfers/pieces.js';
import { StateBadge, fractionOf, sizeOf, stateOf, titleOf, transportName } from '/page/transfers/state.js';
import { Pending } from '/page/widgets.js';

/**
 * @import { Sample } from '/page/agent/state.js'
 * @import { Details, Download, Source } from '/page/agent/types.js'
 */

const INTERVAL_MILLIS = 1_000;
const CRUMBS = [{ label: 'Transfers', href: href(['transfers']) }];

export function DownloadView() {
  const path = useRoute().params.get('path') ?? '';
  const download = useAgent().downloads.find((candidate) => pathOf(candidate) === path);
  if (download) return html`<${DownloadDetails} download=${download} path=${path} />`;
  return html`
    <${ViewHeader} title="Download" crumbs=${CRUMBS} />
    <${Empty} icon="download" title="This download is no longer listed"><a href=${href(['transfers'])}>See all transfers</a>.<//>
  `;
}

/** @param {{download: Download, path: string}} props */
function DownloadDetails({ download, path }) {
  /** @type {{data?: ?Details, error?: ?Error}} */
  const { data: details, error } = usePoll((signal) => post('downloads/details', path, { signal }), INTERVAL_MILLIS, [path]);
  const { tone } = stateOf(download);
  const series = [{ label: 'Download', tone: 'info', rateOf: (/** @type {Sample} */ sample) => sample.byDownload.get(path) ?? 0 }];
  return html`
    <${ViewHeader}
      title=${titleOf(download)}
      crumbs=${CRUMBS}
      badge=${html`<${StateBadge} download=${download} />`}
      subtitle=${html`<bdi>${download.reference ? path : download.folder}</bdi>`}
    >
      <${Controls} downloads=${[download]} onRemoved=${() => navigate(href(['transfers']))} />
    <//>
    <${Progress} value=${fractionOf(download)} label="Progress" tone=${tone} />
    <${Figures} download=${download} reusedBytes=${details?.reusedBytes ?? 0} />
    ${download.report?.tree && html`<${SupersededFiles} reports=${[download.report.tree]} />`}
    ${details
      ? html`
          <${Bottlenecks} download=${download} details=${details} />
          <div class="columns">
            <${Card} title="Speed"><${SpeedGraph} series=${series} /><//>
            <${Card} title="Pieces"><${PieceMap} pieces=${details.pieces} tone=${tone} /><//>
          </div>
          <${Sources} sources=${details.sources} isFinished=${download.state === 'finished'} />
        `
      : html`<${Pending} what="the details" error=${error} />`}
  `;
}

/** @param {{download: Download, reusedBytes: number}} props */
function Figures({ download, reusedBytes }) {
  const { report, secondsLeft, state } = download;
  const received = state === 'finished' ? sizeOf(download) : download.bytes;
  return html`<${Stats}>
    <${Stat} label="Progress" value=${percent(fractionOf(download))} hint=${`${size(received)} of ${size(sizeOf(download))}`} />
    ${report
      ? html`
          <${Stat} label="Average speed" value=${rate(report.bytes / report.seconds)} hint=${transportName(report.transports)} />
          <${Stat} label="Time taken" value=${duration(report.seconds)} />
        `
      : html`
          <${Stat} label="Speed" value=${rate(download.bytesPerSecond)} />
          <${Stat} label="Time left" value=${state === 'running' && secondsLeft !== null ? duration(secondsLeft) : '–'} />
        `}
    <${Stat} label="Reused" value=${size(reusedBytes)} hint="Already on this machine" />
  <//>`;
}

/** @param {{sources: Source[], isFinished: boolean}} props */
function Sources({ sources, isFinished }) {
  const total = sources.reduce((sum, source) => sum + source.bytes, 0);
  /** @type {import('/kit/table.js').Column<Source>[]} */
  const columns = [
    { key: 'peer', label: 'Machine', sort: (source) => source.peer, render: (source) => html`<${Name} icon="machine" text=${source.peer} />` },
    {
      key: 'share',
      label: 'Share',
      from: 640,
      render: (source) => html`<${Progress} value=${total && source.bytes / total} label=${`Share of ${source.peer}`} tone="accent" />`,
    },
    { key: 'bytes', label: 'Received', width: '7rem', align: 'end', sort: (source) => source.bytes, render: (source) => size(source.bytes) },
    {
      key: 'rate',
      label: 'Speed',
      width: '7rem',
      align: 'end',
      sort: (source) => source.bytesPerSecond,
      render: (source) => rate(source.bytesPerSecond),
    },
    { key: 'transport', label: 'Transport', width: '7rem', render: (source) => transportName(source.transports) },
  ];
  return html`<${Card} title="Machines" flush>
    <${Table}
      label="Machines"
      rows=${sources}
      rowKey=${(/** @type {Source} */ source) => source.peer}
      columns=${isFinished ? columns.slice(0, -1) : columns}
      defaultSort=${{ key: 'peer' }}
      empty=${html`<${Empty} icon="machine" title="No machines">Machines are listed here once they send data.<//>`}
    />
  <//>`;
}
