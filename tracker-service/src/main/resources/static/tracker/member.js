// One machine, for operators: its agent, subscriptions, groups, artifacts and audit entries.

import { ago, moment, size } from '/kit/format.js';
import { Icon } from '/kit/icon.js';
import { usePoll } from '/kit/poll.js';
import { html } from '/kit/preact.js';
import { href, navigate } from '/kit/router.js';
import { Card, Facts, ViewHeader } from '/kit/shell.js';
import { Empty, Notice } from '/kit/status.js';
import { Table } from '/kit/table.js';
import { confirmed, liftBan } from './actions.js';
import { request, statusOf } from './api.js';
import { AuditTable } from './audit.js';
import { IconButton } from './forms.js';
import { GroupButton } from './groups.js';
import { Pending } from './list.js';
import { ban, removeMember } from './lock-out.js';
import { addressesOf, AgentVersion, Reachability, Status } from './member-parts.js';
import { lastLine } from './reasons.js';
import { useSession } from './session.js';
import { StateBadge, withHealth } from './states.js';

/** @import { Member, MemberDetails, Report } from './api.js' */
/** @typedef {Partial<Report> & {tag: string}} Subscription */

const REFRESH_MILLIS = 3_000;
const CRUMBS = [{ label: 'Machines', href: href(['members']) }];

/** @param {{name: string}} props */
export function MemberView({ name }) {
  const { tracker } = useSession();
  /** @type {import('/kit/poll.js').Polled<MemberDetails>} */
  const { data, error, refresh } = usePoll((signal) => request('GET', ['members', name], { signal }), REFRESH_MILLIS);
  if (!data || statusOf(error) === 404) {
    return html`<${ViewHeader} title=${name} crumbs=${CRUMBS} /><${Card} flush><${Pending} what="the machine" error=${error} /><//>`;
  }

  async function remove() {
    if (await removeMember(name)) navigate(href(['members']));
  }

  const { member } = data;
  return html`
    <${ViewHeader} title=${member.name} crumbs=${CRUMBS} badge=${html`<${Status} member=${member} brief />`}>
      ${member.banned
        ? html`<button type="button" onClick=${() => liftBan(name).then(refresh)}>Lift ban</button>`
        : html`<button type="button" class="danger" onClick=${() => ban(name).then(refresh)}><${Icon} name="ban" />Ban</button>`}
      <button type="button" class="danger" onClick=${remove}><${Icon} name="trash" />Remove</button>
    <//>
    ${member.outdated &&
    html`<${Notice} tone="warning" title="This agent is older than the tracker (${tracker.version})">
      To upgrade it, run its install line again or install the new package. The machine keeps its name and subscriptions.
    <//>`}
    ${member.reachability === 'unreachable' &&
    html`<${Notice} tone="warning" title="The tracker cannot connect to this machine">
      Other machines may be unable to download from it. Run <kbd>fileswarm doctor</kbd> there, and check its firewall.
    <//>`}
    <${Card}><${Facts} items=${factsOf(data)} /><//>
    <${Subscriptions} details=${data} />
    <${Groups} member=${member} onChange=${refresh} />
    <${Card} title="Audit log" flush><${AuditTable} name=${member.name} /><//>
  `;
}

/** @param {MemberDetails} details */
function factsOf({ member, invitation, owns, writes }) {
  const { site, freeDiskBytes, joinedFrom, key } = member;
  /** @param {string[]} artifacts */
  const links = (artifacts) => html`<span class="row">${artifacts.map((name) => html`<a href=${href(['artifacts', ...name.split('/')])}>${name}</a>`)}</span>`;
  return [
    ['Agent', html`<${AgentVersion} member=${member} />`],
    ['Last contact', ago(member.lastSeenAt)],
    ['Reachability', html`<${Reachability} member=${member} />`],
    ['Addresses', addressesOf(member) || 'None'],
    ['Site', site ?? 'None'],
    ['Free disk', freeDiskBytes === undefined ? 'Unknown' : size(freeDiskBytes)],
    ['Joined', moment(member.registeredAt) + (joinedFrom ? ` from ${joinedFrom}` : '')],
    invitation && ['Invitation', html`<a href=${href(['members'], { invitation: invitation.id })}>${invitation.id}</a> (${invitation.state})`],
    member.ephemeral && ['Lifetime', 'Ephemeral'],
    owns.length > 0 && ['Owns', links(owns)],
    writes.length > 0 && ['Writes', links(writes)],
    key && ['Key', html`<span class="mono">${key}</span>`],
  ];
}

/** @param {{details: MemberDetails}} props */
function Subscriptions({ details: { member, reports } }) {
  const unreported = member.subscriptions.filter((tag) => !reports.some((report) => report.tag === tag));
  /** @type {import('/kit/table.js').Column<Subscription>[]} */
  const columns = [
    {
      key: 'tag',
      label: 'Artifact',
      render: ({ tag, state }) => (state ? html`<a href=${href(['rollouts', ...tag.split(/[/:]/)], { machine: member.name })}>${tag}</a>` : tag),
    },
    { key: 'state', label: 'Last report', width: '9rem', render: ({ state }) => (state ? html`<${StateBadge} state=${state} />` : 'None') },
    { key: 'live', label: 'Runs', width: '5rem', render: ({ liveVersion }) => (liveVersion ? `v${liveVersion}` : '') },
    { key: 'reason', label: 'Detail', render: ({ reason }) => reason && html`<bdi class="muted">${lastLine(reason)}</bdi>` },
  ];
  return html`<${Card} title="Subscriptions" flush>
    <${Table}
      label="Subscriptions"
      rows=${[...reports.map(withHealth), ...unreported.map((tag) => ({ tag }))]}
      rowKey=${(/** @type {Subscription} */ row) => row.tag}
      columns=${columns}
      empty=${html`<${Empty} icon="rollout" title="No subscriptions" />`}
    />
  <//>`;
}

/** @param {{member: Member, onChange: () => unknown}} props */
function Groups({ member: { name, groups }, onChange }) {
  /** @param {string} group */
  function leave(group) {
    const text = 'It loses the private artifacts that it reads through this group, but keeps the files that it has.';
    const question = { title: `Remove ${name} from @${group}?`, text, action: 'Remove', danger: true };
    confirmed(question, `Removed ${name} from @${group}.`, () => request('DELETE', ['members', name, 'groups', group])).then(onChange);
  }

  /** @param {string} group */
  const renderGroup = (group) => html`<span key=${group} class="chip">
    <a href=${href(['members'], { group })}>@${group}</a>
    <${IconButton} label="Remove from @${group}" icon="close" onClick=${() => leave(group)} />
  </span>`;
  return html`<${Card} title="Groups" actions=${html`<${GroupButton} names=${[name]} onDone=${onChange} />`}>
    ${groups.length > 0 ? html`<div class="row">${groups.map(renderGroup)}</div>` : html`<p class="muted">This machine is in no group.</p>`}
  <//>`;
}
