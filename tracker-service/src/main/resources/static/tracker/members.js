// The registered peers and the bans.

import { Dialog } from '/kit/dialog.js';
import { ago, moment } from '/kit/format.js';
import { Icon } from '/kit/icon.js';
import { html, useMemo, useState } from '/kit/preact.js';
import { href, setParams, useRoute } from '/kit/router.js';
import { SearchField } from '/kit/search.js';
import { Card, Tabs, ViewHeader } from '/kit/shell.js';
import { Badge, Empty } from '/kit/status.js';
import { ban, liftBan, removeMember } from './actions.js';
import { token } from './api.js';
import { ListTable, useList } from './list.js';
import { useSession } from './session.js';

/** @import { Column } from '/kit/table.js' */
/** @import { Ban, Peer } from './api.js' */
/** @import { List } from './list.js' */

/** @typedef {Peer & {isBanned: boolean}} Member */

/** @param {{name: string}} row */
const nameOf = (row) => row.name;

/** @type {Column<Member>[]} */
const PEER_COLUMNS = [
  { key: 'name', label: 'Name', sort: nameOf, render: nameOf },
  {
    key: 'status',
    label: 'Status',
    width: '13rem',
    sort: (peer) => (peer.online ? -Infinity : -Date.parse(peer.lastSeenAt)),
    render: (member) => html`<${Status} member=${member} />`,
  },
  {
    key: 'joined',
    label: 'Joined',
    width: '8rem',
    from: 900,
    sort: (peer) => Date.parse(peer.registeredAt),
    render: (peer) => html`<span class="muted" title=${moment(peer.registeredAt)}>${ago(peer.registeredAt)}</span>`,
  },
];

/** @type {Column<Member>} */
const ADDRESS_COLUMN = {
  key: 'address',
  label: 'Address',
  from: 700,
  render: ({ addresses = [] }) =>
    html`<span class="mono">${addresses.map(({ host, tcpPort }) => `${host.includes(':') ? `[${host}]` : host}:${tcpPort}`).join(', ')}</span>`,
};

export function MembersView() {
  const { overview } = useSession();
  const { params } = useRoute();
  const q = params.get('q') ?? '';
  const show = params.get('show') ?? '';
  const tabs = [
    { label: 'All', show: '', count: overview.peers },
    { label: 'Online', show: 'online', count: overview.peersOnline },
    ...(token.value ? [{ label: 'Banned', show: 'banned' }] : []),
  ].map((tab) => ({ ...tab, href: href(['members'], { show: tab.show, q }), current: tab.show === show }));

  return html`
    <${ViewHeader} title="Members" subtitle=${!overview.operator && 'Sign in as an operator to ban or remove members.'} />
    <div class="toolbar">
      <${SearchField} label="Search members" value=${q} onSearch=${(/** @type {string} */ text) => setParams({ q: text })} />
      <${Tabs} label="Filter" items=${tabs} />
    </div>
    ${show === 'banned' ? html`<${Bans} q=${q} />` : html`<${Peers} q=${q} onlineOnly=${show === 'online'} />`}
  `;
}

/** @param {{q: string, onlineOnly: boolean}} props */
function Peers({ q, onlineOnly }) {
  const { operator } = useSession().overview;
  /** @type {List<Peer>} */
  const list = useList(['peers'], { online: onlineOnly ? 'true' : null });
  /** @type {List<Ban>} */
  const bans = useList(token.value ? ['bans'] : null);
  const peers = useMatches(list, q);
  const members = useMemo(() => {
    const banned = new Set(bans.items?.map(nameOf));
    return peers?.map((peer) => ({ ...peer, isBanned: banned.has(peer.name) }));
  }, [peers, bans.items]);
  const refresh = () => Promise.all([list.refresh(), bans.refresh()]);

  /** @param {Member} member */
  const renderActions = ({ name, isBanned }) => html`
    ${isBanned
      ? html`<${LiftBanButton} name=${name} onDone=${refresh} />`
      : html`<button type="button" class="small" aria-label="Ban ${name}" onClick=${() => ban(name).then(refresh)}>Ban</button>`}
    <button type="button" class="small" aria-label="Remove ${name}" onClick=${() => removeMember(name).then(list.refresh)}>Remove</button>
  `;
  const columns = [
    ...PEER_COLUMNS,
    ...(token.value ? [ADDRESS_COLUMN] : []),
    ...(operator ? [{ key: 'actions', label: 'Actions', width: '10.5rem', actions: true, render: renderActions }] : []),
  ];
  const empty = q
    ? html`<${Empty} title="No member matches">Try a shorter part of the name.<//>`
    : html`<${Empty} icon="machine" title=${onlineOnly ? 'No machine is online' : 'No members yet'}>The <a href="#/">overview</a> shows how to add a machine.<//>`;
  return html`
    <${Card} flush>
      <${ListTable} label="Members" list=${list} rows=${members} rowKey=${nameOf} columns=${columns} defaultSort=${{ key: 'name' }} empty=${empty} />
    <//>
  `;
}

