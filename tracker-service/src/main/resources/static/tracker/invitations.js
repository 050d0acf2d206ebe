// The list of invitations.

import { moment, number } from '/kit/format.js';
import { sortBy } from '/kit/order.js';
import { html, useMemo } from '/kit/preact.js';
import { href } from '/kit/router.js';
import { Card } from '/kit/shell.js';
import { Badge, Empty } from '/kit/status.js';
import { revokeInvitation } from './actions.js';
import { InviteButton, ReplaceStandingButton } from './invite.js';
import { ListTable, useList } from './list.js';
import { MembersHeader } from './member-parts.js';
import { useSession } from './session.js';

/** @import { Invitation } from './api.js' */

const STATES = { usable: 'Usable', expired: 'Expired', 'used-up': 'Used up', revoked: 'Revoked' };

/** @type {import('/kit/table.js').Column<Invitation>[]} */
const COLUMNS = [
  {
    key: 'id',
    label: 'Invitation',
    render: ({ id, standing, note }) => html`
      <a class="mono" href=${href(['members'], { invitation: id })}>${id}</a> <bdi class="muted">${standing ? 'Standing link' : note}</bdi>
    `,
  },
  { key: 'state', label: 'State', width: '6.5rem', render: ({ state }) => html`<${Badge} tone=${state === 'usable' ? 'success' : 'neutral'}>${STATES[state]}<//>` },
  { key: 'used', label: 'Uses', width: '9rem', render: ({ used, uses }) => (uses ? `${number(used)} of ${number(uses)} used` : `${number(used)} used`) },
  { key: 'grants', label: 'Machines get', from: 860, render: describeGrants },
  { key: 'expires', label: 'Expires', width: '12rem', from: 700, render: ({ expiresAt }) => (expiresAt ? moment(expiresAt) : 'Never') },
];

export function InvitationsView() {
  const { tracker } = useSession();
  /** @type {import('./list.js').List<Invitation>} */
  const list = useList(['invitations']);
  const rows = useMemo(() => {
    const newestFirst = list.items && sortBy(list.items, (invitation) => Date.parse(invitation.createdAt), true);
    return newestFirst && sortBy(newestFirst, (invitation) => Number(invitation.state !== 'usable'));
  }, [list.items]);

  /** @param {Invitation} invitation */
  const renderActions = (invitation) =>
    invitation.state === 'usable' &&
    html`<button type="button" class="small" aria-label="Revoke ${invitation.id}" onClick=${() => revokeInvitation(invitation).then(list.refresh)}>Revoke</button>`;
  return html`
    <${MembersHeader}><${ReplaceStandingButton} onDone=${list.refresh} /><${InviteButton} onDone=${list.refresh} /><//>
    ${tracker.open && html`<p class="muted">This tracker is open, so machines can also join without an invitation.</p>`}
    <${Card} flush>
      <${ListTable}
        label="Invitations"
        list=${list}
        rows=${rows}
        rowKey=${(/** @type {Invitation} */ invitation) => invitation.id}
        columns=${[...COLUMNS, { key: 'actions', label: 'Actions', width: '5.5rem', actions: true, render: renderActions }]}
        empty=${html`<${Empty} icon="link" title="No invitations yet">An invitation is a join link with its own uses, expiry and groups.<//>`}
      />
    <//>
  `;
}

/** @param {Invitation} invitation */
function describeGrants({ groups, site, ephemeral, reusableNames }) {
  const grants = [...groups.map((group) => `@${group}`), site && `site ${site}`, ephemeral && 'ephemeral names', reusableNames && 'reusable names'];
  return grants.filter(Boolean).join(', ');
}
