// One folder of a version's tree, from which files and folders can be selected and downloaded.

import { number, size } from '/kit/format.js';
import { html, useMemo, useState } from '/kit/preact.js';
import { navigate } from '/kit/router.js';
import { Card } from '/kit/shell.js';
import { Empty } from '/kit/status.js';
import { Table } from '/kit/table.js';
import { joinPath, useAgent } from '/page/agent/state.js';
import { useIndexQuery } from '/page/browse/index-query.js';
import { startDownloads } from '/page/browse/start.js';
import { DownloadFolder } from '/page/download-folder.js';
import { ActionButton, Name, Pending } from '/page/widgets.js';

/** @typedef {{name: string, kind: 'folder' | 'file' | 'link', size: number, files: number}} Child */

/**
 * Give it a key that changes with the version and the folder.
 *
 * @param {{item: {name: string, reference: string}, folder: string, linkTo: (path: string) => string}} props
 */
export function Tree({ item, folder, linkTo }) {
  const agent = useAgent();
  const { data, error } = useIndexQuery('tree', { reference: item.reference, folder });
  const [selected, setSelected] = useState(/** @type {Set<string>} */ (new Set()));
  const columns = useMemo(() => columnsFor((name) => linkTo(joinPath(folder, name))), []);

  /** @type {Child[]} */
  const chosen = useMemo(() => (data ?? []).filter((/** @type {Child} */ child) => selected.has(child.name)), [data, selected]);
  async function downloadChosen() {
    const wholeFolder = folder ? [folder] : [];
    const paths = chosen.length === data.length ? wholeFolder : chosen.map((child) => joinPath(folder, child.name));
    await startDownloads(agent, [{ ...item, paths }]);
    setSelected(new Set());
  }

  const names = folder ? folder.split('/') : [];
  return html`
    <div class="toolbar">
      <nav class="tree-path" aria-label="Folder">
        ${[item.name, ...names].map((name, depth) =>
          depth === names.length
            ? html`<bdi aria-current="location">${name}</bdi>`
            : html`<a href=${linkTo(names.slice(0, depth).join('/'))}><bdi>${name}</bdi></a><span aria-hidden="true">/</span>`,
        )}
      </nav>
      ${chosen.length > 0 &&
      html`<${ActionButton} kind="primary" icon="download" action=${downloadChosen}>
        Download ${chosen.length} selected (${size(chosen.reduce((sum, child) => sum + child.size, 0))})
      <//>`}
      <${DownloadFolder} />
    </div>
    ${data
      ? html`<${Card} flush>
          <${Table}
            label="Files of this version"
            rows=${data}
            rowKey=${nameOf}
            rowName=${nameOf}
            columns=${columns}
            defaultSort=${{ key: 'name' }}
            selected=${selected}
            onSelect=${setSelected}
            onOpen=${(/** @type {Child} */ child) => child.kind === 'folder' && navigate(linkTo(joinPath(folder, child.name)))}
            empty=${html`<${Empty} icon="folder" title="Nothing in this folder"><a href=${linkTo('')}>Go to the top folder</a>.<//>`}
          />
        <//>`
      : html`<${Pending} what="the list of files" error=${error} />`}
  `;
}

/**
 * @param {(name: string) => string} linkTo
 * @returns {import('/kit/table.js').Column<Child>[]}
 */
function columnsFor(linkTo) {
  return [
    {
      key: 'name',
      label: 'Name',
      sort: ({ kind, name }) => `${kind === 'folder' ? 'a' : 'b'} ${name}`,
      render: ({ kind, name }) => html`<${Name} icon=${kind} text=${name} to=${kind === 'folder' ? linkTo(name) : undefined} />`,
    },
    {
      key: 'files',
      label: 'Files',
      width: '6rem',
      align: 'end',
      from: 640,
      sort: (child) => child.files,
      render: (child) => (child.kind === 'folder' ? number(child.files) : ''),
    },
    { key: 'size', label: 'Size', width: '7rem', align: 'end', sort: (child) => child.size, render: (child) => size(child.size) },
  ];
}

/** @param {Child} child */
function nameOf(child) {
  return child.name;
}
