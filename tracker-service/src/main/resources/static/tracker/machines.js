// The machines of a rollout: a labelled tile for each in a small fleet, a small cell and a table row in a large one.

import { Dialog } from '/kit/dialog.js';
import { ago, number, percent, rate, size } from '/kit/format.js';
import { Icon } from '/kit/icon.js';
import { matcher } from '/kit/match.js';
import { sortBy } from '/kit/order.js';
import { html, useMemo } from '/kit/preact.js';
import { href, setParams, useRoute } from '/kit/router.js';
import { SearchField } from '/kit/search.js';
import { Card, Facts } from '/kit/shell.js';
import { Badge, Empty, Progress } from '/kit/status.js';
import { Table } from '/kit/table.js';
import { lastLine } from './reasons.js';
import { useSession } from './session.js';
import { needsAttention, progressOf, STATE_ORDER, StateBadge, STATES } from './states.js';

/** @import { Column } from '/kit/table.js' */
/** @import { Attachments, Health, Subscriber } from './api.js' */

const MAX_TILES = 60;
const MAX_LARGE_CELLS = 600;
const HEALTH_LABELS = { starting: 'Starting', healthy: 'Healthy', unhealthy: 'Unhealthy' };

/** @type {Column<Subscriber>[]} */
const COLUMNS = [
  {
    key: 'name',
    label: 'Machine',
    sort: (machine) => machine.peer,
    render: (machine) => html`${machine.peer} ${machine.canary && html`<${Badge} tone="warning">Canary<//>`}`,
  },
  {
    key: 'state',
    label: 'State',
    width: '9rem',
    sort: (machine) => STATE_ORDER.indexOf(machine.state),
    render: (machine) => html`<${StateBadge} state=${machine.state} />`,
  },
  {
    key: 'progress',
    label: 'Progress',
    from: 760,
    sort: progressOf,
    render: (machine) => html`<${Progress} value=${progressOf(machine)} tone=${STATES[machine.state].tone} label="Progress of ${machine.peer}" />`,
  },
  { key: 'detail', label: 'Detail', width: '2fr', render: (machine) => html`<bdi class="muted">${detailOf(machine)}</bdi>` },
];

/** @returns {(peer: string) => string} builds the URL that opens a machine's details over the current view */
export function useMachineLink() {
  const { path, params } = useRoute();
  return (peer) => href(path, { ...Object.fromEntries(params), tab: null, machine: peer });
}

/** @param {{machines: Subscriber[]}} props in the order of their names */
export function Machines({ machines }) {
  const { params } = useRoute();
  const state = params.get('state');
  const opened = machines.find((machine) => machine.peer === params.get('machine'));
  // Only failures and canaries move to the front. The others keep their places while the user watches.
  const shown = useMemo(
    () => sortBy(machines.filter((machine) => !state || machine.state === state), (machine) => (needsAttention(machine) ? 0 : machine.canary ? 1 : 2)),
    [machines, state],
  );

  function overview() {
    if (shown.length === 0) return html`<${Empty} title="No machine is in this state">Choose All to see the others.<//>`;
    return shown.length <= MAX_TILES ? html`<${Tiles} machines=${shown} />` : html`<${Cells} machines=${shown} />`;
  }

  return html`
    <${Card} title="Machines" actions=${html`<${StateFilter} machines=${machines} />`}>${overview()}<//>
    ${shown.length > MAX_TILES && html`<${MachineTable} machines=${shown} />`}
    ${opened && html`<${MachineDialog} machine=${opened} />`}
  `;
}

/**
 * The legend of the cells, whose entries also filter the machines.
 *
 * @param {{machines: Subscriber[]}} props
 */
function StateFilter({ machines }) {
  const { path, params } = useRoute();
  const chosen = params.get('state');
  const byState = Map.groupBy(machines, (machine) => machine.state);
  return html`
    <nav class="tabs" aria-label="Filter by state">
      <a href=${href(path)} aria-current=${chosen ? undefined : 'page'}>All</a>
      ${STATE_ORDER.filter((state) => byState.has(state) || state === chosen).map(
        (state) => html`
          <a key=${state} href=${href(path, { state })} aria-current=${state === chosen ? 'page' : undefined}>
            <span class="machine-cell ${state} tone-${STATES[state].tone}"></span>
            ${STATES[state].label} <b>${number(byState.get(state)?.length ?? 0)}</b>
          </a>
        `,
      )}
    </nav>
  `;
}

