// The list of machines, with its filters. Operators see more of each machine than other users.

import { count, number, size } from '/kit/format.js';
import { matcher } from '/kit/match.js';
import { naturalOrder } from '/kit/order.js';
import { html, useMemo, useState } from '/kit/preact.js';
import { href, navigate, setParams, useRoute } from '/kit/router.js';
import { SearchField } from '/kit/search.js';
import { Card, Tabs } from '/kit/shell.js';
import { Badge, Empty } from '/kit/status.js';
import { liftBan } from './actions.js';
import { token } from './api.js';
import { Bans } from './bans.js';
import { Filter, IconButton } from './forms.js';
import { GroupButton } from './groups.js';
import { InviteButton } from './invite.js';
import { ListTable, useList } from './list.js';
import { ban, removeMember } from './lock-out.js';
import { addressesOf, AgentVersion, agentVersionOf, Ago, MembersHeader, REACHABILITY, Reachability, Status } from './member-parts.js';
import { useSession } from './session.js';

/** @import { Column } from '/kit/table.js' */
/** @import { Ban, Member, Peer } from './api.js' */
/** @import { List } from './list.js' */

/** @param {{name: string}} row */
const nameOf = (row) => row.name;

/** @type {{show: string, label: string, includes: (machine: Peer & {outdated?: boolean}) => boolean}[]} */
const TABS = [
  { show: '', label: 'All', includes: () => true },
  { show: 'online', label: 'Online', includes: (machine) => machine.online },
  { show: 'offline', label: 'Offline', includes: (machine) => !machine.online },
  { show: 'outdated', label: 'Old agents', includes: (machine) => Boolean(machine.outdated) },
];

/** @type {{param: string, label: string, valuesOf: (member: Member) => string[]}[]} */
const FILTERS = [
  { param: 'group', label: 'Group', valuesOf: (member) => member.groups },
  { param: 'site', label: 'Site', valuesOf: (member) => [member.site ?? ''] },
  { param: 'agent', label: 'Agent version', valuesOf: (member) => [agentVersionOf(member)] },
  { param: 'reachability', label: 'Reachability', valuesOf: (member) => [REACHABILITY[member.reachability]] },
  { param: 'subscription', label: 'Subscription', valuesOf: (member) => member.subscriptions },
  { param: 'invitation', label: 'Invitation', valuesOf: (member) => [member.invitation ?? ''] },
];

/** @type {Column<Peer>} */
const STATUS_COLUMN = {
  key: 'status',
  label: 'Status',
  width: '11.5rem',
  sort: (peer) => (peer.online ? -Infinity : -Date.parse(peer.lastSeenAt)),
  render: (peer, isNarrow) => html`<${Status} member=${peer} brief=${isNarrow} />`,
};

/** @type {Column<Peer>[]} */
const PEER_COLUMNS = [
  { key: 'name', label: 'Name', sort: nameOf, render: nameOf },
  STATUS_COLUMN,
  { key: 'joined', label: 'Joined', width: '8rem', from: 900, sort: (peer) => Date.parse(peer.registeredAt), render: (peer) => html`<${Ago} time=${peer.registeredAt} />` },
];

/** @type {Column<Peer>} */
const ADDRESS_COLUMN = { key: 'address', label: 'Address', from: 700, render: (peer) => html`<span class="mono">${addressesOf(peer)}</span>` };

/** @type {Column<Member>[]} */
const MEMBER_COLUMNS = [
  {
    key: 'name',
    label: 'Name',
    width: '1.5fr',
    sort: nameOf,
    render: ({ name, ephemeral }) => html`<a href=${href(['members', name])}>${name}</a> ${ephemeral && html`<${Badge}>Ephemeral<//>`}`,
  },
  STATUS_COLUMN,
  { key: 'agent', label: 'Agent', width: '8.5rem', sort: (member) => member.agentVersion ?? '', render: (member) => html`<${AgentVersion} member=${member} />` },
  { key: 'groups', label: 'Groups', from: 640, sort: (member) => member.groups.join(), render: (member) => member.groups.join(', ') },
  { key: 'site', label: 'Site', from: 760, sort: (member) => member.site ?? '', render: (member) => member.site },
  { key: 'reachability', label: 'Reachability', width: '7.5rem', from: 960, sort: (member) => member.reachability, render: (member) => html`<${Reachability} member=${member} />` },
  { key: 'subscriptions', label: 'Subscriptions', width: '1.2fr', from: 1080, render: (member) => member.subscriptions.join(', ') },
  {
    key: 'disk',
    label: 'Free disk',
    width: '6rem',
    align: 'end',
    from: 860,
    sort: (member) => member.freeDiskBytes ?? Infinity,
    render: ({ freeDiskBytes }) => (freeDiskBytes === undefined ? '' : size(freeDiskBytes)),
  },
];

