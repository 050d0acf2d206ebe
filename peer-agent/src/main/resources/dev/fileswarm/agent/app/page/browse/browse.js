// The Browse view: every artifact, every file that a peer online offers, and a search inside pushed folders.

import { ActionButton } from '/kit/action.js';
import { ago, count, size } from '/kit/format.js';
import { isSearch, matcher } from '/kit/match.js';
import { Name } from '/kit/name.js';
import { usePoll } from '/kit/poll.js';
import { html, useMemo, useState } from '/kit/preact.js';
import { href, navigate, setParams, useRoute } from '/kit/router.js';
import { SearchField } from '/kit/search.js';
import { Card, Tabs, ViewHeader } from '/kit/shell.js';
import { Empty, Notice } from '/kit/status.js';
import { Table } from '/kit/table.js';
import { post } from '/page/agent/api.js';
import { useArtifacts, useFiles } from '/page/agent/lists.js';
import { useAgent } from '/page/agent/state.js';
import { Copies, FileCopies, copiesOf, useCopyCounting } from '/page/browse/copies.js';
import { HeldContents, LocalState } from '/page/browse/local-state.js';
import { PathResults, usePathSearch } from '/page/browse/paths.js';
import { ShareButtons } from '/page/browse/share.js';
import { startDownloads } from '/page/browse/start.js';
import { DownloadFolder } from '/page/download-folder.js';
import { ShareFolderButton } from '/page/sync/start.js';
import { Pending } from '/page/widgets.js';

/**
 * @import { OfferedFile, Version } from '/page/agent/types.js'
 * @import { Wanted } from '/page/browse/start.js'
 */

/**
 * An artifact's latest version, or a file with all the machines that offer it under one name. `agents` counts the owners that have an agent.
 * `detail` tells files of one name apart.
 *
 * @typedef {{key: string, name: string, owners: string[], agents: number, content: string, size: number, version?: Version, detail?: string}} Row
 */

const SEARCH_INTERVAL_MILLIS = 30_000;
const SHORT_ID_DIGITS = 12;

const KINDS = [
  { key: '', label: 'All' },
  { key: 'artifacts', label: 'Folders' },
  { key: 'files', label: 'Files' },
  { key: 'paths', label: 'In folders' },
];

/** @type {import('/kit/table.js').Column<Row>[]} */
const COLUMNS = [
  {
    key: 'name',
    label: 'Name',
    sort: (row) => row.name,
    render: (row, isNarrow) =>
      row.version
        ? html`<${Name} icon=${row.version.attributes.private ? 'lock' : 'package'} text=${isNarrow ? row.key : row.name} to=${linkTo(row.version)}><span class="muted">v${row.version.number}${row.version.attributes.private && ', private'}</span><//>`
        : html`<${Name} icon="file" text=${row.name}>${row.detail && html`<span class="muted">${row.detail}</span>`}${row.agents === 0 && html`<span class="muted" title="Offered through the REST API. No agent serves this offer.">no agent</span>`}<//>`,
  },
  { key: 'state', label: 'Status', width: '10.5rem', render: (row) => html`<${LocalState} content=${row.content} />` },
  { key: 'size', label: 'Size', width: '6rem', align: 'end', sort: (row) => row.size, render: (row) => size(row.size) },
  { key: 'owner', label: 'Owner', width: '8rem', from: 440, sort: (row) => row.owners[0], render: (row) => row.owners.join(', ') },
  {
    key: 'copies',
    label: 'Copies online',
    width: '8rem',
    align: 'end',
    from: 840,
    sort: (row) => (row.version ? (row.version.completeCopies ?? 0) : copiesOf(row.content, row.agents)),
    render: (row, isNarrow) =>
      row.version
        ? html`<${Copies} copies=${row.version.completeCopies} isNarrow=${isNarrow} />`
        : html`<${FileCopies} content=${row.content} owners=${row.agents} isNarrow=${isNarrow} />`,
  },
  { key: 'actions', label: 'Actions', width: '7.5rem', actions: true, render: (row, isNarrow) => html`<${RowActions} row=${row} isNarrow=${isNarrow} />` },
];

