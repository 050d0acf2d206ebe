// A dialog that runs an offer or a push, shows how far the hashing is, and then the outcome.

import { Dialog } from '/kit/dialog.js';
import { number, size } from '/kit/format.js';
import { html, useEffect, useState } from '/kit/preact.js';
import { Notice, Progress } from '/kit/status.js';
import { Refusal, post, sentence } from '/page/agent/api.js';

/** @import { View } from '/kit/preact.js' */

const MAX_WARNINGS = 20;

/**
 * Closing the dialog cancels the call.
 *
 * @param {object} props
 * @param {string} props.title
 * @param {string} props.route
 * @param {unknown} props.request
 * @param {(result: any) => View} props.outcome
 * @param {(reason: string) => void} [props.onBadName] called instead of showing that failure; must unmount the dialog
 * @param {() => void} props.onClose
 */
export function TaskDialog({ title, route, request, outcome, onBadName, onClose }) {
  const [hashing, setHashing] = useState({ file: '', bytes: 0, totalBytes: 0 });
  const [warnings, setWarnings] = useState({ total: 0, first: /** @type {string[]} */ ([]) });
  const [ending, setEnding] = useState(/** @type {View} */ (null));

  /** @param {string} text */
  const warn = (text) => setWarnings(({ total, first }) => ({ total: total + 1, first: [...first, text].slice(0, MAX_WARNINGS) }));

  /** @param {any} event */
  function onEvent(event) {
    if (event.type === 'hashing') setHashing(event);
    if (event.type === 'refused') warn(`${event.file}: ${event.message}`);
    if (event.type === 'note') warn(sentence(event.text));
  }

  /** @param {Error} error */
  function fail(error) {
    if (onBadName && error instanceof Refusal && error.code === 'bad-reference') onBadName(error.reason);
    else setEnding(html`<${Notice} tone="danger" title="Failed"><span class="wrap">${error.message}</span><//>`);
  }
  useEffect(() => {
    const call = new AbortController();
    post(route, request, { signal: call.signal, onEvent }).then((result) => setEnding(outcome(result)), fail);
    return () => call.abort();
  }, []);

  const action = html`<button type="button" class=${ending ? 'primary' : ''} onClick=${onClose}>${ending ? 'Done' : 'Cancel'}</button>`;
  return html`<${Dialog} title=${title} onClose=${onClose} actions=${action}>
    ${ending ??
    html`
      <${Progress} value=${hashing.totalBytes && hashing.bytes / hashing.totalBytes} label="Hashing" tone="info" />
      <p class="muted wrap">
        ${hashing.file ? html`Hashing <bdi>${hashing.file}</bdi>: ${size(hashing.bytes)} of ${size(hashing.totalBytes)}` : 'Scanning…'}
      </p>
    `}
    ${warnings.total > 0 &&
    html`<${Notice} tone="warning">
      ${warnings.first.map((text) => html`<p class="wrap">${text}</p>`)}
      ${warnings.total > MAX_WARNINGS && html`<p>And ${number(warnings.total - MAX_WARNINGS)} more.</p>`}
    <//>`}
  <//>`;
}
