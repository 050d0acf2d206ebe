// The links that this machine has given to guests.

import { ActionButton } from '/kit/action.js';
import { confirmAction } from '/kit/dialog.js';
import { count, moment } from '/kit/format.js';
import { Name } from '/kit/name.js';
import { usePoll } from '/kit/poll.js';
import { html, useState } from '/kit/preact.js';
import { Card } from '/kit/shell.js';
import { Notice } from '/kit/status.js';
import { Table } from '/kit/table.js';
import { get, post } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { LinkDialog } from '/page/links/create.js';

/** @import { Link } from '/page/links/create.js' */

const REFRESH_MILLIS = 3000;

export function Links() {
  const { data: links, refresh } = usePoll((signal) => get('gateway/links', signal), REFRESH_MILLIS);
  const { hasGateway } = useAgent();
  const [shown, setShown] = useState(/** @type {?Link} */ (null));
  if (!links?.length) return null;

  /** @param {Link} link */
  async function revoke({ name, subject }) {
    if (!(await confirmAction({ title: 'Revoke this link?', text: `It will no longer open ${subject}.`, action: 'Revoke', danger: true }))) return;
    await post('gateway/links/revoke', name);
    refresh();
  }

  /** @type {import('/kit/table.js').Column<Link>[]} */
  const columns = [
    { key: 'subject', label: 'Opens', sort: (link) => link.subject, render: (link) => html`<${Name} icon="link" text=${link.subject} />` },
    { key: 'uses', label: 'Uses', width: '5rem', align: 'end', sort: (link) => link.uses ?? 0, render: (link, isNarrow) => (isNarrow ? count(link.uses ?? 0, 'use') : String(link.uses ?? 0)) },
    { key: 'expires', label: 'Expires', width: '13rem', from: 600, sort: (link) => link.expires, render: (link) => moment(link.expires) },
    {
      key: 'actions',
      label: 'Actions',
      width: '10rem',
      actions: true,
      render: (link) => html`
        <button type="button" class="small" onClick=${() => setShown(link)}>Show</button>
        <${ActionButton} kind="small" action=${() => revoke(link)}>Revoke<//>
      `,
    },
  ];
  return html`
    ${!hasGateway && html`<${Notice} tone="warning" title="No link opens right now">The gateway is not running. Making a new link starts it.<//>`}
    <${Card} title="Links" flush>
      <${Table} label="Links" rows=${links} rowKey=${(/** @type {Link} */ link) => link.name} columns=${columns} />
    <//>
    ${shown && html`<${LinkDialog} link=${shown} onClose=${() => setShown(null)} />`}
  `;
}
