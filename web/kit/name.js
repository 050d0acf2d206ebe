import { printable } from './format.js';
import { Icon } from './icon.js';
import { html } from './preact.js';

/** @import { View } from './preact.js' */

/**
 * A name in a table: an icon and one line of text, which is a link if there is a target.
 *
 * @param {{icon: string, text: string, to?: string, onClick?: () => void, children?: View}} props
 */
export function Name({ icon, text, to, onClick, children }) {
  const shown = printable(text);
  const name = html`<bdi>${shown}</bdi>`;
  let label = html`<span class="truncate" title=${shown}>${name}</span>`;
  if (to) label = html`<a class="truncate" href=${to} title=${shown}>${name}</a>`;
  if (onClick) label = html`<button type="button" class="as-link truncate" title=${shown} onClick=${onClick}>${name}</button>`;
  return html`<span class="name"><${Icon} name=${icon} />${label}${children}</span>`;
}
