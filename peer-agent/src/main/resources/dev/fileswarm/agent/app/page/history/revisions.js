// The list of a file's states in this machine's history.

import { ago, moment, size } from '/kit/format.js';
import { html } from '/kit/preact.js';
import { setParams } from '/kit/router.js';
import { Badge, Empty } from '/kit/status.js';
import { pushedBy } from '/kit/version.js';

/** @import { Revision } from '/page/agent/types.js' */

const VERBS = { ADDED: 'Added', CHANGED: 'Changed', MOVED: 'Moved here', REMOVED: 'Deleted' };

/** @param {{revisions: Revision[], current?: Revision}} props */
export function Revisions({ revisions, current }) {
  if (revisions.length === 0) {
    return html`<${Empty} icon="clock" title="No history on this machine">A machine keeps the history of the folders that it has pushed or downloaded.<//>`;
  }
  return html`<ol class="revisions">
    ${revisions.map(
      (revision) => html`<li key=${keyOf(revision)}>
        <button type="button" class="quiet" aria-current=${revision === current} onClick=${() => setParams({ revision: keyOf(revision) })}>
          <span><b>${titleOf(revision)}</b> ${describe(revision)}</span>
          ${revision.version?.message && html`<bdi class="truncate">${revision.version.message}</bdi>`}
          <span class="muted">
            <time title=${moment(revision.time)}>${ago(revision.time)}</time>${revision.content && `, ${size(revision.size)} `}
            ${revision.content && !revision.restorable && html`<${Badge} tone="warning">${whyNotRestorable(revision)}<//>`}
          </span>
        </button>
      </li>`,
    )}
  </ol>`;
}

/** @param {Revision} revision */
function whyNotRestorable({ inFolderOnly, outOfRoom }) {
  if (inFolderOnly) return 'Only in the folder';
  return outOfRoom ? 'Gone for want of room' : 'Not kept here';
}

/**
 * Whether this machine can read the state now.
 *
 * @param {{restorable?: boolean, inFolderOnly?: boolean}} state
 */
export function isHeld({ restorable, inFolderOnly }) {
  return Boolean(restorable || inFolderOnly);
}

/** @param {Revision} revision */
export function keyOf({ version, content }) {
  return version ? `v${version.number}` : content;
}

/**
 * Names a revision for the agent.
 *
 * @param {Revision} revision
 */
export function idOf({ version, content }) {
  return { content, version: version?.number };
}

/** @param {Revision} revision */
export function titleOf({ version, change }) {
  if (version) return `v${version.number}`;
  return change === 'DISCARDED' ? 'Overwritten edit' : 'Earlier state';
}

/**
 * Names an author only if no version that this machine lacks can have made the change.
 *
 * @param {Revision} revision
 */
function describe({ change, version, skippedFrom }) {
  if (!version || change === 'DISCARDED' || change === 'KEPT') return '';
  if (change === 'PRESENT') return `Oldest here, pushed by ${pushedBy(version)}`;
  return skippedFrom ? `${VERBS[change]} in one of v${skippedFrom} to v${version.number}` : `${VERBS[change]} by ${pushedBy(version)}`;
}
