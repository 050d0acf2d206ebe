// The archives of an artifact, and the versions that each has.

import { usePoll } from '/kit/poll.js';
import { html } from '/kit/preact.js';
import { Card } from '/kit/shell.js';
import { Badge } from '/kit/status.js';
import { find } from './api.js';

/** @typedef {{peer: string, online: boolean, versions: {number: number, state: string, reason?: string}[]}} Archive */

const REFRESH_MILLIS = 3_000;

/**
 * Shows nothing for an artifact without archives.
 *
 * @param {{owner: string, name: string}} props
 */
export function Archives({ owner, name }) {
  /** @type {import('/kit/poll.js').Polled<{items: Archive[]} | null>} */
  const { data } = usePoll((signal) => find(['archives', owner, name], signal), REFRESH_MILLIS, [owner, name]);
  return data?.items.length ? html`<${Card} title="Archives">${data.items.map(renderArchive)}<//>` : null;
}

/** @param {Archive} archive */
function renderArchive({ peer, online, versions }) {
  const archived = versions.filter(({ state }) => state === 'archived').map(({ number }) => `v${number}`);
  const others = versions.filter(({ state }) => state !== 'archived');
  return html`<div key=${peer}>
    <p><b>${peer}</b> has ${archived.join(', ') || 'no version'} ${!online && html`<${Badge} tone="warning">Offline<//>`}</p>
    ${others.map(({ number, state, reason }) => html`<p key=${number} class="muted">v${number} ${state}${reason && html`: <bdi>${reason}</bdi>`}</p>`)}
  </div>`;
}
