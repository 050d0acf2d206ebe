// Lists the conflict copies of a folder, and shows both sides of one for the user to choose.

import { Dialog } from '/kit/dialog.js';
import { size } from '/kit/format.js';
import { usePoll } from '/kit/poll.js';
import { html, useState } from '/kit/preact.js';
import { Card } from '/kit/shell.js';
import { Empty } from '/kit/status.js';
import { toast } from '/kit/toast.js';
import { post } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { Preview } from '/page/history/preview.js';
import { ActionButton, Pending } from '/page/widgets.js';

/** @import { FilePreview } from '/page/agent/types.js' */

/**
 * @typedef {{path: string, preview: ?FilePreview}} Side
 * @typedef {{user: string, original: Side, copy: Side}} Sides `user` is the machine whose side the copy is
 */

/** @param {{path: string, artifact: string, copies: string[]}} props */
export function Conflicts({ path, artifact, copies }) {
  const [open, setOpen] = useState('');
  if (copies.length === 0) return null;
  return html`
    <${Card} title="Conflicts" flush>
      <ul class="folder-list">
        ${copies.map(
          (copy) => html`<li key=${copy}>
            <bdi class="wrap">${copy}</bdi>
            <button type="button" class="small" aria-label=${`Compare ${copy}`} onClick=${() => setOpen(copy)}>Compare</button>
          </li>`,
        )}
      </ul>
    <//>
    ${open && html`<${ConflictDialog} conflict=${{ path, artifact, copy: open }} onClose=${() => setOpen('')} />`}
  `;
}

/** @param {{conflict: {path: string, artifact: string, copy: string}, onClose: () => void}} props */
function ConflictDialog({ conflict, onClose }) {
  const self = useAgent().status.name.toLowerCase();
  /** @type {{data?: ?Sides, error?: ?Error}} */
  const { data: sides, error } = usePoll((signal) => post('conflicts', conflict, { signal }), Infinity);
  const cancel = html`<button type="button" onClick=${onClose}>Cancel</button>`;
  if (!sides) return html`<${Dialog} title="Conflict" onClose=${onClose} actions=${cancel} wide><${Pending} what="both sides" error=${error} /><//>`;

  /** @param {string} keep */
  async function settle(keep) {
    await post('conflicts/settle', { ...conflict, keep });
    toast(keep === 'BOTH' ? 'Both files stay, and the copy has a new name.' : 'Settled. The other side is in the history of the folder.');
    onClose();
  }
  const isCopyMine = sides.user.toLowerCase() === self;
  const original = { keep: 'ORIGINAL', side: sides.original };
  const copy = { keep: 'COPY', side: sides.copy };
  const [mine, theirs] = isCopyMine ? [copy, original] : [original, copy];
  const areFiles = sides.original.preview && sides.copy.preview;
  const actions = html`
    ${cancel}
    ${areFiles && html`<${ActionButton} action=${() => settle(mine.keep)}>Keep mine<//><${ActionButton} action=${() => settle(theirs.keep)}>Keep theirs<//>`}
    <${ActionButton} kind="primary" action=${() => settle('BOTH')}>Keep both<//>
  `;
  return html`<${Dialog} title=${`Conflict in ${sides.original.path}`} onClose=${onClose} actions=${actions} wide>
    <div class="conflict-sides">
      <${SideView} title=${isCopyMine ? 'Mine' : 'Mine, as it is in the folder'} side=${mine.side} />
      <${SideView} title=${isCopyMine ? 'Theirs' : `Theirs, from ${sides.user}`} side=${theirs.side} />
    </div>
  <//>`;
}

/** @param {{title: string, side: Side}} props */
function SideView({ title, side: { path, preview } }) {
  return html`<div>
    <h3>${title}</h3>
    <p class="muted wrap"><bdi>${path}</bdi>${preview && `, ${size(preview.size)}`}</p>
    <div class="conflict-preview">${preview ? html`<${Preview} name=${path} preview=${preview} />` : html`<${Empty} icon="folder" title="A folder, or no longer there" />`}</div>
  </div>`;
}
