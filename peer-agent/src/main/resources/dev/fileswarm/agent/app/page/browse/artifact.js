// The view of one artifact: a version's files, what changed in it, all versions, and the deleted files.

import { ActionButton } from '/kit/action.js';
import { ago, count, moment, number, size } from '/kit/format.js';
import { usePoll } from '/kit/poll.js';
import { html, useMemo, useState } from '/kit/preact.js';
import { href, useRoute } from '/kit/router.js';
import { Stat, Stats, Tabs, ViewHeader } from '/kit/shell.js';
import { Empty, Notice } from '/kit/status.js';
import { pushedBy } from '/kit/version.js';
import { post } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { Changes } from '/page/browse/changes.js';
import { HeldContents, LocalState } from '/page/browse/local-state.js';
import { RemoveButton } from '/page/browse/remove.js';
import { ShareButtons } from '/page/browse/share.js';
import { startDownloads } from '/page/browse/start.js';
import { Tree } from '/page/browse/tree.js';
import { Availability, Versions, joinVersions, tagsOf } from '/page/browse/versions.js';
import { WritersDialog } from '/page/browse/writers.js';
import { DeletedFiles } from '/page/history/deleted.js';
import { useHeld } from '/page/history/held.js';
import { MountDialog } from '/page/sharing/mounts.js';
import { isRoot } from '/page/sharing/publish.js';
import { SubscribeDialog } from '/page/sharing/subscriptions.js';
import { JoinDialog, syncOf } from '/page/sync/start.js';
import { folderLink } from '/page/sync/state.js';
import { Pending } from '/page/widgets.js';

/** @import { Tag, Version } from '/page/agent/types.js' */

const INTERVAL_MILLIS = 10_000;
const CRUMBS = [{ label: 'Browse', href: href(['browse']) }];

