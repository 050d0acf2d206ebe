// The view of one artifact: a version's files, what changed in it, and all versions.

import { ago, count, moment, number, size } from '/kit/format.js';
import { Name } from '/kit/name.js';
import { usePoll } from '/kit/poll.js';
import { html, useState } from '/kit/preact.js';
import { href, navigate, useRoute } from '/kit/router.js';
import { Card, Stat, Stats, Tabs, ViewHeader } from '/kit/shell.js';
import { Badge, Empty, Notice } from '/kit/status.js';
import { Table } from '/kit/table.js';
import { post } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { Changes } from '/page/browse/changes.js';
import { Copies } from '/page/browse/copies.js';
import { HeldContents, LocalState } from '/page/browse/local-state.js';
import { ShareButtons } from '/page/browse/share.js';
import { startDownloads } from '/page/browse/start.js';
import { Tree } from '/page/browse/tree.js';
import { WritersDialog } from '/page/browse/writers.js';
import { SubscribeDialog } from '/page/sharing/subscriptions.js';
import { ActionButton, Pending } from '/page/widgets.js';

/** @import { Tag, Version } from '/page/agent/types.js' */

const INTERVAL_MILLIS = 10_000;
const CRUMBS = [{ label: 'Browse', href: href(['browse']) }];

/** @param {{owner: string, name: string}} props */
export function ArtifactView({ owner, name }) {
  const agent = useAgent();
  const { params } = useRoute();
  const [isSubscribing, setSubscribing] = useState(false);
  const [showsWriters, setShowsWriters] = useState(false);
  const artifact = `${owner}/${name}`;
  const { data, error } = usePoll((signal) => post('artifact', artifact, { signal }), INTERVAL_MILLIS, [artifact]);
  const header = html`<${ViewHeader} title=${artifact} crumbs=${CRUMBS} />`;
  if (!data) return html`${header}<${Pending} what="the artifact" error=${error} />`;

  /** @type {{versions: Version[], tags: Tag[]}} */
  const { versions, tags } = data;
  const wanted = Number(params.get('version')) || (tags.find((tag) => tag.name === 'latest')?.version ?? versions[0]?.number);
  const version = versions.find((candidate) => candidate.number === wanted);
  if (!version) {
    return html`${header}
      <${Empty} icon="package" title="No such version">
        It may have been removed. <a href=${href(['browse', owner, name])}>Open the latest version</a>.
      <//>`;
  }

  const tab = params.get('tab') ?? '';
  const isLatest = tags.some((tag) => tag.name === 'latest' && tag.version === version.number);
  const item = { name, reference: `${artifact}:v${version.number}`, tag: isLatest ? 'latest' : undefined, paths: [] };
  const tabs = [
    { label: 'Files', href: linkTo(version), current: tab === '' },
    { label: 'Changes', href: linkTo(version, { tab: 'changes' }), current: tab === 'changes' },
    { label: 'Versions', href: linkTo(version, { tab: 'versions' }), current: tab === 'versions', count: versions.length },
  ];
  return html`<${HeldContents}>
    <${ViewHeader}
      title=${artifact}
      crumbs=${CRUMBS}
      subtitle=${version.message ? html`<bdi class="wrap">${version.message}</bdi>` : undefined}
      badge=${html`<${LocalState} content=${version.body} />`}
    >
      <${ShareButtons} item=${item} />
      ${version.owner.toLowerCase() === agent.status.name.toLowerCase() && html`<button type="button" onClick=${() => setShowsWriters(true)}>Writers</button>`}
      <button type="button" onClick=${() => setSubscribing(true)}>Subscribe</button>
      <${ActionButton} kind="primary" icon="download" action=${() => startDownloads(agent, [item])}>Download v${version.number}<//>
    <//>
    <${Readers} artifact=${artifact} />
    <${Stats}>
      <${Stat} label="Version" value=${`v${version.number}`} hint=${tagsOf(version, tags).join(', ') || 'No tag'} />
      <${Stat} label="Size" value=${size(version.size)} hint=${count(version.files, 'file')} />
      <${Stat} label="Copies online" value=${number(version.completeCopies ?? 0)} tone=${version.completeCopies ? undefined : 'danger'} hint="Complete" />
      <${Stat} label="Pushed" value=${ago(version.time)} hint=${moment(version.time)} />
    <//>
    <${Tabs} label="Artifact" items=${tabs} />
    ${tab === 'versions' && html`<${Versions} versions=${versions} tags=${tags} />`}
    ${tab === 'changes' && html`<${Changes} artifact=${artifact} version=${version} versions=${versions} />`}
    ${tab === '' &&
    html`<${Tree}
      key=${`${item.reference}/${params.get('path')}`}
      item=${item}
      folder=${params.get('path') ?? ''}
      linkTo=${(/** @type {string} */ path) => linkTo(version, { path })}
    />`}
    ${showsWriters && html`<${WritersDialog} artifact=${artifact} onClose=${() => setShowsWriters(false)} />`}
    ${isSubscribing && html`<${SubscribeDialog} reference=${artifact} onClose=${() => setSubscribing(false)} />`}
  <//>`;
}

/** @param {{artifact: string}} props */
function Readers({ artifact }) {
  const { data } = usePoll((signal) => post('readers', artifact, { signal }), INTERVAL_MILLIS, [artifact]);
  if (!data?.isPrivate) return null;
  return html`<${Notice} tone="accent" icon="lock" title="Private">Readers: ${['the owner', 'the writers', ...data.names].join(', ')}.<//>`;
}

/** @param {{versions: Version[], tags: Tag[]}} props */
function Versions({ versions, tags }) {
  /** @type {import('/kit/table.js').Column<Version>[]} */
  const columns = [
    {
      key: 'number',
      label: 'Version',
      width: '14rem',
      sort: (version) => version.number,
      render: (version) => html`<${Name} icon="package" text=${`v${version.number}`} to=${linkTo(version)}>
        ${tagsOf(version, tags).map((tag) => html`<${Badge} tone="accent">${tag}<//>`)}
      <//>`,
    },
    { key: 'message', label: 'Message', from: 640, render: ({ message }) => html`<bdi title=${message}>${message}</bdi>` },
    { key: 'state', label: 'Status', width: '10.5rem', from: 960, render: (version) => html`<${LocalState} content=${version.body} />` },
    { key: 'size', label: 'Size', width: '6rem', align: 'end', sort: (version) => version.size, render: (version) => size(version.size) },
    {
      key: 'copies',
      label: 'Copies online',
      width: '8rem',
      align: 'end',
      render: (version, isNarrow) => html`<${Copies} copies=${version.completeCopies} isNarrow=${isNarrow} />`,
    },
    { key: 'time', label: 'Pushed', width: '8rem', render: ({ time }) => html`<time title=${moment(time)}>${ago(time)}</time>` },
  ];
  return html`<${Card} flush>
    <${Table}
      label="Versions"
      rows=${versions}
      rowKey=${(/** @type {Version} */ version) => String(version.number)}
      columns=${columns}
      defaultSort=${{ key: 'number', descending: true }}
      onOpen=${(/** @type {Version} */ version) => navigate(linkTo(version))}
    />
  <//>`;
}

/**
 * @param {Version} version
 * @param {Tag[]} tags
 */
function tagsOf(version, tags) {
  return tags.filter((tag) => tag.version === version.number).map((tag) => tag.name);
}

/**
 * @param {Version} version
 * @param {Record<string, string>} [params]
 */
function linkTo(version, params) {
  return href(['browse', version.owner, version.name], { version: String(version.number), ...params });
}
