// The dialog that makes a link for a guest, and starts the gateway if that is needed.

import { Command } from '/kit/copy.js';
import { Dialog } from '/kit/dialog.js';
import { moment } from '/kit/format.js';
import { Icon } from '/kit/icon.js';
import { usePoll } from '/kit/poll.js';
import { html, useState } from '/kit/preact.js';
import { Notice } from '/kit/status.js';
import { get, post, sentence } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { Picker } from '/page/picker.js';

/**
 * @typedef {{artifact: string} | {content: string, name: string} | {upload: {folder: string}}} Target `artifact` is `OWNER/NAME:VERSION`, which a path may follow
 * @typedef {{name: string, url: string, expires: string, subject: string, uses?: ?number, loopback?: boolean, caveat?: ?string}} Link
 */

const GIB = 2 ** 30;
const HOUR_SECONDS = 3600;
const LIFETIME_HOURS = { '1 hour': 1, '1 day': 24, '7 days': 7 * 24, '30 days': 30 * 24, '1 year': 365 * 24 };

/** The margin that the QR standard asks for, in modules. */
const QUIET_ZONE = 4;

/** @param {{target: Target, compact?: boolean}} props */
export function LinkButton({ target, compact = false }) {
  const [isOpen, setOpen] = useState(false);
  return html`
    <button type="button" class=${compact ? 'quiet small' : ''} aria-label="Create link" title="Create link" onClick=${() => setOpen(true)}>
      <${Icon} name="link" />${!compact && 'Create link'}
    </button>
    ${isOpen && html`<${CreateLinkDialog} target=${target} onClose=${() => setOpen(false)} />`}
  `;
}

/** @param {{onClose: () => void}} props */
export function RequestFilesDialog({ onClose }) {
  const { downloadFolder } = useAgent();
  const [paths, setPaths] = useState(/** @type {?string[]} */ (null));
  if (paths) return html`<${CreateLinkDialog} target=${{ upload: { folder: paths[0] } }} onClose=${onClose} />`;
  return html`<${Picker} title="Request files" start=${downloadFolder} action="Use" onChoose=${setPaths} onClose=${onClose} />`;
}

/** @param {{target: Target, onClose: () => void}} props */
function CreateLinkDialog({ target, onClose }) {
  const { hasGateway } = useAgent();
  const { data: setup } = usePoll((signal) => get('gateway/setup', signal), Infinity);
  const [link, setLink] = useState(/** @type {?Link} */ (null));
  if (link) return html`<${LinkDialog} link=${link} onClose=${onClose} />`;

  /** @param {FormData} fields */
  async function create(fields) {
    const follow = fields.has('follow');
    const wanted = withChoices(target, fields);
    if (!hasGateway) await post('gateway/start', true);
    const made = await post('gateway/links', { ...wanted, follow, lifetimeSeconds: Number(fields.get('hours')) * HOUR_SECONDS });
    setLink({ ...made, subject: subjectOf(wanted) });
  }

  const actions = html`
    <button type="button" onClick=${onClose}>Cancel</button>
    <button type="submit" class="primary" disabled=${!hasGateway && !setup}>${hasGateway ? 'Create' : 'Start gateway and create'}</button>
  `;
  return html`<${Dialog} title="Create link" onClose=${onClose} onSubmit=${create} actions=${actions}>
    ${'upload' in target
      ? html`<p class="wrap">Anyone with the link can add files to <bdi>${target.upload.folder}</bdi>, but not see or replace any.</p>
          <label class="field">Limit in GiB <input name="gib" type="number" min="1" defaultValue="10" required /></label>
          <label class="field">Limit in files <input name="files" type="number" min="1" defaultValue="10000" required /></label>
          <label class="option"><input type="checkbox" name="offer" />Offer each file to every machine</label>`
      : html`<p class="wrap">Anyone with the link can open <bdi>${subjectOf(target)}</bdi>, and nothing else.</p>`}
    <label class="field">
      Expires after
      <select name="hours">${Object.entries(LIFETIME_HOURS).map(([label, hours]) => html`<option value=${hours}>${label}</option>`)}</select>
    </label>
    ${'artifact' in target && html`<label class="option"><input type="checkbox" name="follow" />Always open the latest version</label>`}
    ${!hasGateway && setup && html`<${Notice} tone="warning" title="Links need the gateway, this machine's web server">${setup.exposure}<//>`}
  <//>`;
}

/**
 * @param {Target} target
 * @param {FormData} fields
 * @returns {Target}
 */
function withChoices(target, fields) {
  if ('artifact' in target && fields.has('follow')) return { artifact: target.artifact.replace(/:[^/]*/, ':latest') };
  if (!('upload' in target)) return target;
  const limits = { maxBytes: Number(fields.get('gib')) * GIB, maxFiles: Number(fields.get('files')), offer: fields.has('offer') };
  return { upload: { ...target.upload, ...limits } };
}

/** @param {Target} target */
function subjectOf(target) {
  if ('upload' in target) return `uploads to ${target.upload.folder}`;
  return 'artifact' in target ? target.artifact : target.name;
}

/** @param {{link: Link, onClose: () => void}} props */
export function LinkDialog({ link, onClose }) {
  return html`<${Dialog} title="Link" onClose=${onClose} actions=${html`<button type="button" onClick=${onClose}>Close</button>`}>
    <p class="wrap">This link is for <bdi>${link.subject}</bdi>, until ${moment(link.expires)}. You can revoke it under Sharing.</p>
    <${QrCode} text=${link.url} />
    <${Command} text=${link.url} label="Copy link" />
    ${link.caveat && html`<${Notice}>${sentence(link.caveat)}<//>`}
    ${link.loopback && html`<${Notice} tone="warning">The gateway listens on loopback, so the link works on this machine only.<//>`}
  <//>`;
}

/** @param {{text: string}} props */
function QrCode({ text }) {
  const { data: rows } = usePoll((signal) => /** @type {Promise<string[]>} */ (post('qr-code', text, { signal })), Infinity, [text]);
  if (!rows?.length) return null;
  const side = rows.length + 2 * QUIET_ZONE;
  const modules = rows.flatMap((row, y) => [...row].map((bit, x) => (bit === '1' ? `M${x + QUIET_ZONE} ${y + QUIET_ZONE}h1v1h-1z` : '')));
  return html`<svg class="qr-code" role="img" aria-label="QR code of the link" viewBox=${`0 0 ${side} ${side}`} shape-rendering="crispEdges">
    <rect width=${side} height=${side} fill="#fff" />
    <path d=${modules.join('')} fill="#000" />
  </svg>`;
}
