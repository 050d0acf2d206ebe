// The list of offered files, and a search that also finds pushed folders and the files inside them.

import { Command, CopyButton } from '/kit/copy.js';
import { ago, moment, offerCommand, size } from '/kit/format.js';
import { Icon } from '/kit/icon.js';
import { isSearch, parseSearch } from '/kit/match.js';
import { sortBy } from '/kit/order.js';
import { usePoll } from '/kit/poll.js';
import { html } from '/kit/preact.js';
import { href, setParams, useRoute } from '/kit/router.js';
import { SearchField } from '/kit/search.js';
import { Card, Tabs, ViewHeader } from '/kit/shell.js';
import { Empty } from '/kit/status.js';
import { Table } from '/kit/table.js';
import { removeOffer } from './actions.js';
import { request } from './api.js';
import { ArtifactTable, currentVersion } from './artifacts.js';
import { Copies } from './copies.js';
import { GatewayLink, offerUrl } from './gateway.js';
import { describeLength, ListTable, Pending, useList } from './list.js';
import { PathResults, usePathSearch } from './paths.js';
import { useSession } from './session.js';

/** @import { Column } from '/kit/table.js' */
/** @import { Artifact, Content, Offer } from './api.js' */

const COPIES_REFRESH_MILLIS = 10_000;

/** A row that scrolls by faster than this asks the tracker nothing. */
const COPIES_DELAY_MILLIS = 150;

const FIRST_ROWS_OF_A_KIND = 3;
const FIRST_ROWS_REFRESH_MILLIS = 3_000;

/** @typedef {{name: string, url: string, icon: 'file' | 'folder', owner: string, size: number}} FirstRow */

/** @type {Column<FirstRow>[]} */
const FIRST_COLUMNS = [
  { key: 'name', label: 'Name', width: '3fr', render: (row) => html`<${Icon} name=${row.icon} /> <a href=${row.url}><bdi>${row.name}</bdi></a>` },
  { key: 'size', label: 'Size', width: '6.5rem', align: 'end', render: (row) => size(row.size) },
  { key: 'owner', label: 'Owner', width: '1.5fr', render: (row) => row.owner },
];

/** @type {Column<Offer>[]} */
const COLUMNS = [
  { key: 'name', label: 'Name', width: '3fr', sort: (offer) => offer.name, render: (offer) => html`<bdi>${offer.name}</bdi>` },
  { key: 'size', label: 'Size', width: '6.5rem', align: 'end', sort: (offer) => offer.size, render: (offer) => size(offer.size) },
  {
    key: 'copies',
    label: 'Copies online',
    width: '8rem',
    align: 'end',
    render: (offer, isNarrow) => html`<${LiveCopies} content=${offer.content} withUnit=${isNarrow} />`,
  },
  {
    key: 'owner',
    label: 'Owner',
    width: '1.5fr',
    sort: (offer) => offer.owner,
    render: (offer) => html`<${Owner} offer=${offer} />`,
  },
  {
    key: 'offered',
    label: 'Offered',
    width: '7rem',
    from: 860,
    sort: (offer) => Date.parse(offer.offeredAt),
    render: (offer) => html`<span class="muted" title=${moment(offer.offeredAt)}>${ago(offer.offeredAt)}</span>`,
  },
];

