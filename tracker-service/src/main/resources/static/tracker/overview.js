// The start view: a search and the first files, then totals, how to add a machine, and the rollouts that need attention.

import { count, number, size } from '/kit/format.js';
import { Icon } from '/kit/icon.js';
import { html } from '/kit/preact.js';
import { href, navigate } from '/kit/router.js';
import { Card, Facts, Stat, Stats, ViewHeader } from '/kit/shell.js';
import { currentVersion } from './artifacts.js';
import { FirstFiles } from './files.js';
import { InviteButton } from './invite.js';
import { AddMachine } from './join.js';
import { useList } from './list.js';
import { RolloutTable } from './rollouts.js';
import { useSession } from './session.js';

/** @import { Artifact, Overview, Rollout, StoreStatus } from './api.js' */
/** @import { List } from './list.js' */

const MAX_ROLLOUTS = 6;
const PENDING = '…';

export function OverviewView() {
  const { tracker, overview } = useSession();
  /** @type {List<Artifact>} */
  const artifacts = useList(['artifacts']);
  /** @type {List<Rollout>} */
  const rollouts = useList(['rollouts']);
  const facts = [
    ['Address', location.host],
    ['Version', tracker.version],
    ['Access', tracker.open ? 'Open to anyone who can reach it' : 'Invited machines only'],
    ['Automation', html`<a href="/swagger-ui.html">REST API</a>`],
  ];
  return html`
    <${ViewHeader} title="Overview" />
    <form class="row start-search" role="search" onSubmit=${search}>
      <span class="search"><${Icon} name="search" /><input type="search" name="q" aria-label="Search files" placeholder="Search files" /></span>
      <button class="primary">Search</button>
    </form>
    <${Card} title="Files" flush actions=${html`<div class="row"><a href=${href(['files'])}>All offers</a><a href=${href(['artifacts'])}>All artifacts</a></div>`}>
      <${FirstFiles} artifacts=${artifacts.items} />
    <//>
    <${Stats}>
      <${Stat}
        label="Machines online"
        value=${number(overview.peersOnline)}
        hint="of ${count(overview.peers, 'machine')}"
        href=${href(['members'], { show: 'online' })}
      />
      <${RolloutsStat} rollouts=${rollouts.items} />
      <${ArtifactsStat} artifacts=${artifacts.items} />
      <${AvailableStat} overview=${overview} artifacts=${artifacts.items} />
      <${StoreStat} store=${overview.store} />
    <//>
    <${Card} title="Add a machine" actions=${overview.operator && html`<${InviteButton} />`}><${AddMachine} tracker=${tracker} /><//>
    <${Card} title="Rollouts" flush actions=${(rollouts.items?.length ?? 0) > MAX_ROLLOUTS && html`<a href=${href(['rollouts'])}>Show all</a>`}>
      <${RolloutTable} list=${rollouts} maxRows=${MAX_ROLLOUTS} />
    <//>
    <${Card} title="This tracker"><${Facts} items=${facts} /><//>
  `;
}

/** @param {SubmitEvent & {currentTarget: HTMLFormElement}} event */
function search(event) {
  event.preventDefault();
  navigate(href(['files'], { q: String(new FormData(event.currentTarget).get('q')).trim() }));
}

/** @param {{rollouts?: Rollout[]}} props */
function RolloutsStat({ rollouts }) {
  const byStatus = Map.groupBy(rollouts ?? [], (rollout) => rollout.status);
  const failed = byStatus.get('failed')?.length ?? 0;
  const hint = failed > 0 ? html`<span class="alarm">${number(failed)} failed</span>` : 'none failed';
  const running = number(byStatus.get('running')?.length ?? 0);
  return html`<${Stat} label="Rollouts running" value=${rollouts ? running : PENDING} hint=${rollouts && hint} href=${href(['rollouts'])} />`;
}

/** @param {{artifacts?: Artifact[]}} props */
function ArtifactsStat({ artifacts }) {
  const missing = artifacts?.filter((artifact) => currentVersion(artifact).completeCopies === 0).length ?? 0;
  const hint = missing > 0 ? html`<span class="alarm">${number(missing)} without a copy</span>` : 'none without a copy';
  return html`<${Stat} label="Artifacts" value=${artifacts ? number(artifacts.length) : PENDING} hint=${artifacts && hint} href=${href(['artifacts'])} />`;
}

/** @param {{overview: Overview, artifacts?: Artifact[]}} props */
function AvailableStat({ overview, artifacts }) {
  const versions = (artifacts ?? []).map(currentVersion).filter((version) => version.completeCopies > 0);
  const bytes = versions.reduce((sum, version) => sum + version.size, overview.offeredBytesOnline);
  const more = overview.truncated ? '+' : '';
  return html`
    <${Stat}
      label="Data available"
      value=${artifacts ? size(bytes) + more : PENDING}
      hint="${overview.truncated ? 'over ' : ''}${count(overview.offers, 'file')} offered"
      href=${href(['files'])}
    />
  `;
}

/** @param {{store: StoreStatus}} props */
function StoreStat({ store }) {
  if (store.writable === false) {
    return html`<${Stat} label="Store" value="Not writable" tone="danger" hint="check the replica set's secondaries" />`;
  }
  if (store.healthy) {
    return html`<${Stat} label="Store" value="Healthy" tone="success" hint="responds in ${Math.max(1, store.latencyMillis)} ms" />`;
  }
  const seconds = number(Math.round(Math.abs(store.clockSkewMillis) / 1000));
  return html`<${Stat} label="Store" value="Clock skew" tone="danger" hint="${seconds} s apart; check NTP" />`;
}
