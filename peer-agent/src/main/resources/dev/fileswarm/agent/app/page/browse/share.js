// Buttons that copy the command or a link for a file or an artifact.

import { Command, CopyButton } from '/kit/copy.js';
import { Dialog } from '/kit/dialog.js';
import { moment, shellWord } from '/kit/format.js';
import { html, useState } from '/kit/preact.js';
import { Notice } from '/kit/status.js';
import { post } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { ActionButton } from '/page/widgets.js';

/** @import { Wanted } from '/page/browse/start.js' */

/** @param {{item: Wanted, compact?: boolean}} props */
export function ShareButtons({ item, compact = false }) {
  const { hasGateway } = useAgent();
  const [link, setLink] = useState(/** @type {?{url: string, expires: string, loopback: boolean}} */ (null));
  const target = 'reference' in item ? { artifact: item.reference } : { content: item.content, name: item.name };
  const create = async () => setLink(await post('gateway/links', target));
  const close = () => setLink(null);
  return html`
    <${CopyButton} text=${commandFor(item)} label="Copy command" compact=${compact} />
    ${hasGateway &&
    (compact
      ? html`<${ActionButton} kind="quiet small" icon="link" label="Create link" action=${create} />`
      : html`<${ActionButton} icon="link" action=${create}>Create link<//>`)}
    ${link &&
    html`<${Dialog} title="Download link" onClose=${close} actions=${html`<button type="button" onClick=${close}>Close</button>`}>
      <p class="wrap">Anyone with this link can download <bdi>${item.name}</bdi> until ${moment(link.expires)}.</p>
      <${Command} text=${link.url} label="Copy link" />
      ${link.loopback && html`<${Notice} tone="warning">The gateway listens on loopback, so the link works on this machine only.<//>`}
    <//>`}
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
