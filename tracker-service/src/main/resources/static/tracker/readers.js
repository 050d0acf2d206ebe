// Who may read an artifact.

import { usePoll } from '/kit/poll.js';
import { html } from '/kit/preact.js';
import { Card } from '/kit/shell.js';
import { Badge, Notice } from '/kit/status.js';
import { confirmed } from './actions.js';
import { find, request } from './api.js';
import { FormButton, IconButton, wordsOf } from './forms.js';
import { Pending } from './list.js';
import { useSession } from './session.js';

/** @import { Reader } from './api.js' */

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
    const restrict = (fields) => request('PUT', path, { json: { readers: wordsOf(fields, 'readers') } }).then(refresh);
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
    for (const reader of wordsOf(fields, 'readers')) await request('PUT', [...path, reader]);
    await refresh();
  }

  /** @param {string} reader */
  function remove(reader) {
    const text = 'Machines that are no longer readers get no more data, but keep the files that they have.';
    const question = { title: `Remove reader ${reader}?`, text, action: 'Remove', danger: true };
    confirmed(question, `Removed reader ${reader}.`, () => request('DELETE', [...path, reader])).then(refresh);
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

export function PrivateBadge() {
  return html`<${Badge} tone="accent" icon="lock">Private<//>`;
}
