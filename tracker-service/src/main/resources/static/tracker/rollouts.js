// Lists of rollouts.

import { Command } from '/kit/copy.js';
import { ago, moment, number } from '/kit/format.js';
import { sortBy } from '/kit/order.js';
import { html, useMemo } from '/kit/preact.js';
import { href, navigate } from '/kit/router.js';
import { Card, ViewHeader } from '/kit/shell.js';
import { Empty } from '/kit/status.js';
import { ListTable, useList } from './list.js';
import { RolloutBadge, StateBar } from './states.js';

/** @import { View } from '/kit/preact.js' */
/** @import { Column } from '/kit/table.js' */
/** @import { Rollout } from './api.js' */

const URGENCY = { failed: 0, running: 1, complete: 2 };

/** @param {Rollout} rollout */
const reference = ({ owner, name, tag }) => `${owner}/${name}:${tag}`;

/** @param {Rollout} rollout */
const link = ({ owner, name, tag }) => href(['rollouts', owner, name, tag]);

/** @type {Column<Rollout>} */
const NAME_COLUMN = {
  key: 'name',
  label: 'Artifact',
  width: '2fr',
  sort: reference,
  render: (rollout) =>
    html`<a href=${link(rollout)}><span class="muted">${rollout.owner}/</span><bdi>${rollout.name}</bdi><span class="muted">:${rollout.tag}</span></a>`,
};

/** @type {Column<Rollout>} */
const TAG_COLUMN = { ...NAME_COLUMN, label: 'Tag', render: (rollout) => html`<a href=${link(rollout)}>${rollout.tag}</a>` };

/** @type {Column<Rollout>[]} */
const DETAIL_COLUMNS = [
  { key: 'version', label: 'Version', width: '5rem', render: (rollout) => `v${rollout.version}` },
  {
    key: 'status',
    label: 'Status',
    width: '8rem',
    sort: (rollout) => URGENCY[rollout.status],
    render: (rollout) => html`<${RolloutBadge} rollout=${rollout} />`,
  },
  { key: 'progress', label: 'Progress', from: 760, render: (rollout) => html`<${StateBar} counts=${rollout.counts} />` },
  {
    key: 'live',
    label: 'Live',
    width: '8.5rem',
    align: 'end',
    render: ({ counts, subscribers }, isNarrow) => `${number(counts.live)} of ${number(subscribers)}${isNarrow ? ' live' : ''}`,
  },
  { key: 'signer', label: 'By', width: '7rem', from: 1000, sort: (rollout) => rollout.signer, render: (rollout) => rollout.signer },
  {
    key: 'started',
    label: 'Started',
    width: '7.5rem',
    align: 'end',
    from: 900,
    sort: (rollout) => Date.parse(rollout.startedAt),
    render: (rollout) => html`<span class="muted" title=${moment(rollout.startedAt)}>${ago(rollout.startedAt)}</span>`,
  },
];

export function RolloutsView() {
  return html`
    <${ViewHeader} title="Rollouts" subtitle="Tags that machines subscribe to, and how far the machines have followed." />
    <${Card} flush><${RolloutTable} list=${useList(['rollouts'])} /><//>
  `;
}

/**
 * Shows failed rollouts first, then running ones, and the newest first among equals.
 *
 * @param {{list: import('./list.js').List<Rollout>, maxRows?: number, byTag?: boolean, empty?: View}} props
 */
export function RolloutTable({ list, maxRows, byTag = false, empty = html`<${NoRollouts} />` }) {
  const rows = useMemo(() => {
    if (!list.items) return undefined;
    const newestFirst = sortBy(list.items, (rollout) => Date.parse(rollout.startedAt), true);
    return sortBy(newestFirst, (rollout) => URGENCY[rollout.status]).slice(0, maxRows);
  }, [list.items]);
  return html`
    <${ListTable}
      label=${byTag ? 'Tags' : 'Rollouts'}
      list=${list}
      rows=${rows}
      rowKey=${reference}
      columns=${[byTag ? TAG_COLUMN : NAME_COLUMN, ...DETAIL_COLUMNS]}
      onOpen=${(/** @type {Rollout} */ rollout) => navigate(link(rollout))}
      empty=${empty}
    />
  `;
}

function NoRollouts() {
  return html`
    <${Empty} icon="rollout" title="No rollouts yet">
      Subscribe a machine to an artifact. Every push then rolls out to it.
      <${Command} text="fileswarm subscribe OWNER/NAME --into FOLDER" />
    <//>
  `;
}
