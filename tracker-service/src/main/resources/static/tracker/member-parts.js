// What the views of machines, groups and invitations share.

import { ago, moment } from '/kit/format.js';
import { html } from '/kit/preact.js';
import { href, useRoute } from '/kit/router.js';
import { Tabs, ViewHeader } from '/kit/shell.js';
import { Badge } from '/kit/status.js';
import { useSession } from './session.js';

/** @import { Member, Peer } from './api.js' */

export const MEMBER_SECTIONS = [
  { label: 'All machines', path: 'members' },
  { label: 'Groups', path: 'groups' },
  { label: 'Invitations', path: 'invitations' },
];

export const REACHABILITY = { reachable: 'Reachable', unreachable: 'Unreachable', 'not-listening': 'Not listening', unknown: 'Unknown' };

/** @param {{children?: import('/kit/preact.js').View}} props the children are actions */
export function MembersHeader({ children }) {
  const { operator } = useSession().overview;
  const [section] = useRoute().path;
  const tabs = MEMBER_SECTIONS.map(({ label, path }) => ({ label, href: href([path]), current: path === section }));
  return html`
    <${ViewHeader} title="Machines" subtitle=${!operator && 'Sign in as an operator to see details, and to invite, ban or remove machines.'}>${children}<//>
    ${operator && html`<div class="sections"><${Tabs} label="Machines" items=${tabs} /></div>`}
  `;
}

/** @param {{member: Peer & {banned?: boolean}, brief?: boolean}} props a brief status leaves out the last contact */
export function Status({ member: { banned, online, lastSeenAt }, brief = false }) {
  if (banned) return html`<${Badge} tone="danger" icon="ban">Banned<//>`;
  if (online) return html`<${Badge} tone="success" icon="check">Online<//>`;
  return html`<span class="row"><${Badge} icon="offline">Offline<//>${!brief && html`<${Ago} time=${lastSeenAt} />`}</span>`;
}

/** @param {{time: string}} props */
export function Ago({ time }) {
  return html`<span class="muted" title=${moment(time)}>${ago(time)}</span>`;
}

/**
 * @param {Member} member
 * @returns {string}
 */
export function agentVersionOf({ agentVersion }) {
  return agentVersion ?? 'Unknown';
}

/** @param {{member: Member}} props */
export function AgentVersion({ member }) {
  if (!member.outdated) return agentVersionOf(member);
  return html`<${Badge} tone="warning" icon="warning">Old: ${agentVersionOf(member)}<//>`;
}

/** @param {{member: Member}} props */
export function Reachability({ member: { reachability } }) {
  return html`<span class=${reachability === 'unreachable' ? 'alarm' : undefined}>${REACHABILITY[reachability]}</span>`;
}

/** @param {Peer} peer */
export function addressesOf({ addresses = [] }) {
  return addresses.map(({ host, tcpPort }) => `${host.includes(':') ? `[${host}]` : host}:${tcpPort}`).join(', ');
}
