// One folder of a version's tree, from which files and folders can be selected and downloaded.

import { ActionButton } from '/kit/action.js';
import { FolderPath, FolderTable, joinPath } from '/kit/folder.js';
import { size } from '/kit/format.js';
import { html, useMemo, useState } from '/kit/preact.js';
import { Card } from '/kit/shell.js';
import { useAgent } from '/page/agent/state.js';
import { useIndexQuery } from '/page/browse/index-query.js';
import { downloadPath, startDownloads } from '/page/browse/start.js';
import { DownloadFolder } from '/page/download-folder.js';
import { Pending } from '/page/widgets.js';

/** @import { Child } from '/kit/folder.js' */

/**
 * Give it a key that changes with the version and the folder.
 *
 * @param {{item: {name: string, reference: string}, folder: string, linkTo: (path: string) => string, linkToFile: (path: string) => string}} props
 */
export function Tree({ item, folder, linkTo, linkToFile }) {
  const agent = useAgent();
  const { data, error } = useIndexQuery('tree', { reference: item.reference, folder });
  const [selected, setSelected] = useState(/** @type {Set<string>} */ (new Set()));

  /** @type {Child[]} */
  const chosen = useMemo(() => (data ?? []).filter((/** @type {Child} */ child) => selected.has(child.name)), [data, selected]);
  async function downloadChosen() {
    const wholeFolder = folder ? [folder] : [];
    const paths = chosen.length === data.length ? wholeFolder : chosen.map((child) => joinPath(folder, child.name));
    await startDownloads(agent, [{ ...item, paths }]);
    setSelected(new Set());
  }

  /** @param {Child} child */
  const downloadButton = ({ name, kind }) =>
    kind !== 'link' &&
    html`<${ActionButton} kind="quiet small" icon="download" label=${`Download ${name}`} action=${() => downloadPath(agent, item, joinPath(folder, name))} />`;

  return html`
    <div class="toolbar">
      <${FolderPath} top=${item.name} folder=${folder} linkTo=${linkTo} />
      ${folder && chosen.length === 0 && html`<${ActionButton} icon="download" action=${() => downloadPath(agent, item, folder)}>Download this folder<//>`}
      ${chosen.length > 0 &&
      html`<${ActionButton} kind="primary" icon="download" action=${downloadChosen}>
        Download ${chosen.length} selected (${size(chosen.reduce((sum, child) => sum + child.size, 0))})
      <//>`}
      <${DownloadFolder} />
    </div>
    <p class="muted">Open a file to preview it, see its history and restore an earlier state.</p>
    ${data
      ? html`<${Card} flush>
          <${FolderTable} rows=${data} folder=${folder} linkTo=${linkTo} linkToFile=${linkToFile} actions=${downloadButton} selected=${selected} onSelect=${setSelected} />
        <//>`
      : html`<${Pending} what="the list of files" error=${error} />`}
  `;
}
