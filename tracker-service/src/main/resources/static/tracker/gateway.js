// Links to the gateway that the operator has named, where a browser downloads without an agent.

import { printable } from '/kit/format.js';
import { Icon } from '/kit/icon.js';
import { html } from '/kit/preact.js';

/** @import { Offer, Tracker } from './api.js' */

/**
 * @param {Tracker} tracker
 * @param {Offer} offer
 * @returns {string | undefined} nothing without a gateway, or if no agent serves the offer
 */
export function offerUrl({ gatewayUrl }, { content, name, agentless }) {
  return gatewayUrl && !agentless ? `${gatewayUrl}/files/${content}/${encodeURIComponent(name)}` : undefined;
}

/** @param {{url?: string, name: string}} props */
export function GatewayLink({ url, name }) {
  if (!url) return null;
  const label = `Get ${printable(name)} from the gateway`;
  return html`<a class="button quiet small" href=${url} target="_blank" rel="noreferrer" title="Get from the gateway" aria-label=${label}>
    <${Icon} name="download" />
  </a>`;
}
