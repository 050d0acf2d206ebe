// Buttons that copy the command or a link for a file or an artifact.

import { CopyButton } from '/kit/copy.js';
import { shellWord } from '/kit/format.js';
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

/**
 * A file is named by its content id, which is unambiguous, and saved under its name.
 *
 * @param {Wanted} item
 */
function commandFor(item) {
  if ('reference' in item) return `fileswarm get ${shellWord(item.reference)}`;
  // A peer chose the name, and -o would accept a hidden one such as .bashrc.
  const name = item.name.replace(/^\./, '_.').replace(/^[-@~]/, './$&');
  return `fileswarm get ${item.content} -o ${shellWord(name)}`;
}
