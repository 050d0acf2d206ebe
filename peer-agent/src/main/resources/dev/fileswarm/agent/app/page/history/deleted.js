// The files that a working copy lacks and history has, which can be restored together.

import { ago, count, moment, size } from '/kit/format.js';
import { matcher } from '/kit/match.js';
import { Name } from '/kit/name.js';
import { usePoll } from '/kit/poll.js';
import { html, useMemo, useState } from '/kit/preact.js';
import { SearchField } from '/kit/search.js';
import { Card } from '/kit/shell.js';
import { Empty } from '/kit/status.js';
import { Table } from '/kit/table.js';
import { post } from '/page/agent/api.js';
import { CopyChoice, useChosenCopy } from '/page/history/held.js';
import { RestoreTask } from '/page/history/restore.js';
import { Pending } from '/page/widgets.js';

/**
 * @import { WorkingCopy } from '/page/agent/types.js'
 * @typedef {{path: string, size: number, time: ?string, isSettledConflict: boolean}} DeletedFile
 */

const INTERVAL_MILLIS = 10_000;

/** @param {{copies: WorkingCopy[], linkToFile: (path: string) => string}} props */
export function DeletedFiles({ copies, linkToFile }) {
  const copy = useChosenCopy(copies);
  if (!copy) return html`<${Card}><${Empty} icon="folder" title="This machine has no copy of the folder" /><//>`;
  return html`<${CopyChoice} copies=${copies} /><${DeletedList} key=${copy.path} copy=${copy} linkToFile=${linkToFile} />`;
}

/** @param {{copy: WorkingCopy, linkToFile: (path: string) => string}} props */
function DeletedList({ copy, linkToFile }) {
  const id = { artifact: copy.artifact, folder: copy.path };
  /** @type {import('/kit/poll.js').Polled<DeletedFile[]>} */
  const { data, error, refresh } = usePoll((signal) => post('history/deleted', id, { signal }), INTERVAL_MILLIS);
  const [query, setQuery] = useState('');
  const [selected, setSelected] = useState(/** @type {Set<string>} */ (new Set()));
  const [restoring, setRestoring] = useState(/** @type {?string[]} */ (null));
  const matches = matcher(query);
  const rows = useMemo(() => data?.filter(({ path }) => matches(path)), [data, query]);
  if (!rows) return html`<${Pending} what="the deleted files" error=${error} />`;

  function closeDialog() {
    setRestoring(null);
    setSelected(new Set());
    refresh();
  }

  const ticked = rows.filter(({ path }) => selected.has(path));
  const chosen = ticked.length > 0 ? ticked : rows.filter(({ isSettledConflict }) => !isSettledConflict);
  return html`
    <div class="toolbar">
      <${SearchField} label="Filter by folder or name" value=${query} onSearch=${setQuery} />
      ${chosen.length > 0 &&
      html`<button type="button" class="primary" onClick=${() => setRestoring(chosen.map(({ path }) => path))}>
        Restore ${count(chosen.length, ticked.length > 0 ? 'selected file' : 'file')}
      </button>`}
    </div>
    <${Card} flush>
      <${Table}
        label="Deleted files"
        rows=${rows}
        rowKey=${(/** @type {DeletedFile} */ file) => file.path}
        columns=${columnsFor(linkToFile)}
        defaultSort=${{ key: 'path' }}
        selected=${selected}
        onSelect=${setSelected}
        empty=${html`<${Empty} icon="trash" title=${query ? 'No matching files' : 'No deleted files'}>Files are listed while this machine can restore them.<//>`}
      />
    <//>
    ${restoring &&
    html`<${RestoreTask} title="Restore deleted files" route="history/deleted/restore" request=${{ copy: id, paths: restoring }} copy=${copy} onClose=${closeDialog} />`}
  `;
}

/**
 * @param {(path: string) => string} linkToFile
 * @returns {import('/kit/table.js').Column<DeletedFile>[]}
 */
function columnsFor(linkToFile) {
  return [
    { key: 'path', label: 'Path', sort: ({ path }) => path, render: ({ path }) => html`<${Name} icon="file" text=${path} to=${linkToFile(path)} />` },
    { key: 'size', label: 'Size', width: '7rem', align: 'end', sort: (file) => file.size, render: (file) => size(file.size) },
    {
      key: 'time',
      label: 'Deleted',
      width: '10rem',
      sort: ({ time }) => (time ? Date.parse(time) : Number.MAX_SAFE_INTEGER),
      render: ({ time }) => (time ? html`<time title=${moment(time)}>${ago(time)}</time>` : 'Only in this copy'),
    },
  ];
}
