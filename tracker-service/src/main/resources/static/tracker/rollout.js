// One rollout, live: failures first, then the totals, then every machine or the tag's history, and the archives.

import { ActionButton } from '/kit/action.js';
import { Command, CopyButton } from '/kit/copy.js';
import { ago, count, duration, number, percent, rate, shellWord, size } from '/kit/format.js';
import { Icon } from '/kit/icon.js';
import { sortBy } from '/kit/order.js';
import { usePoll } from '/kit/poll.js';
import { html } from '/kit/preact.js';
import { href, useRoute } from '/kit/router.js';
import { Card, Facts, Tabs, ViewHeader } from '/kit/shell.js';
import { Empty, Notice } from '/kit/status.js';
import { promoteRollout, retryRollout } from './actions.js';
import { readList, request, statusOf } from './api.js';
import { Archives } from './archives.js';
import { Copies } from './copies.js';
import { History } from './history.js';
import { Pending } from './list.js';
import { Machines, useMachineLink } from './machines.js';
import { excerpt } from './reasons.js';
import { useSession } from './session.js';
import { Sites } from './sites.js';
import { needsAttention, progressOf, RolloutBadge, StateBar, withHealth } from './states.js';
import { Steps } from './steps.js';

/** @import { Rollout, Subscriber } from './api.js' */

const REFRESH_MILLIS = 1_000;
const MAX_SHOWN_REASONS = 5;
const MAX_NAMES_PER_REASON = 8;