export function FilesView() {
  const { tracker, overview } = useSession();
  const { params } = useRoute();
  const typed = params.get('q') ?? '';
  const q = isSearch(typed) ? typed : '';
  const search = parseSearch(q);
  const list = useList(['offers'], search);
  /** @type {import('./list.js').List<Artifact>} */
  const artifacts = useList(q && !search.extension ? ['artifacts'] : null, { q });
  const paths = usePathSearch(q);
  const pathCount = paths.data?.items.length;
  const isOnlyPaths = q !== '' && params.get('kind') === 'paths';
  const showsArtifacts = !isOnlyPaths && Boolean(artifacts.items?.length);
  const showsOffers = !isOnlyPaths && !((pathCount || showsArtifacts) && list.items?.length === 0);
  const tabs = [
    { label: 'All', href: href(['files'], { q }), current: !isOnlyPaths },
    { label: 'In folders', href: href(['files'], { q, kind: 'paths' }), current: isOnlyPaths, count: pathCount },
  ];

  /** @param {Offer} offer */
  const renderActions = (offer) => html`
    <${GatewayLink} url=${offerUrl(tracker, offer)} name=${offer.name} />
    <${CopyButton} compact label="Copy download command" text=${offerCommand(offer)} />
    ${overview.operator &&
    html`<button type="button" class="quiet small" title="Remove" aria-label="Remove ${offer.name}" onClick=${() => removeOffer(offer).then(list.refresh)}>
      <${Icon} name="trash" />
    </button>`}
  `;
  const empty = q
    ? html`<${Empty} title="No offered file matches">Search matches the beginnings of words. Try fewer or shorter words.<//>`
    : html`<${NoOffers} />`;
  return html`
    <${ViewHeader} title="Files" />
    <div class="toolbar">
      <${SearchField} label="Search files" value=${typed} onSearch=${(/** @type {string} */ text) => setParams({ q: text })} />
      <span class="muted" role="status">${showsOffers && describeLength(list, 'file')}</span>
    </div>
    ${q && html`<${Tabs} label="Kinds" items=${tabs} />`}
    ${showsArtifacts && html`<${Card} title="Folders" flush><${ArtifactTable} list=${artifacts} /><//>`}
    ${showsOffers &&
    html`<${Card} title=${showsArtifacts ? 'Offered files' : undefined} flush>
      <${ListTable}
        label="Files"
        list=${list}
        rowKey=${(/** @type {Offer} */ offer) => `${offer.owner}/${offer.content}/${offer.name}`}
        columns=${[...COLUMNS, { key: 'actions', label: 'Actions', width: tracker.gatewayUrl ? '7.5rem' : '5rem', actions: true, render: renderActions }]}
        defaultSort=${{ key: 'name' }}
        empty=${empty}
      />
    <//>`}
    ${q && html`<${PathResults} search=${paths} />`}
  `;
}

/**
 * The first offers and the folders that were pushed last.
 *
 * @param {{artifacts?: Artifact[]}} props
 */
export function FirstFiles({ artifacts }) {
  const params = { limit: FIRST_ROWS_OF_A_KIND };
  const { data, error } = usePoll((signal) => request('GET', ['offers'], { params, signal }), FIRST_ROWS_REFRESH_MILLIS);
  if (!data || !artifacts) return html`<${Pending} what="files" error=${error} />`;
  const folders = sortBy(artifacts, (artifact) => Date.parse(currentVersion(artifact).time), true).slice(0, FIRST_ROWS_OF_A_KIND);
  const rows = [
    ...data.items.map((/** @type {Offer} */ offer) => ({ ...offer, key: `${offer.owner}/${offer.content}/${offer.name}`, icon: 'file', url: href(['files'], { q: offer.name }) })),
    ...folders.map((artifact) => {
      const { owner, name } = artifact;
      const key = `${owner}/${name}`;
      return { key, name: key, owner, size: currentVersion(artifact).size, icon: 'folder', url: href(['files', owner, name]) };
    }),
  ];
  return html`<${Table} label="Files" rows=${rows} rowKey=${(/** @type {{key: string}} */ row) => row.key} columns=${FIRST_COLUMNS} empty=${html`<${NoOffers} />`} />`;
}

function NoOffers() {
  return html`<${Empty} icon="file" title="No offered files yet">Search to find the files in pushed folders, or offer one from any machine.<${Command} text="fileswarm offer FILE" /><//>`;
}

/** @param {{offer: Offer}} props */
function Owner({ offer: { owner, online, agentless } }) {
  if (agentless) return html`${owner} <span class="muted" title="Offered through the REST API. No agent serves this offer.">(no agent)</span>`;
  return html`${owner}${!online && html` <span class="muted">(offline)</span>`}`;
}

/**
 * Counting copies costs the tracker a query for each file, so only rendered rows ask.
 *
 * @param {{content: string, withUnit: boolean}} props
 */
function LiveCopies({ content, withUnit }) {
  /**
   * @param {AbortSignal} signal
   * @returns {Promise<Content>}
   */
  async function load(signal) {
    await new Promise((resolve) => setTimeout(resolve, COPIES_DELAY_MILLIS));
    return request('GET', ['contents', content], { signal });
  }

  const { data } = usePoll(load, COPIES_REFRESH_MILLIS, [content]);
  if (!data) return html`<span class="muted">…</span>`;
  return html`
    <span title="${data.holders} online with at least a part, ${data.completeHolders} with all of it">
      <${Copies} copies=${data.completeHolders} withUnit=${withUnit} />
    </span>
  `;
}
