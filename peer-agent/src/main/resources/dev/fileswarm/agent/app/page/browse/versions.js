// The versions of an artifact: who pushed each, and where it can be had.

import { ago, moment, size } from '/kit/format.js';
import { Name } from '/kit/name.js';
import { html } from '/kit/preact.js';
import { navigate } from '/kit/router.js';
import { Card } from '/kit/shell.js';
import { Badge, Notice } from '/kit/status.js';
import { Table } from '/kit/table.js';
import { pushedBy } from '/kit/version.js';
import { Copies } from '/page/browse/copies.js';
import { LocalState } from '/page/browse/local-state.js';
import { isHeld } from '/page/history/revisions.js';

/**
 * @import { Held, Tag, Version } from '/page/agent/types.js'
 * @typedef {Version & {isListed: boolean, restorable?: boolean, inFolderOnly?: boolean}} KnownVersion `restorable` is absent unless history has it
 */

/**
 * Joins the tracker's versions with those of this machine's history.
 *
 * @param {Version[]} listed
 * @param {Held['versions']} held
 * @returns {KnownVersion[]} newest first
 */
export function joinVersions(listed, held) {
  /** @type {Map<number, KnownVersion>} */
  const known = new Map(held.map(({ version, ...flags }) => [version.number, { ...version, completeCopies: null, isListed: false, ...flags }]));
  for (const version of listed) {
    const own = known.get(version.number);
    known.set(version.number, { ...version, isListed: true, ...(own?.tree === version.tree && { restorable: own.restorable, inFolderOnly: own.inFolderOnly }) });
  }
  return [...known.values()].sort((one, other) => other.number - one.number);
}

/**
 * Says what helps if no machine serves a version.
 *
 * @param {{version: KnownVersion}} props
 */
export function Availability({ version }) {
  const restore = `This machine can restore ${isHeld(version) ? 'its' : 'some of its'} files: open one, and choose Restore.`;
  if (!version.isListed) return html`<${Notice} icon="clock" title="From this machine's history">${restore}<//>`;
  if (version.completeCopies !== 0) return null;
  return html`<${Notice} tone=${isHeld(version) ? 'info' : 'warning'} title=${`No machine online serves all of v${version.number}`}>
    ${version.restorable === undefined ? `A download may have to wait. Ask ${pushedBy(version)}, who pushed it, or choose another version.` : restore}
  <//>`;
}

/** @param {{versions: KnownVersion[], tags: Tag[], linkTo: (version: Version) => string}} props */
export function Versions({ versions, tags, linkTo }) {
  /** @type {import('/kit/table.js').Column<KnownVersion>[]} */
  const columns = [
    {
      key: 'number',
      label: 'Version',
      width: '10rem',
      sort: (version) => version.number,
      render: (version) => html`<${Name} icon="package" text=${`v${version.number}`} to=${linkTo(version)}>
        ${tagsOf(version, tags).map((tag) => html`<${Badge} tone="accent">${tag}<//>`)}
      <//>`,
    },
    { key: 'message', label: 'Message', from: 800, render: ({ message }) => html`<bdi title=${message}>${message}</bdi>` },
    { key: 'writer', label: 'Pushed by', width: '7rem', sort: pushedBy, render: pushedBy },
    { key: 'history', label: 'History here', width: '7rem', render: historyOf },
    { key: 'state', label: 'Status', width: '10.5rem', from: 1100, render: (version) => html`<${LocalState} content=${version.body} />` },
    { key: 'size', label: 'Size', from: 900, width: '6rem', align: 'end', sort: (version) => version.size, render: (version) => size(version.size) },
    {
      key: 'copies',
      label: 'Copies online',
      width: '8rem',
      align: 'end',
      render: (version, isNarrow) => html`<${Copies} copies=${version.completeCopies} isNarrow=${isNarrow} />`,
    },
    { key: 'time', label: 'Pushed', width: '7rem', render: ({ time }) => html`<time title=${moment(time)}>${ago(time)}</time>` },
  ];
  return html`<${Card} flush>
    <${Table}
      label="Versions"
      rows=${versions}
      rowKey=${(/** @type {Version} */ version) => String(version.number)}
      columns=${columns}
      defaultSort=${{ key: 'number', descending: true }}
      onOpen=${(/** @type {Version} */ version) => navigate(linkTo(version))}
    />
  <//>`;
}

/**
 * @param {Version} version
 * @param {Tag[]} tags
 */
export function tagsOf(version, tags) {
  return tags.filter((tag) => tag.version === version.number).map((tag) => tag.name);
}

/**
 * @param {KnownVersion} version
 * @param {boolean} isNarrow
 */
function historyOf({ restorable, inFolderOnly }, isNarrow) {
  if (restorable === undefined) return isNarrow ? '' : html`<span class="muted">Not kept</span>`;
  return restorable ? html`<${Badge} tone="success">Restorable<//>` : html`<${Badge} tone="warning">${inFolderOnly ? 'Only in the folder' : 'Partly kept'}<//>`;
}
