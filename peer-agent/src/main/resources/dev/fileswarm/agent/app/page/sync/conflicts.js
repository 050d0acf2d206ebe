// Lists the conflict copies of a folder, and shows both sides of one for the user to choose.

import { ActionButton } from '/kit/action.js';
import { Dialog } from '/kit/dialog.js';
import { size } from '/kit/format.js';
import { usePoll } from '/kit/poll.js';
import { html, useState } from '/kit/preact.js';
import { Card } from '/kit/shell.js';
import { Empty, Notice } from '/kit/status.js';
import { toast } from '/kit/toast.js';
import { Refusal, post } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { Preview } from '/page/history/preview.js';
import { Pending } from '/page/widgets.js';

/** @import { FilePreview } from '/page/agent/types.js' */

/**
 * @typedef {{path: string, preview: ?FilePreview, stamp: string}} Side
 * @typedef {{user: string, author: ?string, original: Side, copy: Side}} Sides `user` is the machine whose side the copy is, and `author` that of the original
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
  /** @type {{data?: ?Sides, error?: ?Error, refresh: () => Promise<void>}} */
  const { data: sides, error, refresh } = usePoll((signal) => post('conflicts', conflict, { signal }), Infinity);
  const [hasChanged, setChanged] = useState(false);
  const cancel = html`<button type="button" onClick=${onClose}>Cancel</button>`;
  if (!sides) return html`<${Dialog} title="Conflict" onClose=${onClose} actions=${cancel} wide><${Pending} what="both sides" error=${error} /><//>`;

  const seen = [sides.original.stamp, sides.copy.stamp];

  /** @param {string} keep */
  async function settle(keep) {
    try {
      await post('conflicts/settle', { ...conflict, keep, seen });
    } catch (failure) {
      if (!(failure instanceof Refusal) || failure.code !== 'file-changed') throw failure;
      setChanged(true);
      await refresh();
      return;
    }
    toast(keep === 'BOTH' ? 'Both files stay, and the copy has a new name.' : 'Settled. The other side is in the history of the folder.');
    onClose();
  }
  const original = { keep: 'ORIGINAL', side: sides.original, by: sides.author };
  const copy = { keep: 'COPY', side: sides.copy, by: sides.user };
  const [first, second] = copy.by.toLowerCase() === self ? [copy, original] : [original, copy];
  const isFirstMine = first.by?.toLowerCase() === self;
  const from = (/** @type {{by: ?string}} */ { by }) => (by ? `From ${by}` : 'In the folder');
  const nameOf = (/** @type {{by: ?string}} */ { by }) => (by ? `${by}'s` : "the folder's");
  // Both sides can be from this machine, after it has saved the original again.
  const [firstName, secondName] = first.by === second.by ? [first, second].map(({ keep }) => `the ${keep.toLowerCase()}`) : isFirstMine ? ['mine', 'theirs'] : [first, second].map(nameOf);
  const areFiles = sides.original.preview && sides.copy.preview;
  const actions = html`
    ${cancel}
    ${areFiles && html`<${ActionButton} action=${() => settle(first.keep)}>Keep ${firstName}<//><${ActionButton} action=${() => settle(second.keep)}>Keep ${secondName}<//>`}
    <${ActionButton} kind="primary" action=${() => settle('BOTH')}>Keep both<//>
  `;
  return html`<${Dialog} title=${`Conflict in ${sides.original.path}`} onClose=${onClose} actions=${actions} wide>
    ${hasChanged && html`<${Notice} tone="warning" title="It has changed; compare again">One side was saved again while you were comparing them. Nothing was removed.<//>`}
    <div class="conflict-sides">
      <${SideView} title=${firstName === 'mine' ? 'Mine' : from(first)} side=${first.side} />
      <${SideView} title=${secondName === 'theirs' ? ['Theirs', second.by].filter(Boolean).join(', from ') : from(second)} side=${second.side} />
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
