// The paths that differ between a version and an earlier one.

import { number, size } from '/kit/format.js';
import { Name } from '/kit/name.js';
import { html, useMemo } from '/kit/preact.js';
import { setParams, useRoute } from '/kit/router.js';
import { Card } from '/kit/shell.js';
import { Badge, Empty } from '/kit/status.js';
import { Table } from '/kit/table.js';
import { useIndexQuery } from '/page/browse/index-query.js';
import { Pending } from '/page/widgets.js';

/**
 * @import { Version } from '/page/agent/types.js'
 * @typedef {{path: string, kind: 'added' | 'changed' | 'removed', size: number, previousSize: ?number, isFile: boolean}} Change
 */

const KINDS = {
  added: { label: 'Added', tone: 'success' },
  changed: { label: 'Changed', tone: 'info' },
  removed: { label: 'Removed', tone: 'danger' },
};

/** @type {import('/kit/table.js').Column<Change>[]} */
const COLUMNS = [
  {
    key: 'kind',
    label: 'Change',
    width: '7rem',
    sort: (change) => change.kind,
    render: ({ kind }) => html`<${Badge} tone=${KINDS[kind].tone}>${KINDS[kind].label}<//>`,
  },
  {
    key: 'size',
    label: 'Size',
    width: '11rem',
    align: 'end',
    sort: (change) => change.size,
    render: (change) => (change.previousSize === null ? '' : `${size(change.previousSize)} → `) + size(change.size),
  },
];

/** @param {{artifact: string, version: Version, versions: Version[], linkToFile: (path: string, version: Version) => string}} props `versions` has the newest first */
export function Changes({ artifact, version, versions, linkToFile }) {
  const { params } = useRoute();
  const earlier = versions.filter((candidate) => candidate.number < version.number);
  const base = earlier.find((candidate) => String(candidate.number) === params.get('since')) ?? earlier[0];
  if (!base) return html`<${Card}><${Empty} icon="package" title="This is the first version">Changes appear here after the next push.<//><//>`;
  const linkTo = (/** @type {Change} */ { kind, path, isFile }) => (isFile ? linkToFile(path, kind === 'removed' ? base : version) : undefined);
  return html`<${ChangeList} linkTo=${linkTo} from=${`${artifact}:v${base.number}`} to=${`${artifact}:v${version.number}`}>
    <label class="row">
      Compare with
      <select value=${base.number} onChange=${(/** @type {any} */ event) => setParams({ since: event.target.value })}>
        ${earlier.map((candidate) => html`<option value=${candidate.number}>v${candidate.number}</option>`)}
      </select>
    </label>
  <//>`;
}

/** @param {{from: string, to: string, linkTo: (change: Change) => string | undefined, children: import('/kit/preact.js').View}} props */
function ChangeList({ from, to, linkTo, children }) {
  const { data, error } = useIndexQuery('changes', { from, to });
  const summary = useMemo(() => data && summarize(data), [data]);
  /** @type {import('/kit/table.js').Column<Change>} */
  const pathColumn = { key: 'path', label: 'Path', sort: (change) => change.path, render: (change) => html`<${Name} icon="file" text=${change.path} to=${linkTo(change)} />` };
  return html`
    <div class="toolbar">${children}<span class="muted">${summary}</span></div>
    ${data
      ? html`<${Card} flush>
          <${Table}
            label="Changes"
            rows=${data}
            rowKey=${(/** @type {Change} */ change) => `${change.kind} ${change.path}`}
            columns=${[pathColumn, ...COLUMNS]}
            defaultSort=${{ key: 'path' }}
            empty=${html`<${Empty} icon="check" title="No differences">Both versions have the same files.<//>`}
          />
        <//>`
      : html`<${Pending} what="the changes" error=${error} />`}
  `;
}

/** @param {Change[]} changes */
function summarize(changes) {
  return Object.keys(KINDS)
    .map((kind) => `${number(changes.filter((change) => change.kind === kind).length)} ${kind}`)
    .join(', ');
}
