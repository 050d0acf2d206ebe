// The Sharing view: everything that this machine serves, its subscriptions and its mounts.

import { ActionButton } from '/kit/action.js';
import { abridge, count, size } from '/kit/format.js';
import { Icon } from '/kit/icon.js';
import { matcher } from '/kit/match.js';
import { Name } from '/kit/name.js';
import { naturalOrder } from '/kit/order.js';
import { html, useMemo, useState } from '/kit/preact.js';
import { href, setParams, useRoute } from '/kit/router.js';
import { SearchField } from '/kit/search.js';
import { Card, Tabs, ViewHeader } from '/kit/shell.js';
import { Badge, Empty, Notice } from '/kit/status.js';
import { Table } from '/kit/table.js';
import { toast } from '/kit/toast.js';
import { post } from '/page/agent/api.js';
import { useServed } from '/page/agent/lists.js';
import { useAgent } from '/page/agent/state.js';
import { ShareButtons } from '/page/browse/share.js';
import { RequestFilesDialog } from '/page/links/create.js';
import { Links } from '/page/links/list.js';
import { Folders } from '/page/sharing/folders.js';
import { Mounts } from '/page/sharing/mounts.js';
import { OfferDialog } from '/page/sharing/offer.js';
import { PushDialog, targetOf } from '/page/sharing/publish.js';
import { chooseWithdrawn, wordsFor } from '/page/sharing/stop.js';
import { Subscriptions } from '/page/sharing/subscriptions.js';
import { UpdateDialog } from '/page/sharing/turns.js';
import { ShareFolderButton } from '/page/sync/start.js';
import { WatchProblem } from '/page/sync/state.js';
import { Pending } from '/page/widgets.js';

/** @import { Served, Watch, WorkingCopy } from '/page/agent/types.js' */
/** @import { StopSharing } from '/page/sharing/stop.js' */

/** @type {Record<string, {label: string, tone: string}>} */
const ORIGINS = {
  offered: { label: 'Offered', tone: 'accent' },
  downloaded: { label: 'Downloaded', tone: 'neutral' },
};

/** @param {{tab?: string}} props */
export function SharingView({ tab }) {
  const { data, error, reload } = useServed();
  const [dialog, setDialog] = useState(/** @type {?{type: Function, copy?: WorkingCopy}} */ (null));
  const { watches } = useAgent();
  const totals = useMemo(() => data && totalsOf(data, watches), [data, watches.map((watch) => `${watch.artifact} ${watch.sync}`).join()]);
  const OtherTab = tab === 'subscriptions' ? Subscriptions : tab === 'mounts' ? Mounts : null;
  const tabs = [
    { label: 'Shared', href: href(['sharing']), current: !OtherTab },
    { label: 'Subscriptions', href: href(['sharing', 'subscriptions']), current: tab === 'subscriptions' },
    { label: 'Mounts', href: href(['sharing', 'mounts']), current: tab === 'mounts' },
  ];
  function close() {
    setDialog(null);
    reload();
  }
  const update = (/** @type {WorkingCopy} */ copy) => setDialog({ type: UpdateDialog, copy });
  const shared = data ? html`<${Shared} items=${data} reload=${reload} />` : html`<${Pending} what="the shared files" error=${error} />`;
  return html`
    <${ViewHeader} title="Sharing" subtitle=${totals}>
      <button type="button" onClick=${() => setDialog({ type: RequestFilesDialog })}><${Icon} name="link" />Request files</button>
      <button type="button" onClick=${() => setDialog({ type: OfferDialog })}><${Icon} name="file" />Offer files</button>
      <button type="button" onClick=${() => setDialog({ type: PushDialog })}><${Icon} name="package" />Push a folder</button>
      <${ShareFolderButton} />
    <//>
    <${Tabs} label="Sharing" items=${tabs} />
    ${OtherTab ? html`<${OtherTab} />` : shared}
    ${dialog && html`<${dialog.type} copy=${dialog.copy} onUpdate=${update} onClose=${close} />`}
  `;
}

/**
 * An artifact counts once, however many versions and copies of it are served. The size is left out unless it is known for everything,
 * which it is not for a synced folder or a part of a version.
 *
 * @param {Served[]} items
 * @param {Watch[]} watches
 */
function totalsOf(items, watches) {
  const trees = items.filter((item) => item.isTree).sort((a, b) => naturalOrder(a.name, b.name));
  const newest = new Map(trees.map((item) => [item.name.replace(/:v\d+$/, ''), item]));
  const served = [...newest.values(), ...items.filter((item) => !item.isTree)];
  const files = served.filter((item) => item.isFile).length;
  const folders = served.length - files + new Set(watches.map((watch) => watch.artifact).filter((artifact) => !newest.has(artifact))).size;
  if (folders + files === 0) return 'This machine shares no folders or files';
  const counts = [folders > 0 && count(folders, 'folder'), files > 0 && count(files, 'file')].filter(Boolean).join(' and ');
  const isSizeKnown = served.every((item) => item.isComplete) && watches.every((watch) => !watch.sync && newest.has(watch.artifact));
  return `This machine shares ${counts}${isSizeKnown ? `, ${size(served.reduce((sum, item) => sum + item.size, 0))} in total` : ''}`;
}

