// Who may read an artifact.

import { confirmAction } from '/kit/dialog.js';
import { abridge } from '/kit/format.js';
import { usePoll } from '/kit/poll.js';
import { html } from '/kit/preact.js';
import { Card } from '/kit/shell.js';
import { Badge, Notice } from '/kit/status.js';
import { confirmed } from './actions.js';
import { find, request } from './api.js';
import { FormButton, IconButton, wordsOf } from './forms.js';
import { Pending } from './list.js';
import { changeEach, parseLabel, readMembers, requireMachines, subscribes } from './names.js';
import { useSession } from './session.js';

/** @import { Member, Reader } from './api.js' */

const REFRESH_MILLIS = 3_000;

/** @param {{owner: string, name: string}} props */
export function Readers({ owner, name }) {
  const { operator } = useSession().overview;
  const path = ['artifacts', owner, name, 'readers'];
  /** @type {import('/kit/poll.js').Polled<{readers: Reader[]} | null>} */
  const { data, error, refresh } = usePoll((signal) => find(path, signal), REFRESH_MILLIS);
  if (data === undefined) return html`<${Card} title="Readers" flush><${Pending} what="the readers" error=${error} /><//>`;

  const field = html`<label class="field">Groups and machines<input name="readers" required autocomplete="off" placeholder="@gpu, ben" /></label>`;
  if (data === null) {
    /** @param {FormData} fields */
    const restrict = async (fields) => {
      const members = await readMembers();
      const readers = parseReaders(fields, members);
      const leftOut = await findLeftOut({ owner, name }, members.filter((member) => subscribes(member, owner, name)), readers);
      const text = `These subscribers are not readers, and would stay on the version that they have: ${abridge(leftOut)}.`;
      if (leftOut.length > 0 && !(await confirmAction({ title: 'Leave subscribers out?', text, action: 'Leave them out', danger: true }))) return false;
      await request('PUT', path, { json: { readers } });
      return refresh();
    };
    const button = html`<${FormButton} key="restrict" title="Make private" action="Make private" icon="lock" onSubmit=${restrict}>
      ${field}
      <${Notice} tone="warning" title="This cannot be undone">
        The artifact is hidden from all others at once, and new versions are protected. Earlier versions, and files unchanged since, were public.
      <//>
    <//>`;
    return html`<${Card} title="Readers" actions=${operator && button}><p class="muted">Every machine can read this artifact.</p><//>`;
  }

  /** @param {FormData} fields */
  async function add(fields) {
    await changeEach(parseReaders(fields, await readMembers()), (reader) => request('PUT', [...path, reader]));
    await refresh();
  }

  /** @param {string} reader */
  async function remove(reader) {
    const others = (data?.readers ?? []).filter((other) => other.name !== reader && !other.stale).map((other) => other.name);
    const losers = await findLeftOut({ owner, name }, (await readMembers()).filter((member) => isAdmitted(member, [reader])), others);
    const text = losers.length > 0 ? `These machines get no more data, but keep the files that they have: ${abridge(losers)}.` : 'No machine loses access.';
    const question = { title: `Remove reader ${reader}?`, text, action: 'Remove', danger: true };
    await confirmed(question, `Removed reader ${reader}.`, () => request('DELETE', [...path, reader]));
    await refresh();
  }

  /** @param {Reader} reader */
  const renderReader = (reader) => html`<span key=${reader.name} class="chip">
    ${reader.name} ${reader.stale && html`<${Badge} tone="warning">Admits no machine<//>`}
    ${operator && html`<${IconButton} label="Remove reader ${reader.name}" icon="close" onClick=${() => remove(reader.name)} />`}
  </span>`;
  const button = html`<${FormButton} key="add" title="Add readers" action="Add" onSubmit=${add}>${field}<//>`;
  return html`<${Card} title=${html`Readers <${PrivateBadge} />`} actions=${operator && button}>
    ${data.readers.length > 0 && html`<div class="row">${data.readers.map(renderReader)}</div>`}
    <p class="muted">The owner and the writers can always read it. Other machines do not see that it exists.</p>
  <//>`;
}

/**
 * @param {FormData} fields
 * @param {Member[]} members
 * @returns {string[]}
 * @throws {Error} if one of the names is wrong
 */
function parseReaders(fields, members) {
  const { groups = [], machines = [] } = Object.groupBy(wordsOf(fields, 'readers'), (word) => (word.startsWith('@') ? 'groups' : 'machines'));
  return [...groups.map((group) => `@${parseLabel(group, 'group')}`), ...requireMachines(members, machines).map(({ name }) => name)];
}

/**
 * @param {{owner: string, name: string}} artifact
 * @param {Member[]} candidates
 * @param {string[]} readers
 * @returns {Promise<string[]>} the names of the candidates that cannot read the artifact if it has these readers
 */
async function findLeftOut({ owner, name }, candidates, readers) {
  /** @type {?{writers: {name: string}[]}} */
  const list = await find(['artifacts', owner, name, 'writers']);
  const admitted = [owner, ...readers, ...(list?.writers.map((writer) => writer.name) ?? [])];
  return candidates.filter((member) => !isAdmitted(member, admitted)).map((member) => member.name);
}

/**
 * @param {Member} member
 * @param {string[]} readers
 */
function isAdmitted({ name, groups }, readers) {
  return readers.some((reader) => (reader.startsWith('@') ? groups.includes(reader.slice(1)) : reader.toLowerCase() === name.toLowerCase()));
}

export function PrivateBadge() {
  return html`<${Badge} tone="accent" icon="lock">Private<//>`;
}
