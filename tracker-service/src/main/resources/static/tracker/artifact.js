// One artifact: its tags with their rollouts, its readers, its archives, and its versions.

import { ActionButton } from '/kit/action.js';
import { CopyButton } from '/kit/copy.js';
import { shellWord } from '/kit/format.js';
import { Icon } from '/kit/icon.js';
import { html } from '/kit/preact.js';
import { href, navigate } from '/kit/router.js';
import { Card, ViewHeader } from '/kit/shell.js';
import { Empty, Notice } from '/kit/status.js';
import { pushedBy } from '/kit/version.js';
import { removeArtifact } from './actions.js';
import { statusOf, token } from './api.js';
import { Archives } from './archives.js';
import { versionColumns } from './artifacts.js';
import { describeLength, ListTable, Pending, useList } from './list.js';
import { Readers } from './readers.js';
import { RolloutTable } from './rollouts.js';
import { useSession } from './session.js';

/** @import { Column } from '/kit/table.js' */
/** @import { Version } from './api.js' */

/** @type {Column<Version>[]} */
const COLUMNS = [
  {
    key: 'number',
    label: 'Version',
    sort: (version) => version.number,
    render: (version) => html`<b class="version">v${version.number}</b><bdi class="muted">${version.message}</bdi>`,
  },
  { key: 'writer', label: 'Pushed by', width: '9rem', sort: pushedBy, render: pushedBy },
  ...versionColumns((/** @type {Version} */ version) => version),
];

/** @param {{owner: string, name: string}} props */
export function ArtifactView({ owner, name }) {
  const { operator } = useSession().overview;
  const versions = useList(['artifacts', owner, name, 'versions']);
  const rollouts = useList(['rollouts'], { owner, name });
  const title = `${owner}/${name}`;
  const crumbs = [{ label: 'Artifacts', href: href(['artifacts']) }];
  if (!versions.items || statusOf(versions.error) === 404) {
    return html`
      <${ViewHeader} title=${title} crumbs=${crumbs} />
      <${Card} flush><${Pending} what="the artifact" error=${versions.error} /><//>
    `;
  }

  async function remove() {
    if (await removeArtifact(owner, name)) navigate(href(['artifacts']));
  }

  return html`
    <${ViewHeader} title=${title} crumbs=${crumbs} subtitle=${describeLength(versions, 'version')}>
      <a class="button" href=${href(['files', owner, name])}><${Icon} name="folder" />Browse files</a>
      <${CopyButton} label="Copy download command" text=${`fileswarm get ${shellWord(title)}`} />
      ${operator && html`<${ActionButton} kind="danger" icon="trash" action=${remove}>Remove<//>`}
    <//>
    <${Card} title="Tags" flush>
      <${RolloutTable}
        list=${rollouts}
        byTag
        empty=${html`<${Empty} icon="rollout" title="No tags">Machines can subscribe only to a tag. The next push sets one.<//>`}
      />
    <//>
    ${token.value && html`<${Readers} owner=${owner} name=${name} />`}
    <${Archives} owner=${owner} name=${name} />
    ${versions.items.some((/** @type {Version} */ version) => version.completeCopies === 0) &&
    html`<${Notice}>A download of a version with no copy waits until a machine serves it. The machine that pushed it may still have it in its history.<//>`}
    <${Card} title="Versions" flush>
      <${ListTable}
        label="Versions"
        list=${versions}
        rowKey=${(/** @type {Version} */ version) => String(version.number)}
        columns=${COLUMNS}
        defaultSort=${{ key: 'number', descending: true }}
      />
    <//>
  `;
}
