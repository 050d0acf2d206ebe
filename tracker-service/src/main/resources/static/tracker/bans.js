// The list of bans, which includes machines that have left.

import { moment } from '/kit/format.js';
import { matcher } from '/kit/match.js';
import { html, useMemo } from '/kit/preact.js';
import { Card } from '/kit/shell.js';
import { Empty } from '/kit/status.js';
import { liftBan } from './actions.js';
import { find } from './api.js';
import { FormButton } from './forms.js';
import { ListTable, useList } from './list.js';
import { ban, banUnusedName } from './lock-out.js';
import { useSession } from './session.js';

/** @import { Ban } from './api.js' */

/** @param {Ban} row */
const nameOf = (row) => row.name;

/** @param {{q: string}} props */
export function Bans({ q }) {
  const { operator } = useSession().overview;
  /** @type {import('./list.js').List<Ban>} */
  const list = useList(['bans']);
  // A revoked key has a placeholder for a name, and no ban to lift.
  const matches = matcher(q);
  const rows = useMemo(() => list.items?.filter(({ name, retired }) => !retired && matches(name)), [list.items, q]);

  /** @param {FormData} fields */
  async function banByName(fields) {
    const name = String(fields.get('name')).trim();
    const isBanned = await ((await find(['members', name])) ? ban(name) : banUnusedName(name));
    await list.refresh();
    return isBanned;
  }

  /** @param {Ban} banned */
  const renderActions = ({ name }) =>
    html`<button type="button" class="small" aria-label="Lift ban on ${name}" onClick=${() => liftBan(name).then(list.refresh)}>Lift ban</button>`;
  /** @type {import('/kit/table.js').Column<Ban>[]} */
  const columns = [
    { key: 'name', label: 'Name', sort: nameOf, render: nameOf },
    { key: 'since', label: 'Banned', sort: (row) => Date.parse(row.bannedAt), render: (row) => moment(row.bannedAt) },
    ...(operator ? [{ key: 'actions', label: 'Actions', width: '6rem', actions: true, render: renderActions }] : []),
  ];
  const empty = html`<${Empty} icon="ban" title=${q ? 'No ban matches' : 'Nobody is banned'}>A banned key cannot sign in or download.<//>`;
  const add = html`<${FormButton} title="Ban by name" icon="ban" action="Continue" onSubmit=${banByName}>
    <p class="muted">Of a machine that was removed, only the name can be banned.</p>
    <label class="field">Name<input name="name" required autocomplete="off" /></label>
  <//>`;
  return html`
    <${Card} title="Bans" actions=${operator && add} flush>
      <${ListTable} label="Bans" list=${list} rows=${rows} rowKey=${nameOf} columns=${columns} defaultSort=${{ key: 'name' }} empty=${empty} />
    <//>
  `;
}