export function MembersView() {
  const { operator } = useSession().overview;
  const { params } = useRoute();
  const q = params.get('q') ?? '';
  const show = params.get('show') ?? '';
  /** @type {List<Member>} without the operator's token, only the fields of a Peer */
  const list = useList([operator ? 'members' : 'peers']);
  const hasText = peerMatcher(q);
  const matches = useMemo(() => list.items?.filter((member) => hasText(member) && (!operator || passesFilters(member, params))), [list.items, params]);
  const rows = useMemo(() => matches?.filter((TABS.find((tab) => tab.show === show) ?? TABS[0]).includes), [matches]);
  const tabs = [
    ...TABS.filter((tab) => operator || tab.show !== 'outdated').map((tab) => ({ ...tab, count: matches?.filter(tab.includes).length })),
    ...(token.value ? [{ label: 'Banned', show: 'banned' }] : []),
  ].map((tab) => ({ ...tab, href: href(['members'], { ...Object.fromEntries(params), show: tab.show }), current: tab.show === show }));

  return html`
    <${MembersHeader}>${operator && html`<${InviteButton} />`}<//>
    <div class="toolbar">
      <${SearchField} label="Search machines" value=${q} onSearch=${(/** @type {string} */ text) => setParams({ q: text })} />
      <${Tabs} label="Filter" items=${tabs} />
    </div>
    ${show === 'banned' ? html`<${Bans} q=${q} />` : html`<${operator ? MemberTable : PeerTable} list=${list} rows=${rows} />`}
  `;
}

/**
 * @param {string} text a search for names, or the start of an address
 * @returns {(peer: Peer) => boolean}
 */
function peerMatcher(text) {
  const matches = matcher(text);
  return ({ name, addresses = [] }) => matches(name) || addresses.some(({ host }) => host.startsWith(text.trim().toLowerCase()));
}

/**
 * @param {Member} member
 * @param {URLSearchParams} params
 */
function passesFilters(member, params) {
  return FILTERS.every(({ param, valuesOf }) => {
    const wanted = params.get(param);
    return !wanted || valuesOf(member).includes(wanted);
  });
}

/** @param {{list: List<Member>, rows?: Member[]}} props */
function MemberTable({ list, rows }) {
  const [selected, setSelected] = useState(/** @type {Set<string>} */ (new Set()));
  // An action must not reach a selected machine that a filter hides.
  const names = (rows ?? []).map(nameOf).filter((name) => selected.has(name));
  const filters = useMemo(
    () => FILTERS.map(({ param, label, valuesOf }) => ({ param, label, values: [...new Set(list.items?.flatMap(valuesOf))].sort(naturalOrder) })),
    [list.items],
  );

  /** @param {Member} member */
  const renderActions = ({ name, banned }) => html`
    ${banned
      ? html`<${IconButton} label="Lift ban on ${name}" icon="refresh" onClick=${() => liftBan(name).then(list.refresh)} />`
      : html`<${IconButton} label="Ban ${name}" icon="ban" onClick=${() => ban(name).then(list.refresh)} />`}
    <${IconButton} label="Remove ${name}" icon="trash" onClick=${() => removeMember(name).then(list.refresh)} />
  `;
  const groupActions = html`<div class="row">
    <${GroupButton} names=${names} onDone=${list.refresh} />
    <${GroupButton} names=${names} onDone=${list.refresh} removes />
  </div>`;
  const title = names.length > 0 ? `${number(names.length)} selected` : rows && count(rows.length, 'machine');
  return html`
    <div class="row">${filters.map((filter) => html`<${Filter} key=${filter.param} ...${filter} />`)}</div>
    <${Card} title=${title} actions=${names.length > 0 && groupActions} flush>
      <${ListTable}
        label="Machines"
        list=${list}
        rows=${rows}
        rowKey=${nameOf}
        columns=${[...MEMBER_COLUMNS, { key: 'actions', label: 'Actions', width: '4.5rem', actions: true, render: renderActions }]}
        defaultSort=${{ key: 'name' }}
        selected=${selected}
        onSelect=${setSelected}
        onOpen=${(/** @type {Member} */ member) => navigate(href(['members', member.name]))}
        empty=${html`<${NoMachines} list=${list} />`}
      />
    <//>
  `;
}

/** @param {{list: List<Peer>, rows?: Peer[]}} props */
function PeerTable({ list, rows }) {
  /** @type {List<Ban>} */
  const bans = useList(token.value ? ['bans'] : null);
  const peers = useMemo(() => {
    const banned = new Set(bans.items?.map(nameOf));
    return rows?.map((peer) => ({ ...peer, banned: banned.has(peer.name) }));
  }, [rows, bans.items]);
  const columns = [...PEER_COLUMNS, ...(token.value ? [ADDRESS_COLUMN] : [])];
  const empty = html`<${NoMachines} list=${list} />`;
  return html`
    <${Card} flush>
      <${ListTable} label="Machines" list=${list} rows=${peers} rowKey=${nameOf} columns=${columns} defaultSort=${{ key: 'name' }} empty=${empty} />
    <//>
  `;
}

/** @param {{list: List<Peer>}} props */
function NoMachines({ list }) {
  return list.items?.length
    ? html`<${Empty} title="No machine matches"><a href=${href(['members'])}>Clear the search and the filters</a><//>`
    : html`<${Empty} icon="machine" title="No machines yet">The <a href="#/">overview</a> shows how to add a machine.<//>`;
}
