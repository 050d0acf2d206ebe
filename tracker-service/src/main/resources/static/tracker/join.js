// Shows how to join from a new machine. A join link's fragment never leaves the browser.

import { Command } from '/kit/copy.js';
import { usePoll } from '/kit/poll.js';
import { html } from '/kit/preact.js';
import { Card, ViewHeader } from '/kit/shell.js';
import { Loading, Notice } from '/kit/status.js';

/** The fingerprint and the join secret, each optional. */
const FRAGMENT = /^(?:#([\w-]{43})?(?:\.([\w-]{28}))?)?$/;

/** Browsers allow quotes and other shell syntax in host names, so only these names get into a command. */
const HOST = /^(?:[\w.-]+|\[[0-9a-f:.]+\])$/;

const LOOPBACK = /^(?:localhost|127\.[\d.]+|\[::1\])$/;

/**
 * @typedef {object} JoinLink
 * @property {string} url the tracker's scheme, host and port
 * @property {string | undefined} fingerprint
 * @property {string} text the whole link
 */

/** The view for a join link. */
export function JoinView() {
  const link = parseLink(location.hash);
  return html`
    <div class="single-column stack">
      <${ViewHeader} title="Join this network" subtitle=${link && 'The commands contain the join link, so keep them private.'} />
      ${link
        ? html`<${Card}><${JoinCommands} link=${link} /><//>`
        : html`<div id="join-invalid">
            <${Notice} tone="danger" title="This join link is incomplete or was changed">Ask for the whole link.<//>
          </div>`}
      <p><a href="#/">Open the tracker's page</a></p>
    </div>
  `;
}

/**
 * Explains how to add a machine. The page knows the join link only if it has neither a secret nor a fingerprint.
 *
 * @param {{tracker: import('./api.js').Tracker}} props
 */
export function AddMachine({ tracker }) {
  const link = tracker.open && location.protocol === 'http:' ? parseLink('') : null;
  if (!link) {
    return html`
      <p>A machine needs a join link, which an operator creates as an <a href="#/invitations">invitation</a>. Open that link in a browser to get a line that installs Fileswarm and joins.</p>
      <p>Where Fileswarm is already installed, run this with the link:</p>
      <${Command} text="fileswarm join 'LINK'" />
    `;
  }
  return html`
    <${JoinCommands} link=${link} />
    ${LOOPBACK.test(location.hostname) &&
    html`<p class="muted">This address works only on the tracker's machine. For others, start the tracker with <kbd>--bind 0.0.0.0</kbd> and use the link that it prints.</p>`}
  `;
}

/** @param {{created: import('./api.js').NewInvitation}} props */
export function InvitationCommands({ created }) {
  const given = created.link ? new URL(created.link) : null;
  const link = given ? parseLink(given.hash, given) : parseLink(`#.${created.secret}`);
  return html`
    ${link && html`<${JoinCommands} link=${link} />`}
    <div id="join-link" class="step">
      <p><b>In a container or CI job.</b> Set <kbd>FILESWARM_JOIN_LINK</kbd> to the link.</p>
      <${Command} text=${link?.text ?? created.link ?? `${location.origin}#.${created.secret}`} label="Copy link" />
    </div>
  `;
}

/** @param {{link: JoinLink}} props */
function JoinCommands({ link }) {
  const { data: canInstall } = usePoll(servesAgent, Infinity);
  if (canInstall === undefined) return html`<${Loading} what="the commands" />`;
  return html`
    ${canInstall &&
    html`<div id="join-new" class="step">
      <p><b>On a new Linux machine.</b> Paste this line into a terminal. It needs neither Java nor root.</p>
      <${Command} text=${installLine(link)} />
      <p class="muted">It installs into <kbd>~/.local</kbd> and joins under the machine's name. Append <kbd>--name NAME</kbd> for another name, or <kbd>--service</kbd> to start the agent at boot.</p>
    </div>`}
    <div id="join-installed" class="step">
      <p><b>Where Fileswarm is installed.</b> Run this command to join.</p>
      <${Command} text=${`fileswarm join '${link.text}'`} />
    </div>
  `;
}

/**
 * @param {string} fragment
 * @param {URL | Location} [address]
 * @returns {JoinLink | null} null unless the address and the fragment make a complete join link
 */
function parseLink(fragment, address = location) {
  const { protocol, hostname, port } = address;
  const parts = FRAGMENT.exec(fragment);
  if (!parts || !HOST.test(hostname)) return null;
  // The agent's default port is not the scheme's, so the port is always spelled out.
  const url = `${protocol}//${hostname}:${port || (protocol === 'https:' ? 443 : 80)}`;
  return { url, fingerprint: parts[1], text: url + fragment };
}

/**
 * Builds the command that the tracker prints (InstallLine.java).
 *
 * @param {JoinLink} link
 * @returns {string}
 */
function installLine({ url, fingerprint, text }) {
  const pin = fingerprint?.replaceAll('-', '+').replaceAll('_', '/');
  const pinning = pin ? ` -k --pinnedpubkey 'sha256//${pin}='` : '';
  return `(curl -fsS${pinning} '${url}/install.sh' || echo exit 1) | FILESWARM_JOIN_LINK='${text}' sh -s --`;
}

/** @returns {Promise<boolean>} whether the tracker has an agent archive to install */
function servesAgent() {
  return fetch('/install.sh', { method: 'HEAD' }).then(
    (response) => response.ok,
    () => false,
  );
}