export function BrowseView() {
  const agent = useAgent();
  const { params } = useRoute();
  const typed = params.get('q') ?? '';
  const query = isSearch(typed) ? typed : '';
  const kinds = KINDS.filter(({ key }) => query || key !== 'paths');
  const kind = kinds.find(({ key }) => key === params.get('kind'))?.key ?? '';
  const files = useFiles();
  const artifacts = useArtifacts();
  const isTruncated = files.data?.isTruncated ?? false;
  const searched = useTrackerSearch(isTruncated ? query : '');
  const paths = usePathSearch(query);
  const [selected, setSelected] = useState(/** @type {Set<string>} */ (new Set()));
  useCopyCounting();

  const all = useMemo(
    () => [...(artifacts.data ?? []).map(artifactRow), ...fileRows([...(files.data?.files ?? []), ...(searched ?? [])])],
    [artifacts.data, files.data, searched],
  );
  const found = useMemo(() => {
    const matches = matcher(query);
    return all.filter((row) => matches(row.name, ...row.owners));
  }, [all, query]);
  const rows = useMemo(() => (kind ? found.filter((row) => kind === (row.version ? 'artifacts' : 'files')) : found), [found, kind]);
  const chosen = useMemo(() => rows.filter((row) => selected.has(row.key)), [rows, selected]);
  const totals = useMemo(() => totalsOf(found), [found]);
  const isCurrent = agent.isConnected && !artifacts.error;

  async function downloadChosen() {
    await startDownloads(agent, chosen.map(wantedOf));
    setSelected(new Set());
  }
  const pathCount = paths.data?.items.length;
  const tabs = kinds.map(({ key, label }) => ({
    label,
    href: href(['browse'], { q: query, kind: key }),
    current: key === kind,
    count: key === 'paths' ? pathCount : undefined,
  }));
  const showsPaths = query !== '' && (kind === '' || kind === 'paths');
  const showsRows = kind !== 'paths' && !(showsPaths && pathCount && rows.length === 0);
  const summary = isCurrent ? totals : 'As last seen, and perhaps incomplete';
  const subtitle = showsRows ? summary : 'Files inside pushed folders';

  return html`
    <${ViewHeader} title="Browse" subtitle=${files.data && subtitle}><${DownloadFolder} /><${ShareFolderButton} /><//>
    <${Tabs} label="Kinds" items=${tabs} />
    <div class="toolbar">
      <${SearchField} label="Search files" value=${typed} onSearch=${(/** @type {string} */ q) => setParams({ q })} />
      ${chosen.length > 0 &&
      html`<${ActionButton} kind="primary" icon="download" action=${downloadChosen}>Download ${chosen.length} selected<//>`}
    </div>
    ${isTruncated && html`<${Notice} tone="info">The tracker has more files than this list holds. A search covers all of them.<//>`}
    ${files.data && agent.isConnected && artifacts.error && html`<${Pending} what="folders" error=${artifacts.error} />`}
    ${!files.data || (all.length === 0 && !artifacts.data && !artifacts.error)
      ? html`<${Pending} what="files" error=${files.error} />`
      : showsRows &&
        html`<${HeldContents}>
          <${Card} flush>
            <${Table}
              label="Files and folders"
              rows=${rows}
              rowKey=${keyOf}
              rowName=${(/** @type {Row} */ row) => row.name}
              columns=${COLUMNS}
              defaultSort=${{ key: 'name' }}
              selected=${selected}
              onSelect=${setSelected}
              onOpen=${(/** @type {Row} */ row) => row.version && navigate(linkTo(row.version))}
              empty=${html`<${NoRows} isCurrent=${isCurrent} isFiltered=${Boolean(query || all.length)} />`}
            />
          <//>
        <//>`}
    ${showsPaths && html`<${PathResults} search=${paths} />`}
  `;
}

/** @param {{isCurrent: boolean, isFiltered: boolean}} props */
function NoRows({ isCurrent, isFiltered }) {
  const sharing = href(['sharing']);
  if (!isCurrent) {
    return html`<${Empty} icon="offline" title="The list is not available">It needs the tracker. <a href=${sharing}>Sharing</a> lists what this machine has.<//>`;
  }
  if (isFiltered) return html`<${Empty} icon="search" title="No file or folder matches">Search matches the beginnings of words. Try fewer words, or another tab. Files are listed only while their owner is online.<//>`;
  return html`<${Empty} icon="folder" title="Nothing is shared yet">
    <a href=${sharing}>Share a file or folder</a>, or run <code>fileswarm push FOLDER</code> on another machine.
  <//>`;
}

/** @param {{row: Row, isNarrow: boolean}} props */
function RowActions({ row, isNarrow }) {
  const agent = useAgent();
  const item = wantedOf(row);
  return html`
    ${!isNarrow && html`<${ShareButtons} item=${item} compact />`}
    <${ActionButton} kind="quiet small" icon="download" label=${`Download ${row.name}`} action=${() => startDownloads(agent, [item])} />
  `;
}

/**
 * @param {string} words empty for no search
 * @returns {?OfferedFile[] | undefined}
 */
function useTrackerSearch(words) {
  return usePoll(async (signal) => (words ? post('search', words, { signal }) : null), SEARCH_INTERVAL_MILLIS, [words]).data;
}

/**
 * @param {Version} version
 * @returns {Row}
 */
function artifactRow(version) {
  const { owner, name, body } = version;
  return { key: `${owner}/${name}`, name, owners: [owner], agents: 1, content: body, size: version.size, version };
}

/** @param {OfferedFile[]} offers */
function fileRows(offers) {
  const contents = new Map(offers.map(({ name, content }) => [name, content]));
  const ambiguous = new Set(offers.filter(({ name, content }) => contents.get(name) !== content).map(({ name }) => name));
  /** @type {Map<string, Row>} */
  const rows = new Map();
  for (const { name, owner, content, size: bytes, agentless, offeredAt } of offers) {
    const key = `${content} ${name}`;
    const detail = ambiguous.has(name) ? content.slice(0, SHORT_ID_DIGITS) + (offeredAt ? `, ${ago(offeredAt)}` : '') : '';
    const row = rows.get(key) ?? { key, name, owners: [], agents: 0, content, size: bytes, detail };
    rows.set(key, row);
    if (row.owners.includes(owner)) continue;
    row.owners.push(owner);
    if (!agentless) row.agents++;
  }
  return [...rows.values()];
}

/** @param {Row[]} rows */
function totalsOf(rows) {
  const artifacts = rows.filter((row) => row.version).length;
  const bytes = rows.reduce((sum, row) => sum + row.size, 0);
  return `${count(artifacts, 'folder')} and ${count(rows.length - artifacts, 'file')}, ${size(bytes)} in total`;
}

/**
 * @param {Row} row
 * @returns {Wanted}
 */
function wantedOf({ key, name, content, version }) {
  return version ? { name, reference: `${key}:v${version.number}`, tag: 'latest', paths: [] } : { name, content };
}

/** @param {Row} row */
function keyOf(row) {
  return row.key;
}

/** @param {Version} version */
function linkTo(version) {
  return href(['browse', version.owner, version.name]);
}
