// The files inside pushed folders: the results of a search, and the view of one folder.

import { CopyButton } from '/kit/copy.js';
import { FolderPath, FolderTable, joinPath, placeOf } from '/kit/folder.js';
import { shellWord } from '/kit/format.js';
import { FoundPaths, referenceOf } from '/kit/found-paths.js';
import { parseSearch } from '/kit/match.js';
import { usePoll } from '/kit/poll.js';
import { html, useMemo } from '/kit/preact.js';
import { href, useRoute } from '/kit/router.js';
import { Card, ViewHeader } from '/kit/shell.js';
import { Notice } from '/kit/status.js';
import { request, statusOf, token } from './api.js';
import { GatewayLink } from './gateway.js';
import { Pending, useList } from './list.js';

/** @import { Child } from '/kit/folder.js' */
/** @import { Found, FoundPath } from '/kit/found-paths.js' */
/** @import { Polled } from '/kit/poll.js' */
/** @import { List } from './list.js' */

const REFRESH_MILLIS = 5_000;
const MAX_RESULTS = 1_000;

/**
 * @param {string} q empty for no search
 * @returns {Polled<?Found>}
 */
export function usePathSearch(q) {
  const params = { ...parseSearch(q), limit: MAX_RESULTS };
  return usePoll(async (signal) => (q && token.value ? request('GET', ['paths'], { params, signal }) : null), REFRESH_MILLIS, [q]);
}

/** @param {{search: Polled<?Found>}} props */
export function PathResults({ search: { data, error } }) {
  if (!token.value) return html`<${SignInNotice} />`;
  // Trackers of several releases may share one address.
  if (statusOf(error) === 404) return html`<${Notice}>The tracker that answered is too old to search inside pushed folders. Upgrade it.<//>`;
  if (!data) return html`<${Card} flush><${Pending} what="the files in folders" error=${error} /><//>`;
  return html`<${FoundPaths}
    found=${data}
    linkTo=${(/** @type {FoundPath} */ file) => href(['files', file.owner, file.name], placeOf(file.path))}
    actions=${(/** @type {FoundPath & {url?: string}} */ file) => html`<${RowActions} reference=${referenceOf(file)} url=${file.url} />`}
  />`;
}

/** @param {{owner: string, name: string}} props */
export function FolderView({ owner, name }) {
  const folder = useRoute().params.get('path') ?? '';
  /** @type {List<{name: string, folder: boolean, files: number, size: number}>} */
  const list = useList(token.value ? ['paths', owner, name] : null, { path: folder });
  const rows = useMemo(() => list.items?.map((entry) => ({ ...entry, kind: entry.folder ? 'folder' : 'file' })), [list.items]);
  const reference = [owner, name, folder].filter(Boolean).join('/');
  const linkTo = (/** @type {string} */ path) => href(['files', owner, name], { path });
  const actions = (/** @type {Child & {url?: string}} */ child) => html`<${RowActions} reference=${joinPath(reference, child.name)} url=${child.url} />`;
  const entries =
    rows && statusOf(list.error) !== 404
      ? html`<${FolderTable} key=${folder} rows=${rows} folder=${folder} linkTo=${linkTo} actions=${actions} actionsWidth="5rem" onEndReached=${list.loadMore} />`
      : html`<${Pending} what="the folder" error=${list.error} />`;
  return html`
    <${ViewHeader} title=${`${owner}/${name}`} crumbs=${[{ label: 'Files', href: href(['files']) }]} subtitle="The current version, as its publisher has listed it">
      <a class="button" href=${href(['artifacts', owner, name])}>Versions</a>
      <${CopyCommand} reference=${reference} />
    <//>
    <div class="toolbar"><${FolderPath} top=${name} folder=${folder} linkTo=${linkTo} /></div>
    ${token.value ? html`<${Card} flush>${entries}<//>` : html`<${SignInNotice} />`}
  `;
}

/** @param {{reference: string, url?: string}} props */
function RowActions({ reference, url }) {
  return html`<${GatewayLink} url=${url} name=${reference} /><${CopyCommand} reference=${reference} compact />`;
}

/** @param {{reference: string, compact?: boolean}} props */
function CopyCommand({ reference, compact }) {
  return html`<${CopyButton} compact=${compact} label="Copy download command" text=${`fileswarm get ${shellWord(reference)}`} />`;
}

function SignInNotice() {
  const signIn = html`<a class="button" href=${href(['sign-in'], { next: location.hash })}>Sign in</a>`;
  return html`<${Notice} icon="lock" actions=${signIn}>
    To see the files inside pushed folders, sign in with any machine's token, or run <code>fileswarm page</code> on a machine that has joined.
  <//>`;
}