/** @param {{machines: Subscriber[]}} props */
function Tiles({ machines }) {
  const machineLink = useMachineLink();

  /** @param {Subscriber} machine */
  function renderTile(machine) {
    const { label, tone, icon } = STATES[machine.state];
    return html`
      <a key=${machine.peer} class="machine-tile ${machine.state} tone-${tone}" href=${machineLink(machine.peer)} style=${fill(machine)}>
        <span class="tile-name">
          <b class="truncate" title=${machine.peer}>${machine.peer}</b>
          ${machine.canary && html`<${Badge} tone="warning">Canary<//>`}
        </span>
        <span class="tile-state"><${Icon} name=${icon} />${label}</span>
        <small class="muted truncate" dir="auto">${detailOf(machine)}</small>
        ${machine.attachments && html`<small class="muted truncate">${summaryOf(machine.attachments)}</small>`}
      </a>
    `;
  }

  return html`<div class="machine-tiles">${machines.map(renderTile)}</div>`;
}

/**
 * A picture of the whole fleet. The table below it has the same data for keyboards and screen readers.
 *
 * @param {{machines: Subscriber[]}} props
 */
function Cells({ machines }) {
  /** @param {Subscriber} machine */
  const renderCell = (machine) => html`
    <span
      key=${machine.peer}
      class="machine-cell ${machine.state} tone-${STATES[machine.state].tone}"
      title="${machine.peer}: ${machine.state}. ${detailOf(machine)}"
      style=${fill(machine)}
      onClick=${() => setParams({ machine: machine.peer })}
    ></span>
  `;
  return html`
    <div class="machine-cells ${machines.length > MAX_LARGE_CELLS ? 'dense' : ''}" role="img" aria-label="A cell for each machine in the table below">
      ${machines.map(renderCell)}
    </div>
  `;
}

/** @param {{machines: Subscriber[]}} props */
function MachineTable({ machines }) {
  const q = useRoute().params.get('q') ?? '';
  const matches = matcher(q);
  const rows = useMemo(() => machines.filter(({ peer }) => matches(peer)), [machines, q]);
  const search = html`<${SearchField} label="Search machines" value=${q} onSearch=${(/** @type {string} */ text) => setParams({ q: text })} />`;
  return html`
    <${Card} title="Details" actions=${search} flush>
      <${Table}
        label="Machines"
        rows=${rows}
        rowKey=${(/** @type {Subscriber} */ machine) => machine.peer}
        columns=${COLUMNS}
        onOpen=${(/** @type {Subscriber} */ machine) => setParams({ machine: machine.peer })}
        empty=${html`<${Empty} title="No machine matches">Try a shorter part of the name.<//>`}
      />
    <//>
  `;
}

/** @param {{machine: Subscriber}} props */
function MachineDialog({ machine }) {
  const { peer, state, online, canary, liveVersion, bytesDone = 0, bytesTotal, bytesReceived, health, updatedAt } = machine;
  const reason = [...new Set([machine.reason, health?.reason])].filter(Boolean).join('\n\n');
  const { operator } = useSession().overview;
  const close = () => setParams({ machine: null });
  const actions = html`
    ${operator && html`<a class="button" href=${href(['members', peer])}>Open machine</a>`}
    <button type="button" onClick=${close}>Close</button>
  `;
  const facts = [
    ['State', html`<${StateBadge} state=${state} />`],
    ['Connection', online ? 'Online' : 'Offline'],
    ['Live version', liveVersion ? `v${liveVersion}` : 'None'],
    health && ['Server', describeHealth(health)],
    canary && ['Role', 'Canary'],
    bytesTotal && ['Downloaded', `${size(bytesDone)} of ${size(bytesTotal)}`],
    bytesReceived && ['Transferred', size(bytesReceived)],
    updatedAt && ['Last report', ago(updatedAt)],
  ];
  return html`
    <${Dialog} title=${peer} wide=${Boolean(reason)} onClose=${close} actions=${actions}>
      <${Facts} items=${facts} />
      ${machine.attachments && html`<${Attached} attachments=${machine.attachments} />`}
      ${reason && html`<p class="reason full mono" dir="auto" tabindex="0">${reason}</p>`}
    <//>
  `;
}

/** @param {{attachments: Attachments}} props */
function Attached({ attachments: { count, items } }) {
  return html`
    <p><b>${number(count)} attached</b></p>
    <ul class="attached">
      ${items.map(
        ({ name, version, hasHook, hasFailed }) => html`<li>
          <bdi>${name}</bdi> ${version ? `at v${version}` : 'waits for a version'}${' '}
          ${hasFailed ? html`<${Badge} tone="danger">Hook failed<//>` : !hasHook && html`<${Badge} tone="neutral">No hook<//>`}
        </li>`,
      )}
      ${count > items.length && html`<li>and ${number(count - items.length)} more</li>`}
    </ul>
  `;
}

/** @param {Health} health */
function describeHealth({ status, version }) {
  return `${HEALTH_LABELS[status]} on v${version}`;
}

/** @param {Attachments} attachments */
function summaryOf({ count, items }) {
  const failed = items.find((item) => item.hasFailed);
  return failed ? html`Hook failed: <bdi>${failed.name}</bdi>` : `${number(count)} attached`;
}

/** @param {Subscriber} machine */
function fill(machine) {
  return { '--fill': percent(progressOf(machine)) };
}

/**
 * @param {Subscriber} machine
 * @returns {string} what matters most in the machine's state
 */
function detailOf(machine) {
  const { state, reason, health, liveVersion, bytesPerSecond = 0 } = machine;
  if (state === 'downloading') return `${percent(progressOf(machine))} · ${rate(bytesPerSecond)}`;
  if (needsAttention(machine) && reason) return lastLine(reason);
  if (machine.switching) return machine.online ? 'Switching' : 'Went offline while switching';
  if (health && health.status !== 'healthy') return describeHealth(health);
  if ((state === 'waiting' || state === 'live') && reason) return lastLine(reason);
  if (state === 'staged') return 'Ready to switch';
  if (state === 'live' && machine.online && health) return describeHealth(health);
  return liveVersion ? `Runs v${liveVersion}` : 'No version yet';
}
