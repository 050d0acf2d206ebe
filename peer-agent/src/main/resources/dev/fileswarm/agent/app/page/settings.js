// The Settings view: the download folder, the bandwidth limits, and facts about this agent.

import { count, size } from '/kit/format.js';
import { usePoll } from '/kit/poll.js';
import { html, useState } from '/kit/preact.js';
import { Card, Facts, ViewHeader } from '/kit/shell.js';
import { Notice } from '/kit/status.js';
import { attempt } from '/kit/toast.js';
import { get, post } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { DownloadFolder } from '/page/download-folder.js';

const SPACE_INTERVAL_MILLIS = 10_000;
const MEGABYTE = 1e6;
const MIN_BYTES_PER_SECOND = 16 * 1024;

export function SettingsView() {
  const { status } = useAgent();
  const facts = [
    ['Name', status.name],
    ['Tracker', html`<span class="wrap">${status.tracker}</span>`],
    ['Ports', `TCP ${status.tcpPort}${status.udpPort ? `, UDP ${status.udpPort}` : ''}`],
    ['Home', html`<bdi class="wrap">${status.home}</bdi>`],
  ];
  return html`
    <${ViewHeader} title="Settings" subtitle="These are remembered when the agent restarts." />
    <div class="stack settings">
      <${Card} title="Download folder"><${DownloadFolder} /><//>
      <${Card} title="Bandwidth limits"><${LimitsForm} /><//>
      <${Space} />
      <${Card} title="This agent"><${Facts} items=${facts} /><//>
    </div>
  `;
}

/** What the home takes on its disk, and the files that an overwrite would destroy. */
function Space() {
  /** @type {{bytes: number, kinds: Record<string, number>, unprotected: {path: string, files: number, bytes: number}[]} | undefined} */
  const space = usePoll((signal) => get('space', signal), SPACE_INTERVAL_MILLIS, []).data;
  if (!space) return null;
  const kinds = Object.entries(space.kinds).map(([kind, bytes]) => [kind[0].toUpperCase() + kind.slice(1), size(bytes)]);
  return html`<${Card} title="Space">
    <div class="stack">
      ${space.unprotected.map(
        ({ path, files, bytes }) => html`<${Notice} key=${path} tone="warning" title="Only here and unprotected">
          ${size(bytes)} in ${count(files, 'file')} of <bdi class="wrap">${path}</bdi>. History could not bring them back after an overwrite.
        <//>`,
      )}
      <${Facts} items=${[['Home in all', size(space.bytes)], ...kinds]} />
    </div>
  <//>`;
}

function LimitsForm() {
  const { traffic, refresh } = useAgent();
  // Only edited fields are sent, so a limit that a command has set for this run is not saved by accident.
  const [edits, setEdits] = useState(/** @type {Record<string, string>} */ ({}));

  /** @param {SubmitEvent} event */
  async function save(event) {
    event.preventDefault();
    await attempt(async () => {
      await post('limits', Object.fromEntries(Object.entries(edits).map(([name, text]) => [name, parseLimit(text)])));
      refresh();
    }, 'Limits saved.');
  }

  /**
   * @param {string} label
   * @param {string} name
   * @param {number} current
   */
  const field = (label, name, current) => html`<label class="field">
    ${label} (MB/s)
    <input
      name=${name}
      inputmode="decimal"
      placeholder="No limit"
      value=${edits[name] ?? (current ? current / MEGABYTE : '')}
      onInput=${(/** @type {any} */ event) => setEdits({ ...edits, [name]: event.target.value })}
    />
  </label>`;
  return html`<form class="limits" onSubmit=${save}>
    ${field('Download limit', 'downBytesPerSecond', traffic.downLimit)} ${field('Upload limit', 'upBytesPerSecond', traffic.upLimit)}
    <button class="primary">Save limits</button>
  </form>`;
}

/**
 * @param {string} text megabytes per second; empty or 0 for no limit
 * @returns {number} bytes per second
 */
function parseLimit(text) {
  const limit = Math.round(Number(text.replace(/,(\d{1,2})$/, '.$1')) * MEGABYTE);
  if (!Number.isSafeInteger(limit) || limit < 0) throw new Error(`"${text}" is not a limit. Enter a number such as 2.5, or nothing.`);
  if (Number(text) !== 0 && limit < MIN_BYTES_PER_SECOND) throw new Error('Transfers would time out at that rate. Enter at least 0.02.');
  return limit;
}
