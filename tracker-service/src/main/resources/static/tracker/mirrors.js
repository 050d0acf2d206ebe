// What members have mirrored from the Hugging Face hub.

import { Command } from '/kit/copy.js';
import { ago, count, moment, number, size } from '/kit/format.js';
import { matcher } from '/kit/match.js';
import { html, useMemo } from '/kit/preact.js';
import { href, navigate, setParams, useRoute } from '/kit/router.js';
import { SearchField } from '/kit/search.js';
import { Card, ViewHeader } from '/kit/shell.js';
import { Empty } from '/kit/status.js';
import { Copies } from './copies.js';
import { ListTable, useList } from './list.js';

/** @import { Column } from '/kit/table.js' */
/** @import { List } from './list.js' */

/** @typedef {{mirror: string, repository: string, name: string, value: string, path: string, time: number, completeCopies: number}} MirrorRecord */

/**
 * A file, or the files that one mirror has fetched of a repository.
 *
 * @typedef {{key: string, name: string, mirror: string, files: number, bytes: number, copies: number, time: number}} Row
 */

const RECORDS = ['mirror-records'];

/**
 * @param {MirrorRecord} record
 * @returns {Row}
 */
function fileRow({ name, path, mirror, value, completeCopies, time }) {
  return { key: name, name: path, mirror, files: 1, bytes: Number(value.split('-')[1]), copies: completeCopies, time };
}

/**
 * @param {MirrorRecord[]} records
 * @returns {Row[]} each with the copies of its rarest file
 */
function repositoryRows(records) {
  /** @type {Map<string, Row>} */
  const rows = new Map();
  for (const record of records) {
    const key = `${record.mirror} ${record.repository}`;
    const file = fileRow(record);
    const row = rows.get(key) ?? { ...file, key, name: record.repository, files: 0, bytes: 0 };
    row.files += 1;
    row.bytes += file.bytes;
    row.copies = Math.min(row.copies, file.copies);
    row.time = Math.max(row.time, file.time);
    rows.set(key, row);
  }
  return [...rows.values()];
}

/** @param {Row} row */
const link = (row) => href(['mirrors', row.mirror, row.name]);

/** @param {Row} row */
const rowKey = (row) => row.key;

/** @param {Row} row */
function fetched(row) {
  const time = new Date(row.time).toISOString();
  return html`<span class="muted" title=${moment(time)}>${ago(time)}</span>`;
}

/** @type {Column<Row>[]} */
const SHARED_COLUMNS = [
  { key: 'size', label: 'Size', width: '6.5rem', align: 'end', sort: (row) => row.bytes, render: (row) => size(row.bytes) },
  {
    key: 'copies',
    label: 'Copies online',
    width: '8.5rem',
    align: 'end',
    sort: (row) => row.copies,
    render: (row, isNarrow) => html`<${Copies} copies=${row.copies} withUnit=${isNarrow} />`,
  },
  { key: 'fetched', label: 'Fetched', width: '7.5rem', align: 'end', from: 640, sort: (row) => row.time, render: fetched },
];

/** @type {Column<Row>[]} */
const REPOSITORY_COLUMNS = [
  { key: 'name', label: 'Repository', sort: (row) => row.name, render: (row) => html`<a href=${link(row)}>${row.name}</a>` },
  { key: 'mirror', label: 'Mirror', width: '9rem', sort: (row) => row.mirror, render: (row) => row.mirror },
  { key: 'files', label: 'Files', width: '5.5rem', align: 'end', from: 800, sort: (row) => row.files, render: (row) => number(row.files) },
  ...SHARED_COLUMNS,
];

/** @type {Column<Row>[]} */
const FILE_COLUMNS = [{ key: 'name', label: 'File', sort: (row) => row.name, render: (row) => html`<bdi>${row.name}</bdi>` }, ...SHARED_COLUMNS];

export function MirrorsView() {
  const q = useRoute().params.get('q') ?? '';
  const files = /** @type {List<MirrorRecord>} */ (useList(RECORDS));
  const patterns = /** @type {List<MirrorRecord>} */ (useList(RECORDS, { kind: 'patterns' }));
  const mirrors = patterns.items?.filter((record) => record.value) ?? [];
  const rows = useMemo(() => {
    const matches = matcher(q);
    return files.items && repositoryRows(files.items).filter((row) => matches(row.name));
  }, [files.items, q]);
  const empty = q
    ? html`<${Empty} title="No repository matches">Try a shorter part of its name.<//>`
    : html`<${Empty} icon="download" title="Nothing mirrored yet">
        A mirror fetches a model from Hugging Face when a client first asks for it.
        ${mirrors.length === 0 && html`<${Command} text="fileswarm gateway --mirror 'hf://ORG/*'" />`}
      <//>`;
  return html`
    <${ViewHeader} title="Mirrors" />
    ${mirrors.length > 0 &&
    html`<${Card}>${mirrors.map(({ mirror, value }) => html`<p class="wrap" key=${mirror}><strong>${mirror}</strong> allows <code>${value}</code></p>`)}<//>`}
    <div class="toolbar">
      <${SearchField} label="Search repositories" value=${q} onSearch=${(/** @type {string} */ text) => setParams({ q: text })} />
      <span class="muted" role="status">${rows && count(rows.length, 'repository', 'repositories')}</span>
    </div>
    <${Card} flush>
      <${ListTable}
        label="Mirrored repositories"
        list=${files}
        rows=${rows}
        rowKey=${rowKey}
        columns=${REPOSITORY_COLUMNS}
        defaultSort=${{ key: 'name' }}
        onOpen=${(/** @type {Row} */ row) => navigate(link(row))}
        empty=${empty}
      />
    <//>
  `;
}

/** @param {{mirror: string, repository: string}} props */
export function MirroredRepositoryView({ mirror, repository }) {
  const files = /** @type {List<MirrorRecord>} */ (useList(RECORDS, { mirror, repository }));
  const rows = useMemo(() => files.items?.map(fileRow), [files.items]);
  return html`
    <${ViewHeader} title=${repository} />
    <${Card} title=${`Files fetched by ${mirror}`} flush>
      <${ListTable}
        label="Mirrored files"
        list=${files}
        rows=${rows}
        rowKey=${rowKey}
        columns=${FILE_COLUMNS}
        defaultSort=${{ key: 'name' }}
        empty=${html`<${Empty} title="No files">This mirror has fetched nothing of this repository.<//>`}
      />
    <//>
  `;
}
