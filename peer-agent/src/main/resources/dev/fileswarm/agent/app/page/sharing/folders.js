// The table of synced, pushed and downloaded folders: one row for each, with its path and its state.

import { ActionButton } from '/kit/action.js';
import { count } from '/kit/format.js';
import { Icon } from '/kit/icon.js';
import { matcher } from '/kit/match.js';
import { Name } from '/kit/name.js';
import { usePoll } from '/kit/poll.js';
import { html, useEffect, useMemo, useRef, useState } from '/kit/preact.js';
import { href } from '/kit/router.js';
import { Card } from '/kit/shell.js';
import { Badge, Empty } from '/kit/status.js';
import { Table } from '/kit/table.js';
import { get } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { ShareButtons } from '/page/browse/share.js';
import { isRoot, targetOf } from '/page/sharing/publish.js';
import { PushAgainDialog, UpdateDialog } from '/page/sharing/turns.js';
import { useConflicts } from '/page/sync/folder.js';
import { WatchState, folderLink } from '/page/sync/state.js';
import { Pending } from '/page/widgets.js';

/** @import { Served, ServedFolder, Watch, WorkingCopy } from '/page/agent/types.js' */
/** @import { StopSharing } from '/page/sharing/stop.js' */

/** @typedef {ServedFolder & {watch?: Watch, conflicts: number}} Row */

const INTERVAL_MILLIS = 10_000;

