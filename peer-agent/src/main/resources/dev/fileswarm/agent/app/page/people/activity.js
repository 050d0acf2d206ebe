// The agent's unread notices other than messages: news, warnings, and who came and went.

import { ActionButton } from '/kit/action.js';
import { moment } from '/kit/format.js';
import { usePoll } from '/kit/poll.js';
import { html } from '/kit/preact.js';
import { Card } from '/kit/shell.js';
import { Badge, Empty } from '/kit/status.js';
import { get, post } from '/page/agent/api.js';
import { Pending } from '/page/widgets.js';

/** @import { Activity } from '/page/agent/types.js' */

const INTERVAL_MILLIS = 2_000;

export function ActivityLog() {
  /** @type {{data?: ?Activity[], error?: ?Error, refresh: () => void}} */
  const { data, error, refresh } = usePoll((signal) => get('activity', signal), INTERVAL_MILLIS, []);
  if (!data) return html`<${Pending} what="the activity" error=${error} />`;
  if (data.length === 0) {
    return html`<${Card}><${Empty} icon="clock" title="Nothing new">Uploads by guests, changes by colleagues and warnings appear here.<//><//>`;
  }
  const routine = data.filter((entry) => entry.kind === 'ROUTINE');
  const notable = data.filter((entry) => entry.kind !== 'ROUTINE');
  return html`
    <${Unread} title="News and warnings" entries=${notable} refresh=${refresh} />
    <${Unread} title="Other activity" entries=${routine} refresh=${refresh} />
  `;
}

/** @param {{title: string, entries: Activity[], refresh: () => void}} props */
function Unread({ title, entries, refresh }) {
  if (entries.length === 0) return null;
  const clear = () => post('read', { numbers: entries.map((entry) => entry.number) }).then(refresh);
  return html`<${Card} title=${title} actions=${html`<${ActionButton} action=${clear}>Mark as read<//>`} flush>
    <ol class="activity">
      ${entries.toReversed().map(
        ({ number, at, kind, text }) => html`<li key=${number}>
          <time class="muted">${moment(at)}</time>
          <span class="wrap">${badgeOf(kind)} ${text}</span>
        </li>`,
      )}
    </ol>
  <//>`;
}

/** @param {Activity['kind']} kind */
function badgeOf(kind) {
  if (kind === 'NEWS') return html`<${Badge} tone="accent">New<//>`;
  return kind === 'WARNING' && html`<${Badge} tone="warning">Warning<//>`;
}
