// Buttons that pause, resume and remove downloads.

import { ActionButton } from '/kit/action.js';
import { Dialog } from '/kit/dialog.js';
import { count } from '/kit/format.js';
import { html, useState } from '/kit/preact.js';
import { post } from '/page/agent/api.js';
import { pathOf, useAgent } from '/page/agent/state.js';

/** @import { Download } from '/page/agent/types.js' */

/**
 * @param {'pause' | 'resume' | 'cancel'} command
 * @param {Download[]} downloads
 * @param {{deleteData?: boolean}} [options]
 */
export function control(command, downloads, { deleteData = false } = {}) {
  return post(`downloads/${command}`, { paths: downloads.map(pathOf), delete: deleteData });
}

/** @param {{downloads: Download[], compact?: boolean, onRemoved?: () => void}} props `compact` is for one download in a row */
export function Controls({ downloads, compact = false, onRemoved }) {
  const { refresh } = useAgent();
  const [isConfirming, setConfirming] = useState(false);
  const running = downloads.filter(({ state }) => state === 'running');
  const unfinished = downloads.filter(({ state }) => state !== 'finished');
  const stopped = unfinished.filter(({ state }) => state !== 'running');

  /** @param {boolean} deleteData */
  async function remove(deleteData) {
    await control('cancel', downloads, { deleteData });
    setConfirming(false);
    onRemoved?.();
    refresh();
  }

  /**
   * @param {string} word
   * @param {string} icon
   * @param {() => Promise<unknown>} action
   */
  const button = (word, icon, action) =>
    compact
      ? html`<${ActionButton} kind="quiet small" icon=${icon} label=${`${word} ${downloads[0].name}`} action=${action} />`
      : html`<${ActionButton} icon=${icon} action=${action}>${word}<//>`;
  const pause = running.length > 0 && button('Pause', 'pause', () => control('pause', running).then(refresh));
  const resume = stopped.length > 0 && button('Resume', 'play', () => control('resume', stopped).then(refresh));
  const close = () => setConfirming(false);
  const choices = html`
    <button type="button" onClick=${close}>Cancel</button>
    <${ActionButton} action=${() => remove(false)}>Keep data<//>
    <${ActionButton} kind="danger" action=${() => remove(true)}>Delete data<//>
  `;
  // One button turns from Pause into Resume, so that it keeps the keyboard focus.
  return html`
    ${pause || resume} ${pause && resume}
    ${button('Remove', 'trash', async () => (unfinished.length > 0 ? setConfirming(true) : remove(false)))}
    ${isConfirming &&
    html`<${Dialog} title=${`Remove ${count(downloads.length, 'download')}?`} onClose=${close} actions=${choices}>
      <p>If you keep the partial data, downloading again continues where it stopped. Finished files are never deleted.</p>
    <//>`}
  `;
}
