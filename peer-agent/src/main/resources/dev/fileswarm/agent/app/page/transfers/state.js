// How the state of a transfer is shown: always by a word as well as a colour.

import { percent } from '/kit/format.js';
import { html } from '/kit/preact.js';
import { href } from '/kit/router.js';
import { Badge } from '/kit/status.js';
import { pathOf } from '/page/agent/state.js';

/** @import { Download, Transports } from '/page/agent/types.js' */

// `rank` puts the downloads that need attention first.
const STATES = {
  failed: { rank: 0, word: 'Failed', tone: 'danger' },
  running: { rank: 1, word: 'Downloading', tone: 'info' },
  waiting: { rank: 1, word: 'Waiting', tone: 'warning' },
  paused: { rank: 2, word: 'Paused', tone: 'neutral' },
  partial: { rank: 3, word: 'Partial', tone: 'neutral' },
  finished: { rank: 4, word: 'Finished', tone: 'success' },
};

/** @param {Download} download */
export function stateOf({ state, waitingFor }) {
  return STATES[state === 'running' && waitingFor ? 'waiting' : state] ?? STATES.running;
}

/** @param {Download} download */
export function fractionOf({ state, bytes, totalBytes }) {
  if (state === 'finished') return 1;
  return totalBytes === 0 ? 0 : bytes / totalBytes;
}

/**
 * The size of the download; for a finished part of a tree, that of the selected files.
 *
 * @param {Download} download
 */
export function sizeOf(download) {
  return download.report?.tree?.size ?? download.totalBytes;
}

/** @param {Download} download */
export function titleOf(download) {
  return download.reference ?? download.name;
}

/** @param {Download} download */
export function linkTo(download) {
  return href(['transfers', 'download'], { path: pathOf(download) });
}

/** @param {?Transports} [transports] */
export function transportName(transports) {
  const lanes = transports?.tcpLanes;
  const tcp = lanes ? `TCP with ${lanes} ${lanes === 1 ? 'lane' : 'lanes'}` : 'TCP';
  return [transports?.tcpBytes && tcp, transports?.udpBytes && 'UDP'].filter(Boolean).join(' + ');
}

/** @param {{download: Download, withPercent?: boolean}} props */
export function StateBadge({ download, withPercent = false }) {
  const { word, tone } = stateOf(download);
  return html`<${Badge} tone=${tone}>${withPercent ? `${word} ${percent(fractionOf(download))}` : word}<//>`;
}
