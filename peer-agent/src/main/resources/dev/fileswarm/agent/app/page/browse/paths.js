// Searches inside pushed folders, and downloads a match or its folder.

import { ActionButton } from '/kit/action.js';
import { placeOf } from '/kit/folder.js';
import { FoundPaths, referenceOf } from '/kit/found-paths.js';
import { usePoll } from '/kit/poll.js';
import { html } from '/kit/preact.js';
import { href } from '/kit/router.js';
import { Notice } from '/kit/status.js';
import { Refusal, post } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { downloadPath } from '/page/browse/start.js';
import { Pending } from '/page/widgets.js';

/** @import { Found, FoundPath } from '/kit/found-paths.js' */
/** @import { Polled } from '/kit/poll.js' */

const INTERVAL_MILLIS = 5_000;

/**
 * @param {string} words empty for no search
 * @returns {Polled<?Found>}
 */
export function usePathSearch(words) {
  return usePoll(async (signal) => (words ? post('paths', words, { signal }) : null), INTERVAL_MILLIS, [words]);
}

/** @param {{search: Polled<?Found>}} props */
export function PathResults({ search: { data, error } }) {
  const agent = useAgent();
  if (error instanceof Refusal && error.code === 'tracker-too-old') return html`<${Notice}>${error.message}<//>`;
  if (!data) return html`<${Pending} what="the files in folders" error=${error} />`;

  /** @param {FoundPath} file */
  function actions(file) {
    const version = { name: file.name, reference: `${file.owner}/${file.name}:latest`, tag: 'latest' };
    const shown = placeOf(referenceOf(file));
    return html`
      <${ActionButton} kind="quiet small" icon="folder-download" label=${`Download the folder ${shown.path}`} action=${() => downloadPath(agent, version, placeOf(file.path).path)} />
      <${ActionButton} kind="quiet small" icon="download" label=${`Download ${shown.file}`} action=${() => downloadPath(agent, version, file.path)} />
    `;
  }
  return html`<${FoundPaths} found=${data} linkTo=${linkTo} actions=${actions} />`;
}

/** @param {FoundPath} file */
function linkTo({ owner, name, version, path }) {
  return href(['browse', owner, name], { version, ...placeOf(path) });
}
