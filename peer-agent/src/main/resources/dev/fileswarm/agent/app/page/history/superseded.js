// What an update has done to the files that were there.

import { html } from '/kit/preact.js';
import { href } from '/kit/router.js';
import { pathGroups } from '/page/sharing/path-groups.js';

/** @import { Superseded } from '/page/agent/types.js' */

const LABELS = {
  setAside: 'of yours renamed. Pushes leave such names out.',
  replaced: 'replaced',
  removed: 'removed',
  notKept: 'not kept, because history has no room',
};

/** @param {{reports: {reference: string, superseded?: Superseded}[]}} props one for each part of the folder */
export function SupersededFiles({ reports }) {
  const parts = reports.flatMap(({ superseded }) => superseded ?? []);
  const [, owner, name, version] = /^(.+?)\/(.+?):v(\d+)/.exec(parts.find(({ former }) => former)?.former ?? '') ?? [];
  return html`
    ${pathGroups('What happened to the former files', parts, LABELS)}
    ${version && html`<p>To get one back, open it in <a href=${href(['browse', owner, name], { version })}>the files of v${version}</a>.</p>`}
  `;
}