/** @param {{copies: Served[], query: string, reload: () => void, stopSharing: StopSharing}} props */
export function Folders({ copies, query, reload, stopSharing }) {
  const { status, watches } = useAgent();
  const self = status.name.toLowerCase();
  const conflicts = useConflicts();
  const { folders, error, refresh } = useFolders(copies);
  const [dialog, setDialog] = useState(/** @type {?{type: typeof PushAgainDialog, copy: ?WorkingCopy}} */ (null));
  if (!folders) return html`<${Pending} what="the folders" error=${error} />`;

  function close() {
    setDialog(null);
    reload();
    refresh();
  }

  /**
   * @param {Row} folder
   * @param {boolean} isNarrow
   */
  function actions(folder, isNarrow) {
    const { name, workingCopy: copy, writers, watch } = folder;
    const reference = referenceOf(folder);
    const versions = folder.versions.map((number) => `${folder.artifact}:v${number}`);
    const mayPush = writers?.some((writer) => writer.toLowerCase() === self) ?? true;
    // A watch that has stopped may serve nothing, as after an unmount.
    const ownCopies = folder.copies.length > 0 ? folder.copies : [{ origin: /** @type {const} */ ('pushed'), reference: name, path: folder.path }];
    const served = ownCopies.map((own) => ({ origin: own.origin, isTree: true, name: own.reference, path: own.path }));
    const takesTurns = copy && !watch?.sync;
    /** @type {(label: string, icon: string, type: typeof PushAgainDialog) => unknown} */
    const button = (label, icon, type) =>
      html`<button type="button" class=${isNarrow ? 'quiet small' : 'small'} aria-label=${`${label} ${name}`} title=${label} onClick=${() => setDialog({ type, copy })}>
        ${isNarrow ? html`<${Icon} name=${icon} />` : label}
      </button>`;
    return html`
      ${takesTurns && mayPush && isRoot(copy) && button('Push again', 'upload', PushAgainDialog)} ${takesTurns && button('Update', 'download', UpdateDialog)}
      ${copy && !isNarrow && html`<a class="button small" href=${linkTo(folder)} aria-label=${`History of ${name}`}>History</a>`}
      ${!isNarrow && reference && html`<${ShareButtons} item=${{ name, reference, paths: [] }} compact />`}
      <${ActionButton} kind="quiet small" icon="close" label=${`Stop sharing ${name}`} action=${() => stopSharing(served, versions)} />
    `;
  }

  const matches = matcher(query);
  return html`
    <${Card} title=${copies.some((copy) => copy.isFile) ? 'Folders, and files with versions' : 'Folders'} actions=${html`<${ActionButton} kind="small" icon="refresh" action=${refresh}>Check now<//>`} flush>
      <${Table}
        label="Shared folders"
        rows=${rowsOf(folders, watches, conflicts).filter((folder) => matches(folder.name, folder.path))}
        rowKey=${keyOf}
        columns=${[...COLUMNS, { key: 'actions', label: 'Actions', width: '21rem', actions: true, render: actions }]}
        empty=${html`<${Empty} icon="search" title="No matching folders">Try fewer words.<//>`}
      />
    <//>
    ${dialog && html`<${dialog.type} copy=${dialog.copy} onUpdate=${(/** @type {WorkingCopy} */ chosen) => setDialog({ type: UpdateDialog, copy: chosen })} onClose=${close} />`}
  `;
}

/**
 * Counting edits walks every folder, so it is not polled. It is repeated when the user returns to the window, and when the copies change.
 *
 * @param {Served[]} copies
 */
function useFolders(copies) {
  /** @type {(route: string) => (signal: AbortSignal) => Promise<ServedFolder[]>} */
  const load = (route) => (signal) => get(route, signal);
  const listed = usePoll(load('folders'), INTERVAL_MILLIS);
  const walked = usePoll(load('folders/edits'), Infinity);
  const refresh = () => Promise.all([listed.refresh(), walked.refresh()]);
  const revision = useMemo(() => JSON.stringify(copies), [copies]);
  const seen = useRef(revision);
  useEffect(() => {
    if (seen.current !== revision) refresh();
    seen.current = revision;
    addEventListener('focus', refresh);
    return () => removeEventListener('focus', refresh);
  }, [revision]);

  // A count is valid only for the version that it was made against.
  const edits = new Map(walked.data?.map((folder) => [`${folder.name} ${folder.path}`, folder.edited]));
  const folders = listed.data?.map((folder) => ({ ...folder, edited: edits.get(`${folder.name} ${folder.path}`) ?? null }));
  return { folders, error: listed.error, refresh };
}

/**
 * @param {ServedFolder[]} folders
 * @param {Watch[]} watches
 * @param {Record<string, string[]>} conflicts
 * @returns {Row[]}
 */
function rowsOf(folders, watches, conflicts) {
  const unserved = watches.filter((watch) => !folders.some((folder) => keyOf(folder) === keyOf(watch))).map(unservedFolder);
  return [...folders, ...unserved].map((folder) => {
    const watch = watches.find((candidate) => keyOf(candidate) === keyOf(folder));
    return { ...folder, watch, name: watch ? targetOf(watch) : folder.name, conflicts: (watch?.conflicts ?? conflicts[folder.path] ?? []).length };
  });
}

/**
 * @param {Watch} watch
 * @returns {ServedFolder}
 */
function unservedFolder({ artifact, path, version }) {
  const unknown = { workingCopy: null, isPrivate: null, readers: null, writers: null, edited: null, tagVersion: null, hasNewer: null };
  return { name: artifact, artifact, path, copies: [], versions: [version], isPart: false, ...unknown };
}

/** @type {import('/kit/table.js').Column<Row>[]} */
const COLUMNS = [
  {
    key: 'name',
    label: 'Name',
    width: '3fr',
    sort: (folder) => folder.name,
    render: (folder) => html`<${Name} icon=${folder.isPrivate ? 'lock' : 'folder'} text=${folder.name} to=${folder.watch?.sync ? folderLink(folder) : linkTo(folder)} />`,
  },
  { key: 'state', label: 'State', width: '13.5rem', render: stateOf },
  { key: 'path', label: 'Path', width: '4fr', sort: (folder) => folder.path, render: ({ path }) => html`<bdi class="muted" title=${path}>${path}</bdi>` },
  { key: 'readers', label: 'People', width: '2fr', from: 1000, sort: readersOf, render: readersOf },
];

/** @param {ServedFolder} folder */
function linkTo({ artifact, versions, workingCopy }) {
  return href(['browse', ...artifact.split('/')], { version: versions.at(-1), copy: workingCopy?.path });
}

/** @param {Row} folder */
function readersOf({ isPrivate, readers, watch }) {
  if (watch?.sync) return 'Its members';
  if (isPrivate === null) return 'Unknown';
  return isPrivate ? (readers?.join(', ') ?? 'Private') : 'Public';
}

/** @param {Row} folder */
function stateOf(folder) {
  const { watch, conflicts, edited, hasNewer, tagVersion } = folder;
  const conflictBadge = conflicts > 0 && html` <a class="badge-link" href=${folderLink(folder)}><${Badge} tone="warning">${count(conflicts, 'conflict')}<//></a>`;
  if (watch) return html`<${WatchState} watch=${watch} />${conflictBadge}`;
  if (hasNewer) return html`<${Badge} tone="accent">v${tagVersion} is newer<//>${edited ? ` ${edited} edited` : ''}${conflictBadge}`;
  if (edited) return html`${count(edited, 'file')} edited${conflictBadge}`;
  const otherwise = folder.workingCopy ? 'Unknown' : 'Served';
  return html`${hasNewer === null ? otherwise : 'Newest version'}${conflictBadge}`;
}

/** @param {{artifact: string, path: string}} folder */
function keyOf({ artifact, path }) {
  return `${artifact} ${path}`;
}

/**
 * Names exactly what a row has, so that its link opens no more. Null if patterns have selected its files.
 *
 * @param {ServedFolder} folder
 */
function referenceOf({ artifact, versions, isPart, workingCopy }) {
  const version = `${artifact}:v${versions.at(-1)}`;
  if (!isPart) return version;
  const part = workingCopy?.parts[0];
  return part?.path && part.include.length + part.exclude.length === 0 ? `${version}/${part.path}` : null;
}
