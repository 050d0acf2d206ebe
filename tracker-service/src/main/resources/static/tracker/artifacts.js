// The list of artifacts.

import { Command } from '/kit/copy.js';
import { ago, moment, number, size } from '/kit/format.js';
import { isSearch } from '/kit/match.js';
import { html } from '/kit/preact.js';
import { href, navigate, setParams, useRoute } from '/kit/router.js';
import { SearchField } from '/kit/search.js';
import { Card, ViewHeader } from '/kit/shell.js';
import { Empty } from '/kit/status.js';
import { Copies } from './copies.js';
import { describeLength, ListTable, useList } from './list.js';
import { PrivateBadge } from './readers.js';

/** @import { Column } from '/kit/table.js' */
/** @import { Artifact, Version } from './api.js' */

/**
 * @param {Artifact} artifact
 * @returns {Version} the version tagged "latest", or else the newest
 */
export function currentVersion(artifact) {
  return /** @type {Version} */ (artifact.latest?.version ?? artifact.newest);
}

/**
 * The columns that describe a version.
 *
 * @template T
 * @param {(row: T) => Version} of
 * @returns {Column<T>[]}
 */
export function versionColumns(of) {
  return [
    { key: 'size', label: 'Size', width: '6.5rem', align: 'end', sort: (row) => of(row).size, render: (row) => size(of(row).size) },
    { key: 'files', label: 'Files', width: '5.5rem', align: 'end', from: 800, sort: (row) => of(row).files, render: (row) => number(of(row).files) },
    {
      key: 'copies',
      label: 'Copies online',
      width: '8.5rem',
      align: 'end',
      sort: (row) => of(row).completeCopies,
      render: (row, isNarrow) => html`<${Copies} copies=${of(row).completeCopies} withUnit=${isNarrow} />`,
    },
    {
      key: 'pushed',
      label: 'Pushed',
      width: '7.5rem',
      align: 'end',
      from: 640,
      sort: (row) => Date.parse(of(row).time),
      render: (row) => html`<span class="muted" title=${moment(of(row).time)}>${ago(of(row).time)}</span>`,
    },
  ];
}

/** @param {Artifact} artifact */
const fullName = (artifact) => `${artifact.owner}/${artifact.name}`;

/** @param {Artifact} artifact */
const link = (artifact) => href(['artifacts', artifact.owner, artifact.name]);

/** @type {Column<Artifact>[]} */
const COLUMNS = [
  {
    key: 'name',
    label: 'Name',
    sort: fullName,
    render: (artifact) =>
      html`<a href=${link(artifact)}><span class="muted">${artifact.owner}/</span><bdi>${artifact.name}</bdi></a> ${artifact.private && html`<${PrivateBadge} />`}`,
  },
  { key: 'version', label: 'Version', width: '5rem', align: 'end', render: (artifact) => `v${currentVersion(artifact).number}` },
  ...versionColumns(currentVersion),
];

export function ArtifactsView() {
  const q = useRoute().params.get('q') ?? '';
  const list = useList(['artifacts'], { q: isSearch(q) ? q : '' });
  const empty = q
    ? html`<${Empty} title="No artifact matches">Search matches the beginnings of words. Try fewer or shorter words.<//>`
    : html`<${Empty} icon="package" title="No artifacts yet">
        An artifact is a folder with versions. Push one from any machine.<${Command} text="fileswarm push FOLDER" />
      <//>`;
  return html`
    <${ViewHeader} title="Artifacts" />
    <div class="toolbar">
      <${SearchField} label="Search artifacts" value=${q} onSearch=${(/** @type {string} */ text) => setParams({ q: text })} />
      <span class="muted" role="status">${describeLength(list, 'artifact')}</span>
    </div>
    <${Card} flush><${ArtifactTable} list=${list} empty=${empty} /><//>
  `;
}

/** @param {{list: import('./list.js').List<Artifact>, empty?: import('/kit/preact.js').View}} props */
export function ArtifactTable({ list, empty }) {
  return html`<${ListTable}
    label="Artifacts"
    list=${list}
    rowKey=${fullName}
    columns=${COLUMNS}
    defaultSort=${{ key: 'name' }}
    onOpen=${(/** @type {Artifact} */ artifact) => navigate(link(artifact))}
    empty=${empty}
  />`;
}
