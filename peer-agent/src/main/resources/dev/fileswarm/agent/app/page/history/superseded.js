// What an update has done to the files that were there, and which of them the version lacks.

import { html } from '/kit/preact.js';
import { href } from '/kit/router.js';
import { pathGroups } from '/page/sharing/path-groups.js';

/** @import { Extras, Superseded } from '/page/agent/types.js' */

const LABELS = {
  setAside: 'of yours renamed. Pushes leave such names out.',
  replaced: 'replaced',
  removed: 'removed',
  notKept: 'left in the folder under these names, because history could not take them',
};

const EXTRA_LABELS = {
  files: 'that the version lacks',
  unpublished: 'among them not pushed from this folder',
};

/** @param {{reports: {reference: string, superseded?: Superseded, extra?: Extras}[]}} props one for each part of the folder */
export function SupersededFiles({ reports }) {
  const parts = reports.flatMap(({ superseded }) => superseded ?? []);
  const extras = reports.flatMap(({ extra }) => extra ?? []);
  const [, owner, name, version] = /^(.+?)\/(.+?):v(\d+)/.exec(parts.find(({ former }) => former)?.former ?? '') ?? [];
  return html`
    ${pathGroups('What happened to the former files', parts, LABELS)}
    ${version && html`<p>To get one back, open it in <a href=${href(['browse', owner, name], { version })}>the files of v${version}</a>.</p>`}
    ${pathGroups('The folder still has other files', extras, EXTRA_LABELS)}
    ${extras.map(({ command }) => html`<p class="wrap">To move them to history, run <code>${command}</code></p>`)}
  `;
}