/** @param {{member: Member}} props */
function Status({ member: { isBanned, online, lastSeenAt } }) {
  if (isBanned) return html`<${Badge} tone="danger" icon="ban">Banned<//>`;
  if (online) return html`<${Badge} tone="success" icon="check">Online<//>`;
  return html`<span class="row">
    <${Badge} icon="offline">Offline<//><span class="muted" title=${moment(lastSeenAt)}>${ago(lastSeenAt)}</span>
  </span>`;
}

/** @param {{name: string, onDone: () => unknown}} props */
function LiftBanButton({ name, onDone }) {
  return html`<button type="button" class="small" aria-label="Lift ban on ${name}" onClick=${() => liftBan(name).then(onDone)}>Lift ban</button>`;
}

/** @param {{q: string}} props */
function Bans({ q }) {
  const { operator } = useSession().overview;
  /** @type {List<Ban>} */
  const list = useList(['bans']);
  const [isAsking, setAsking] = useState(false);

  /** @param {FormData} fields */
  async function banByName(fields) {
    setAsking(false);
    if (await ban(String(fields.get('name')).trim())) list.refresh();
  }

  /** @param {Ban} banned */
  const renderActions = ({ name }) => html`<${LiftBanButton} name=${name} onDone=${list.refresh} />`;
  /** @type {Column<Ban>[]} */
  const columns = [
    { key: 'name', label: 'Name', sort: nameOf, render: nameOf },
    { key: 'since', label: 'Banned', sort: (row) => Date.parse(row.bannedAt), render: (row) => moment(row.bannedAt) },
    ...(operator ? [{ key: 'actions', label: 'Actions', width: '6rem', actions: true, render: renderActions }] : []),
  ];
  const empty = html`<${Empty} icon="ban" title=${q ? 'No ban matches' : 'Nobody is banned'}>A banned key cannot sign in or download.<//>`;
  const add = html`<button type="button" onClick=${() => setAsking(true)}><${Icon} name="ban" />Ban by name</button>`;
  const dialogActions = html`
    <button type="button" onClick=${() => setAsking(false)}>Cancel</button>
    <button class="primary">Continue</button>
  `;
  return html`
    <${Card} title="Bans" actions=${operator && add} flush>
      <${ListTable} label="Bans" list=${list} rows=${useMatches(list, q)} rowKey=${nameOf} columns=${columns} defaultSort=${{ key: 'name' }} empty=${empty} />
    <//>
    ${isAsking &&
    html`<${Dialog} title="Ban by name" actions=${dialogActions} onSubmit=${banByName} onClose=${() => setAsking(false)}>
      <p class="muted">This also works for a member that has already left.</p>
      <label class="field">Name<input name="name" required autocomplete="off" /></label>
    <//>`}
  `;
}

/**
 * @template {{name: string}} T
 * @param {List<T>} list
 * @param {string} q
 * @returns {T[] | undefined} the items whose name contains the text
 */
function useMatches({ items }, q) {
  return useMemo(() => items?.filter(({ name }) => name.toLowerCase().includes(q.toLowerCase())), [items, q]);
}