/** @param {{items: Served[], reload: () => void}} props */
function Shared({ items, reload }) {
  const { gatewayCacheBytes, watches } = useAgent();
  const query = useRoute().params.get('q') ?? '';
  const [selected, setSelected] = useState(/** @type {Set<string>} */ (new Set()));
  const copies = useMemo(() => items.filter((item) => item.isTree), [items]);
  const hasFolders = copies.length + watches.length > 0;
  const rows = useMemo(() => {
    const matches = matcher(query);
    return items.filter((item) => !item.isTree && matches(item.name, item.path));
  }, [items, query]);
  const chosen = useMemo(() => rows.filter((item) => selected.has(keyOf(item))), [rows, selected]);

  /** @type {StopSharing} */
  async function stopSharing(candidates, meant = []) {
    const withdrawn = await chooseWithdrawn(candidates, meant, items, watches);
    if (withdrawn.length === 0) return;
    const stopped = await post('withdrawals', { paths: wordsFor(withdrawn) });
    toast(stopped.names.length > 0 ? `Stopped sharing ${abridge(stopped.names, 3)}.` : 'This machine no longer shares that.');
    for (const text of stopped.stillServed) toast(text, 'danger');
    setSelected(new Set());
    reload();
  }

  const columns = useMemo(() => columnsFor(stopSharing), [items]);

  return html`
    ${gatewayCacheBytes > 0 && html`<${Notice}>The gateway's cache uses ${size(gatewayCacheBytes)}. Machines download from it too.<//>`}
    ${watches.map((watch) => html`<${WatchProblem} key=${targetOf(watch)} watch=${watch} />`)}
    <div class="toolbar">
      <${SearchField} label="Search shared files" value=${query} onSearch=${(/** @type {string} */ q) => setParams({ q })} />
      ${chosen.length > 0 && html`<${ActionButton} icon="close" action=${() => stopSharing(chosen)}>Stop sharing ${chosen.length} selected<//>`}
    </div>
    ${hasFolders && html`<${Folders} copies=${copies} query=${query} reload=${reload} stopSharing=${stopSharing} />`}
    ${(rows.length > 0 || !hasFolders) &&
    html`<${Card} title="Files" flush>
      <${Table}
        label="Shared files"
        rows=${rows}
        rowKey=${keyOf}
        rowName=${(/** @type {Served} */ item) => item.name}
        columns=${columns}
        defaultSort=${{ key: 'name' }}
        selected=${selected}
        onSelect=${setSelected}
        empty=${query
          ? html`<${Empty} icon="search" title="No matches">Try fewer words.<//>`
          : html`<${Empty} icon="share" title=${gatewayCacheBytes > 0 ? 'Only the cache is shared' : 'This machine shares nothing yet'}>
              Share a folder to work on it together, push one to publish its versions, or offer single files. What you download is shared too.
            <//>`}
      />
    <//>`}
    <${Links} />
  `;
}

/**
 * @param {StopSharing} stopSharing
 * @returns {import('/kit/table.js').Column<Served>[]}
 */
function columnsFor(stopSharing) {
  return [
    {
      key: 'name',
      label: 'Name',
      sort: (item) => item.name,
      render: (item) => html`<${Name} icon="file" text=${item.name} />`,
    },
    {
      key: 'origin',
      label: 'Origin',
      width: '8rem',
      sort: (item) => item.origin,
      render: ({ origin }) => html`<${Badge} tone=${ORIGINS[origin].tone}>${ORIGINS[origin].label}<//>`,
    },
    { key: 'size', label: 'Size', width: '9.5rem', align: 'end', sort: (item) => item.size, render: (item) => size(item.size) },
    { key: 'path', label: 'Path', from: 800, sort: (item) => item.path, render: ({ path }) => html`<bdi class="muted" title=${path}>${path}</bdi>` },
    {
      key: 'actions',
      label: 'Actions',
      width: '7.5rem',
      actions: true,
      render: (item, isNarrow) => html`
        ${!isNarrow && html`<${ShareButtons} item=${item} compact />`}
        <${ActionButton} kind="quiet small" icon="close" label=${`Stop sharing ${item.name}`} action=${() => stopSharing([item])} />
      `,
    },
  ];
}

/** @param {Served} item */
function keyOf(item) {
  return `${item.origin} ${item.name} ${item.path}`;
}