/** @param {{owner: string, name: string, tag: string}} props */
export function RolloutView({ owner, name, tag }) {
  const { data, error, refresh } = usePoll((signal) => load(['rollouts', owner, name, tag], signal), REFRESH_MILLIS);
  const { operator } = useSession().overview;
  const { path, params } = useRoute();
  const title = `${owner}/${name}:${tag}`;
  const crumbs = [{ label: 'Rollouts', href: href(['rollouts']) }];
  if (!data || statusOf(error) === 404) {
    return html`
      <${ViewHeader} title=${title} crumbs=${crumbs} />
      <${Card} flush><${Pending} what="the rollout" error=${error} /><//>
    `;
  }

  const { rollout, machines } = data;
  const subscribe = `fileswarm subscribe ${shellWord(title)} --into FOLDER`;
  const showsHistory = params.get('tab') === 'history';
  const tabs = [
    { label: 'Machines', href: href(path), current: !showsHistory },
    { label: 'History', href: href(path, { tab: 'history' }), current: showsHistory },
  ];

  function details() {
    if (showsHistory) return html`<${History} rollout=${rollout} />`;
    if (machines.length > 0) return html`<${Machines} machines=${machines} />`;
    return html`<${Card} flush>
      <${Empty} icon="machine" title="No machine subscribes to this tag">Run this on each machine that should follow it.<${Command} text=${subscribe} /><//>
    <//>`;
  }

  return html`
    <${ViewHeader} title=${title} crumbs=${crumbs} badge=${html`<${RolloutBadge} rollout=${rollout} />`} subtitle=${describePhase(rollout)}>
      ${operator &&
      isPromotable(rollout, machines) &&
      html`<button type="button" class="primary" onClick=${() => promoteRollout(rollout).then(refresh)}><${Icon} name="play" />Promote</button>`}
      <a class="button" href=${href(['artifacts', owner, name])}><${Icon} name="package" />Versions</a>
      <${CopyButton} label="Copy subscribe command" text=${subscribe} />
    <//>
    ${rollout.status === 'failed' && html`<${Failures} rollout=${rollout} machines=${machines} onRetry=${refresh} />`}
    ${rollout.stuck > 0 && html`<${Stuck} rollout=${rollout} machines=${machines} onRetry=${refresh} />`}
    ${rollout.soakUnchecked &&
    html`<${Notice} tone="warning" title="No canary has a check or a server">The soak will not notice a server that fails. Subscribe or attach with --check or --run.<//>`}
    <${Totals} rollout=${rollout} machines=${machines} />
    <${Sites} rollout=${rollout} machines=${machines} />
    <${Commands} rollout=${rollout} machines=${machines} reference=${shellWord(title)} />
    <div class="sections"><${Tabs} label="Rollout" items=${tabs} /></div>
    ${details()}
    <${Archives} owner=${owner} name=${name} />
  `;
}

/**
 * @param {string[]} path
 * @param {AbortSignal} signal
 * @returns {Promise<{rollout: Rollout, machines: Subscriber[]}>}
 */
async function load(path, signal) {
  const [rollout, subscribers] = await Promise.all([request('GET', path, { signal }), readList([...path, 'subscribers'], { signal })]);
  const machines = sortBy(/** @type {Subscriber[]} */ (subscribers.items).map(withHealth), (machine) => machine.peer);
  // The two responses are from different instants. Counting here keeps the totals and the cells in agreement.
  const counts = { failed: 0, unhealthy: 0, live: 0, staged: 0, downloading: 0, waiting: 0, offline: 0 };
  for (const { state } of machines) counts[state]++;
  return { rollout: { ...rollout, counts, subscribers: machines.length }, machines };
}

/**
 * @param {Rollout} rollout
 * @param {Subscriber[]} machines
 */
function isPromotable({ phase, noEligibleCanary, soakRemainingSeconds }, machines) {
  if (phase === 'paused' || noEligibleCanary) return true;
  const canaries = machines.filter((machine) => machine.canary);
  return soakRemainingSeconds !== undefined && canaries.length > 0 && canaries.every(({ state, online }) => online && state === 'live');
}

/**
 * @param {Rollout} rollout
 * @returns {string}
 */
function describePhase({ phase, status, version, pause, lost, noEligibleCanary, soaking, soakSeconds }) {
  if (noEligibleCanary) return `No machine can be a canary, since no hook would judge version ${version}. Attach a program with a hook, or promote it.`;
  if (phase === 'halted' && lost > 0) return `Halted. Machines that left after switching: ${lost}. No further machine switches to version ${version}.`;
  if (phase === 'halted') return `Halted. No further machine switches to version ${version}.`;
  if (phase === 'staging') return `All machines download version ${version} before any of them switches.`;
  if (soaking) return `The canaries run version ${version}. If they stay healthy through the soak, ${pause ? 'the rollout pauses' : 'the others follow'}.`;
  if (phase === 'canary' && soakSeconds) return `The canaries switch to version ${version} first. The soak runs while all of them are online, live and in use.`;
  if (phase === 'canary') return `The canaries switch to version ${version} first. ${pause ? 'The rollout then pauses' : 'The others follow once all canaries are live'}.`;
  if (phase === 'paused') return `The canaries run version ${version}. Check them, then promote it or roll back.`;
  if (phase === 'rolling') return `Machines switch to version ${version} in batches.`;
  if (status === 'complete') return `Version ${version} is live. Machines that are offline catch up when they return.`;
  return `Each machine switches to version ${version} as soon as it has downloaded it.`;
}

/** @param {{rollout: Rollout, machines: Subscriber[], onRetry: () => void}} props */
function Failures({ rollout, machines, onRetry }) {
  const machineLink = useMachineLink();
  const failed = machines.filter(needsAttention);
  const byReason = Map.groupBy(failed, (machine) => machine.reason || 'The machine gave no reason.');
  const groups = sortBy([...byReason], ([, group]) => group.length, true);

  /** @param {[string, Subscriber[]]} group */
  const renderGroup = ([reason, group]) => html`
    <div class="failure" key=${reason}>
      <div class="row">
        ${group.slice(0, MAX_NAMES_PER_REASON).map(({ peer }) => html`<a href=${machineLink(peer)}>${peer}</a>`)}
        ${group.length > MAX_NAMES_PER_REASON && html`<span>and ${number(group.length - MAX_NAMES_PER_REASON)} more</span>`}
      </div>
      <p class="reason mono" dir="auto">${excerpt(reason)}</p>
    </div>
  `;
  const totals = [...Map.groupBy(failed, (machine) => machine.state)].map(([state, group]) => `${count(group.length, 'machine')} ${state}`);
  const title = totals.join(', ') || 'A machine failed, and has since recovered or left the rollout';
  return html`
    <${Notice} tone="danger" title=${title} actions=${html`<${RetryButton} rollout=${rollout} onRetry=${onRetry} />`}>
      ${groups.slice(0, MAX_SHOWN_REASONS).map(renderGroup)}
      ${groups.length > MAX_SHOWN_REASONS &&
      html`<p class="failure">${count(groups.length - MAX_SHOWN_REASONS, 'more reason')}: open a failed machine below.</p>`}
    <//>
  `;
}

/** @param {{rollout: Rollout, machines: Subscriber[]}} props */
function Totals({ rollout, machines }) {
  const { version, previous, rollback, signer, attempt, counts, soakRemainingSeconds } = rollout;
  const speed = machines.reduce((sum, machine) => sum + (machine.state === 'downloading' ? (machine.bytesPerSecond ?? 0) : 0), 0);
  const received = machines.reduce((sum, machine) => sum + (machine.bytesReceived ?? 0), 0);
  const online = machines.filter((machine) => machine.online);
  const downloaded = online.reduce((sum, machine) => sum + progressOf(machine), 0);
  const facts = [
    ['Version', previous ? `v${previous} → v${version}` : `v${version}`],
    ['Size', size(rollout.size)],
    [rollback ? 'Rolled back by' : 'Moved by', signer],
    ['Started', ago(rollout.startedAt)],
    soakRemainingSeconds !== undefined && ['Soak left', duration(soakRemainingSeconds)],
    attempt > 0 && ['Retries', number(attempt)],
    ['Copies online', html`<${Copies} copies=${rollout.completeCopies} />`],
    online.length > 0 && ['Downloaded', percent(downloaded / online.length)],
    received > 0 && ['Transferred', size(received)],
    counts.downloading > 0 && ['Total speed', rate(speed)],
  ];
  return html`
    <${Card}>
      <div class="totals">
        <p class="live-count"><b>${number(counts.live)}</b> of ${count(machines.length, 'machine')} live</p>
        <${Facts} items=${facts} />
      </div>
      <${StateBar} counts=${counts} />
      <${Steps} rollout=${rollout} machines=${machines} />
    <//>
  `;
}

/** @param {{rollout: Rollout, machines: Subscriber[], onRetry: () => void}} props */
function Stuck({ rollout, machines, onRetry }) {
  const machineLink = useMachineLink();
  const stuck = machines.filter((machine) => machine.switching && !machine.online).slice(0, MAX_NAMES_PER_REASON);
  const action = html`<${RetryButton} rollout=${rollout} onRetry=${onRetry} />`;
  return html`<${Notice} tone="warning" title="${count(rollout.stuck, 'machine')} went offline while switching" actions=${action}>
    The new version may be the cause. Each keeps its place in the batch until it returns or you retry.
    <div class="failure row">${stuck.map(({ peer }) => html`<a href=${machineLink(peer)}>${peer}</a>`)}</div>
  <//>`;
}

/** @param {{rollout: Rollout, onRetry: () => void}} props */
function RetryButton({ rollout, onRetry }) {
  const { operator } = useSession().overview;
  return operator
    ? html`<${ActionButton} icon="refresh" action=${() => retryRollout(rollout).then(onRetry)}>Retry<//>`
    : html`<a class="button" href=${href(['sign-in'], { next: location.hash })}>Sign in to retry</a>`;
}

/**
 * A rollback is a signed move, which the tracker cannot make. So the page shows its command.
 *
 * @param {{rollout: Rollout, machines: Subscriber[], reference: string}} props
 */
function Commands({ rollout, machines, reference }) {
  const { status, stuck, previous, rollback } = rollout;
  const commands = [
    isPromotable(rollout, machines) && `fileswarm rollout promote ${reference}`,
    (status === 'failed' || stuck > 0) && `fileswarm rollout retry ${reference}`,
    rollback ? `fileswarm rollback ${reference} --further` : previous && `fileswarm rollback ${reference}`,
  ].filter(Boolean);
  if (commands.length === 0) return null;
  return html`<${Card} title="Commands for the owner and writers">
    <div class="columns">${commands.map((text) => html`<${Command} key=${text} text=${text} />`)}</div>
  <//>`;
}
