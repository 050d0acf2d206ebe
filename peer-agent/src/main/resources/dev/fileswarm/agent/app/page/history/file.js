// The view of one file: its history, and the preview and the changes of one state.

import { ActionButton } from '/kit/action.js';
import { placeOf } from '/kit/folder.js';
import { printable } from '/kit/format.js';
import { usePoll } from '/kit/poll.js';
import { html, useState } from '/kit/preact.js';
import { href, useRoute } from '/kit/router.js';
import { Card, ViewHeader } from '/kit/shell.js';
import { Empty } from '/kit/status.js';
import { post } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { useIndexQuery } from '/page/browse/index-query.js';
import { downloadPath } from '/page/browse/start.js';
import { useHeld } from '/page/history/held.js';
import { Preview, TextChanges } from '/page/history/preview.js';
import { RestoreDialog } from '/page/history/restore.js';
import { Revisions, idOf, isHeld, keyOf, titleOf } from '/page/history/revisions.js';
import { LinkButton } from '/page/links/create.js';
import { Pending } from '/page/widgets.js';

/** @import { ArtifactFile, Held, Revision, WorkingCopy } from '/page/agent/types.js' */

const INTERVAL_MILLIS = 10_000;

/**
 * Shows the route's `revision`, or else the file in its `version`, or else the last state that can be restored.
 *
 * @param {{owner: string, name: string, path: string}} props
 */
export function FileView({ owner, name, path }) {
  const agent = useAgent();
  const { params } = useRoute();
  const file = { artifact: `${owner}/${name}`, path };
  const held = useHeld(file.artifact);
  /** @type {import('/kit/poll.js').Polled<Revision[]>} */
  const history = usePoll((signal) => post('history/revisions', file, { signal }), INTERVAL_MILLIS, [file.artifact, path]);
  const [restoring, setRestoring] = useState(/** @type {?Revision} */ (null));

  const place = placeOf(path);
  const origin = { version: params.get('version'), copy: params.get('copy') };
  const crumbs = [
    { label: 'Browse', href: href(['browse']) },
    { label: file.artifact, href: href(['browse', owner, name], origin) },
    ...(place.path ? [{ label: printable(place.path), href: href(['browse', owner, name], { ...origin, ...place }) }] : []),
  ];
  const header = { title: printable(place.file), crumbs };
  if (![held, history].every(({ data, error }) => data || error)) return html`<${ViewHeader} ...${header} /><${Pending} what="the file" />`;

  const revisions = history.data ?? [];
  const revision = revisions.find((candidate) => keyOf(candidate) === params.get('revision')) ?? revisionIn(Number(origin.version), revisions, held.data);
  const number = params.has('revision') && revision ? revision.version?.number : (origin.version ?? revision?.version?.number);
  const isFile = Boolean(revision ? revision.content : number);
  const kept = isFile && revision && isHeld(revision) ? revision : null;
  const version = { name, reference: `${file.artifact}:v${number}` };
  const copies = (held.data?.copies ?? []).filter(({ parts: [root] }) => root.path === '' || `${path}/`.startsWith(`${root.path}/`));

  function contents() {
    if (kept) return html`<${KeptState} file=${file} revision=${kept} base=${baseOf(kept, revisions)} />`;
    if (isFile && number) return html`<${PublishedState} reference=${version.reference} path=${path} />`;
    return html`<${Card}><${Empty} icon="trash" title="The file is not there">Choose another state from its history.<//><//>`;
  }

  function closeDialog() {
    setRestoring(null);
    history.refresh();
  }

  return html`
    <${ViewHeader} ...${header}>
      ${isFile && number && html`<${LinkButton} target=${{ artifact: `${version.reference}/${path}` }} />`}
      ${isFile && number && html`<${ActionButton} icon="download" action=${() => downloadPath(agent, version, path)}>Download<//>`}
      ${kept && copies.length > 0 && html`<${RestoreButton} key=${revisions.length + Number(Boolean(restoring))} file=${file} revision=${kept} copies=${copies} onClick=${() => setRestoring(kept)} />`}
    <//>
    <div class="file-view">
      <${Card} title="History" flush>
        ${history.data ? html`<${Revisions} revisions=${revisions} current=${revision} />` : html`<${Pending} what="the history" error=${history.error} />`}
      <//>
      <div class="stack">${contents()}</div>
    </div>
    ${restoring && html`<${RestoreDialog} file=${file} revision=${restoring} copies=${copies} onClose=${closeDialog} />`}
  `;
}

/**
 * Is left out if the only copy has that state already.
 *
 * @param {{file: ArtifactFile, revision: Revision, copies: WorkingCopy[], onClick: () => void}} props
 */
function RestoreButton({ file, revision, copies, onClick }) {
  const [{ artifact, path }] = copies;
  const { data: isPresent, error } = useIndexQuery('history/present', { file: { ...file, artifact }, revision: idOf(revision), folder: path });
  if (copies.length === 1 && isPresent !== false && !error) return null;
  return html`<button type="button" class="primary" onClick=${onClick}>Restore ${titleOf(revision).toLowerCase()}</button>`;
}

/** @param {{file: ArtifactFile, revision: Revision, base?: Revision}} props */
function KeptState({ file, revision, base }) {
  const { data, error } = useIndexQuery('history/revision', { file, revision: idOf(revision), base: base && idOf(base) });
  if (!data) return html`<${Pending} what="the file" error=${error} />`;
  return html`
    ${base && data.hunks && html`<${Card} title=${`Changes since ${titleOf(base).toLowerCase()}`} flush><${TextChanges} hunks=${data.hunks} /><//>`}
    <${Card} title=${`Preview of ${titleOf(revision).toLowerCase()}`} flush><${Preview} name=${file.path} preview=${data.preview} /><//>
  `;
}

/** @param {{reference: string, path: string}} props */
function PublishedState({ reference, path }) {
  const { data, error } = useIndexQuery('preview', { reference, path });
  if (!data) return html`<${Pending} what="the file" error=${error} />`;
  return html`<${Card} title=${`Preview of ${reference.split(':')[1]}`} flush><${Preview} name=${path} preview=${data} /><//>`;
}

/**
 * Returns the state of the file in a version, if history lists that version.
 *
 * @param {number} number 0 for the last state that can be restored
 * @param {Revision[]} revisions newest first
 * @param {Held} [held]
 */
function revisionIn(number, revisions, held) {
  if (!number) return revisions.find(isHeld);
  if (!held?.versions.some(({ version }) => version.number === number)) return undefined;
  return revisions.find(({ version }) => version && version.number <= number);
}

/**
 * Returns the state to compare with. No version builds on an overwritten edit.
 *
 * @param {Revision} revision
 * @param {Revision[]} revisions newest first
 */
function baseOf(revision, revisions) {
  return revisions.slice(revisions.indexOf(revision) + 1).find((older) => older.content && isHeld(older) && older.change !== 'DISCARDED');
}