/** @param {{owner: string, name: string}} props */
export function ArtifactView({ owner, name }) {
  const agent = useAgent();
  const { params } = useRoute();
  const [isSubscribing, setSubscribing] = useState(false);
  const [isMounting, setMounting] = useState(false);
  const [isJoining, setJoining] = useState(false);
  const [showsWriters, setShowsWriters] = useState(false);
  const artifact = `${owner}/${name}`;
  const { data, error, refresh } = usePoll((signal) => post('artifact', artifact, { signal }), INTERVAL_MILLIS, [artifact]);
  const { data: held, refresh: refreshHeld } = useHeld(artifact);
  const versions = useMemo(() => joinVersions(data?.versions ?? [], held?.versions ?? []), [data, held]);
  const header = html`<${ViewHeader} title=${artifact} crumbs=${CRUMBS} />`;
  if (!data && !(error && versions.length > 0)) return html`${header}<${Pending} what="the folder" error=${error} />`;

  /** @type {Tag[]} */
  const tags = data?.tags ?? [];
  const wanted = Number(params.get('version')) || (data?.current ?? tags.find((tag) => tag.name === 'latest')?.version ?? versions[0]?.number);
  const version = versions.find((candidate) => candidate.number === wanted);
  if (!version && !data) return html`${header}<${Pending} what="the version" error=${error} />`;
  if (!version) {
    return html`${header}
      <${Empty} icon="package" title="No such version">
        It may have been removed. <a href=${href(['browse', owner, name])}>Open the latest version</a>.
      <//>`;
  }

  const copy = params.get('copy');
  /** @type {(version: Version, rest?: Record<string, string>) => string} */
  const linkTo = (target, rest) => href(['browse', owner, name], { version: target.number, copy, ...rest });
  /** @type {(path: string, version?: Version) => string} */
  const linkToFile = (path, target) => href(['browse', owner, name, path], { version: target?.number, copy });
  const copies = held?.copies.filter(isRoot) ?? [];
  const tab = params.get('tab') ?? '';
  const isOwn = version.owner.toLowerCase() === agent.status.name.toLowerCase();
  const online = agent.isConnected ? version.completeCopies : null;
  const isLatest = version.number === data?.current || tags.some((tag) => tag.name === 'latest' && tag.version === version.number);
  const item = { name, reference: `${artifact}:v${version.number}`, tag: isLatest ? 'latest' : undefined, paths: [] };
  const invitation = { artifact, tag: 'latest' };
  const sync = syncOf(invitation, agent.watches);
  const tabs = [
    { label: 'Files', href: linkTo(version), current: tab === '' },
    { label: 'Changes', href: linkTo(version, { tab: 'changes' }), current: tab === 'changes' },
    { label: 'Versions', href: linkTo(version, { tab: 'versions' }), current: tab === 'versions', count: versions.length },
    ...(copies.length > 0 ? [{ label: 'Deleted files', href: linkTo(version, { tab: 'deleted' }), current: tab === 'deleted' }] : []),
  ];
  return html`<${HeldContents}>
    <${ViewHeader}
      title=${artifact}
      crumbs=${CRUMBS}
      subtitle=${version.message ? html`<bdi class="wrap">${version.message}</bdi>` : undefined}
      badge=${html`<${LocalState} content=${version.body} />`}
    >
      <${ShareButtons} item=${{ ...item, reference: [item.reference, params.get('path')].filter(Boolean).join('/') }} />
      ${isOwn && html`<button type="button" onClick=${() => setShowsWriters(true)}>Writers</button>`}
      ${isOwn && data && html`<${RemoveButton} version=${version} versions=${data.versions} tags=${tags} refresh=${() => Promise.all([refresh(), refreshHeld()])} />`}
      ${sync ? html`<a class="button" href=${folderLink(sync)}>Synced here</a>` : html`<button type="button" onClick=${() => setJoining(true)}>Sync</button>`}
      ${!sync && html`<button type="button" onClick=${() => setSubscribing(true)}>Subscribe</button>`}
      ${version.isListed && html`<button type="button" onClick=${() => setMounting(true)}>Mount</button>`}
      ${version.isListed && html`<${ActionButton} kind="primary" icon="download" action=${() => startDownloads(agent, [item])}>Download v${version.number}<//>`}
    <//>
    <${Readers} artifact=${artifact} owner=${version.owner} />
    <${Availability} version=${version} />
    <div class="folder-facts"><${Stats}>
      <${Stat} label="Version" value=${`v${version.number}`} hint=${tagsOf(version, tags).join(', ') || (isLatest ? 'The last released one' : data ? 'An earlier version' : 'From history')} />
      <${Stat} label="Size" value=${size(version.size)} hint=${count(version.files, 'file')} />
      <${Stat} label="Copies online" value=${online === null ? '–' : number(online)} tone=${online === 0 ? 'danger' : undefined} hint=${online === null ? 'Unknown' : 'Machines with all of it'} />
      <${Stat} label=${`Pushed by ${pushedBy(version)}`} value=${ago(version.time)} hint=${moment(version.time)} />
    <//></div>
    <p class="folder-line muted">v${version.number}, ${size(version.size)}, by ${pushedBy(version)}, ${ago(version.time)}</p>
    <${Tabs} label="Views of the folder" items=${tabs} />
    ${tab === 'versions' && html`<${Versions} versions=${versions} tags=${tags} linkTo=${linkTo} />`}
    ${tab === 'changes' && html`<${Changes} artifact=${artifact} version=${version} versions=${versions} linkToFile=${linkToFile} />`}
    ${tab === 'deleted' && held && html`<${DeletedFiles} copies=${copies} linkToFile=${linkToFile} />`}
    ${tab === '' &&
    html`<${Tree}
      key=${`${item.reference}/${params.get('path')}`}
      item=${item}
      folder=${params.get('path') ?? ''}
      linkTo=${(/** @type {string} */ path) => linkTo(version, { path })}
      linkToFile=${(/** @type {string} */ path) => linkToFile(path, version)}
    />`}
    ${showsWriters && html`<${WritersDialog} artifact=${artifact} onClose=${() => setShowsWriters(false)} />`}
    ${isJoining && html`<${JoinDialog} invitation=${invitation} onClose=${() => setJoining(false)} />`}
    ${isMounting && html`<${MountDialog} reference=${isLatest ? artifact : item.reference} onClose=${() => setMounting(false)} />`}
    ${isSubscribing && html`<${SubscribeDialog} reference=${artifact} onClose=${() => setSubscribing(false)} />`}
  <//>`;
}

/** @param {{artifact: string, owner: string}} props */
function Readers({ artifact, owner }) {
  const { data } = usePoll((signal) => post('readers', artifact, { signal }), INTERVAL_MILLIS, [artifact]);
  if (!data?.isPrivate) return null;
  return html`<${Notice} tone="accent" icon="lock" title="Private">Open to ${[...new Set([owner, ...data.names])].join(', ')}, and those who may change it.<//>`;
}
