// Creates invitations, and shows their join links. The tracker returns a link only once.

import { Dialog } from '/kit/dialog.js';
import { html } from '/kit/preact.js';
import { Notice } from '/kit/status.js';
import { Store, useStore } from '/kit/store.js';
import { request } from './api.js';
import { FormButton, wordsOf } from './forms.js';
import { parseLabel } from './names.js';
import { InvitationCommands } from './join.js';

/** @import { NewInvitation } from './api.js' */

const DAY_SECONDS = 86_400;
const LIFETIMES = { 'In 1 day': DAY_SECONDS, 'In 1 hour': 3_600, 'In 7 days': 7 * DAY_SECONDS, 'In 90 days': 90 * DAY_SECONDS, Never: 0 };

/** The new invitations that the operator has not closed yet. They outlast the view that has made them. */
const unread = new Store(/** @type {NewInvitation[]} */ ([]));

/** @param {NewInvitation[]} invitations */
export function showInvitations(invitations) {
  unread.value = [...unread.value, ...invitations];
}

/** @param {{onDone?: () => unknown}} props */
export function InviteButton({ onDone }) {
  /** @param {FormData} fields */
  async function submit(fields) {
    const site = String(fields.get('site')).trim();
    const json = {
      uses: Number(fields.get('uses')),
      expiresInSeconds: Number(fields.get('expires')),
      groups: wordsOf(fields, 'groups').map((group) => parseLabel(group, 'group')),
      site: site ? parseLabel(site, 'site') : undefined,
      ephemeral: fields.get('kind') === 'ephemeral',
      reusableNames: fields.get('kind') === 'reusable',
      note: String(fields.get('note')).trim() || undefined,
    };
    showInvitations([await request('POST', ['invitations'], { json })]);
    onDone?.();
  }

  return html`
    <${FormButton} title="Invite machines" action="Create invitation" primary onSubmit=${submit}>
      <div class="field-pairs">
        <label class="field">Uses (0: no limit)<input name="uses" type="number" min="0" required defaultValue="1" /></label>
        <label class="field">
          Expires
          <select name="expires">${Object.entries(LIFETIMES).map(([label, seconds]) => html`<option value=${seconds}>${label}</option>`)}</select>
        </label>
        <label class="field">Groups (optional)<input name="groups" autocomplete="off" placeholder="gpu, canary" /></label>
        <label class="field">Site (optional)<input name="site" autocomplete="off" /></label>
      </div>
      <label class="field">Note (optional)<input name="note" autocomplete="off" /></label>
      <div class="step" role="radiogroup" aria-label="Kind of machine">
        <${Kind} value="permanent" label="Permanent">A machine keeps its name until you remove it.<//>
        <${Kind} value="reusable" label="Reusable names">A reinstalled machine takes its name back.<//>
        <${Kind} value="ephemeral" label="Ephemeral">A container or CI job leaves when it stops.<//>
      </div>
    <//>
  `;
}

/** @param {{onDone: () => unknown}} props */
export function ReplaceStandingButton({ onDone }) {
  async function submit() {
    showInvitations([await request('POST', ['standing-invitation'])]);
    onDone();
  }

  return html`
    <${FormButton} title="Replace standing link" action="Replace" icon="refresh" onSubmit=${submit}>
      <p>The tracker's own join link stops working, and you get a new one. Machines that have joined stay.</p>
    <//>
  `;
}

/** @param {{value: string, label: string, children: string}} props */
function Kind({ value, label, children }) {
  return html`<label class="option">
    <input type="radio" name="kind" value=${value} defaultChecked=${value === 'permanent'} />
    <span><b>${label}.</b> <span class="muted">${children}</span></span>
  </label>`;
}

/** Shows the next unread invitation. */
export function NewInvitations() {
  const [created, ...rest] = useStore(unread);
  if (!created) return null;
  const { id, file } = created.invitation;
  const close = () => (unread.value = rest);
  const actions = html`<button type="button" onClick=${close}>Done</button>`;
  return html`<${Dialog} key=${id} title="Invitation ${id}" wide actions=${actions} onClose=${close}>
    <${Notice} icon="lock">Copy what you need now, and treat it like a password. This page cannot show it again.<//>
    ${file && html`<${Notice} tone="warning">No machine can join with the file ${file} until you put the part after the link's last dot into it.<//>`}
    <${InvitationCommands} created=${created} />
  <//>`;
}
