// The button with which an owner removes an artifact, or one of its versions.

import { ActionButton } from '/kit/action.js';
import { chooseAction } from '/kit/dialog.js';
import { abridge, count } from '/kit/format.js';
import { html } from '/kit/preact.js';
import { href, navigate } from '/kit/router.js';
import { toast } from '/kit/toast.js';
import { post } from '/page/agent/api.js';
import { tagsOf } from '/page/browse/versions.js';

/** @import { Tag, Version } from '/page/agent/types.js' */

/** @param {{version: Version, versions: Version[], tags: Tag[], refresh: () => Promise<unknown>}} props `versions` are the tracker's */
export function RemoveButton({ version, versions, tags, refresh }) {
  const { owner, name, number } = version;
  const artifact = `${owner}/${name}`;
  const isRemovableAlone = versions.length > 1 && versions.some((listed) => listed.number === number) && tagsOf(version, tags).length === 0;

  async function remove() {
    /** @type {string[]} */
    const subscribers = await post('subscribers', artifact);
    const affected = subscribers.length > 0 ? `If it is removed altogether, its subscribers get no further versions: ${abridge(subscribers)}.` : '';
    /** @type {string[]} */
    const lastCopies = await post('withdrawals/last-copies', { paths: [artifact] });
    const lost = lastCopies.length > 0 ? `This machine has the only known copy of ${abridge(lastCopies)}.` : '';
    const answer = await chooseAction({
      title: `Remove ${artifact}?`,
      text: `It has ${count(versions.length, 'version')}. What you remove is deleted from the tracker, and from this machine's kept copies. ${lost}
        This cannot be undone. Pushed and downloaded files stay where they are, and so does this machine's history of them. ${affected}`,
      action: versions.length > 1 ? 'Remove all' : 'Remove',
      alternative: isRemovableAlone ? `Remove only v${number}` : undefined,
      danger: true,
    });
    if (answer === 'cancel') return;
    const isWhole = answer === 'action';
    await post('removals', { artifact, version: isWhole ? null : number });
    toast(`Removed ${isWhole ? artifact : `${artifact}:v${number}`}.`);
    navigate(href(isWhole ? ['browse'] : ['browse', owner, name]));
    if (!isWhole) await refresh();
  }
  return html`<${ActionButton} kind="danger" icon="trash" action=${remove}>Remove<//>`;
}
