// Buttons that copy the command or a link for a file or an artifact.

import { CopyButton } from '/kit/copy.js';
import { offerCommand, shellWord } from '/kit/format.js';
import { html } from '/kit/preact.js';
import { LinkButton } from '/page/links/create.js';

/** @import { Wanted } from '/page/browse/start.js' */

/** @param {{item: Wanted, compact?: boolean}} props */
export function ShareButtons({ item, compact = false }) {
  const target = 'reference' in item ? { artifact: item.reference } : { content: item.content, name: item.name };
  return html`
    <${CopyButton} text=${commandFor(item)} label="Copy command" compact=${compact} />
    <${LinkButton} target=${target} compact=${compact} />
  `;
}

/** @param {Wanted} item */
function commandFor(item) {
  if ('reference' in item) return `fileswarm get ${shellWord(item.reference)}`;
  return offerCommand(item);
}
