// Groups of machines. A group exists for as long as it has a member.

import { abridge, count, number } from '/kit/format.js';
import { html, useMemo } from '/kit/preact.js';
import { href, navigate, useRoute } from '/kit/router.js';
import { Card } from '/kit/shell.js';
import { Empty } from '/kit/status.js';
import { toast } from '/kit/toast.js';
import { request } from './api.js';
import { FormButton, wordsOf } from './forms.js';
import { ListTable, useList } from './list.js';
import { MembersHeader } from './member-parts.js';
import { changeEach, parseLabel, readMembers, requireMachines } from './names.js';

/** @import { Member } from './api.js' */
/** @typedef {{name: string, machines: number, online: number}} Group */

/** @param {Group} group */
const link = (group) => href(['members'], { group: group.name });

/** @type {import('/kit/table.js').Column<Group>[]} */
const COLUMNS = [
  { key: 'name', label: 'Group', sort: (group) => group.name, render: (group) => html`<a href=${link(group)}>@${group.name}</a>` },
  { key: 'machines', label: 'Size', sort: (group) => group.machines, render: (group) => count(group.machines, 'machine') },
  { key: 'online', label: 'Online', sort: (group) => group.online, render: (group) => `${number(group.online)} online` },
];

export function GroupsView() {
  /** @type {import('./list.js').List<Member>} */
  const list = useList(['members']);
  const groups = useMemo(() => list.items && groupsOf(list.items), [list.items]);
  return html`
    <${MembersHeader}><${GroupButton} onDone=${list.refresh} /><//>
    <${Card} flush>
      <${ListTable}
        label="Groups"
        list=${list}
        rows=${groups}
        rowKey=${(/** @type {Group} */ group) => group.name}
        columns=${COLUMNS}
        defaultSort=${{ key: 'name' }}
        onOpen=${(/** @type {Group} */ group) => navigate(link(group))}
        empty=${html`<${Empty} icon="people" title="No groups yet">A group names the canaries of a rollout, or the readers of a private artifact.<//>`}
      />
    <//>
  `;
}

/**
 * @param {Member[]} members
 * @returns {Group[]}
 */
function groupsOf(members) {
  const memberships = members.flatMap(({ groups, online }) => groups.map((group) => ({ group, online })));
  return Array.from(Map.groupBy(memberships, ({ group }) => group), ([name, machines]) => ({
    name,
    machines: machines.length,
    online: machines.filter(({ online }) => online).length,
  }));
}

/**
 * Adds machines to a group, or removes them from it.
 *
 * @param {{names?: string[], removes?: boolean, onDone: () => unknown}} props without `names`, the form asks for them
 */
export function GroupButton({ names, removes = false, onDone }) {
  const filtered = useRoute().params.get('group') ?? '';

  /** @param {FormData} fields */
  async function submit(fields) {
    const group = parseLabel(String(fields.get('group')), 'group');
    const named = requireMachines(await readMembers(), names ?? wordsOf(fields, 'machines'));
    const machines = named.filter(({ groups }) => groups.includes(group) === removes).map(({ name }) => name);
    if (machines.length === 0) throw new Error(`${removes ? 'None' : 'Each'} of these machines is in @${group}. Nothing has changed.`);
    await changeEach(machines, (name) => request(removes ? 'DELETE' : 'PUT', ['members', name, 'groups', group]));
    const changed = count(machines.length, 'machine');
    toast(removes ? `Removed ${changed} from @${group}.` : `Added ${changed} to @${group}.`);
    onDone();
  }

  const wording = removes ? { title: 'Remove from group', action: 'Remove', icon: 'close' } : { title: 'Add to group', action: 'Add' };
  return html`<${FormButton} ...${wording} onSubmit=${submit}>
    <label class="field">Group<input name="group" required autocomplete="off" defaultValue=${removes ? filtered : ''} /></label>
    ${!names && html`<label class="field">Machines<input name="machines" required autocomplete="off" placeholder="node1, node2" /></label>`}
    ${names && html`<p class="wrap">${removes ? 'Removes' : 'Adds'} ${abridge(names)}.</p>`}
    <p class="muted">A group's machines can read the private artifacts that name the group.</p>
  <//>`;
}
