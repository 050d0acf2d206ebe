// The agent's unread notices other than messages: news, warnings, and who came and went.

import { moment } from '/kit/format.js';
import { usePoll } from '/kit/poll.js';
import { html } from '/kit/preact.js';
import { Card } from '/kit/shell.js';
import { Badge, Empty } from '/kit/status.js';
import { get, post } from '/page/agent/api.js';
import { ActionButton, Pending } from '/page/widgets.js';

/** @import { Activity } from '/page/agent/types.js' */

const INTERVAL_MILLIS = 2_000;
const WARNINGS = new Set(['key-changed', 'unshared', 'tracker-gone', 'tracker-refused', 'private-broke', 'serve-refused']);

export function ActivityLog() {
  /** @type {{data?: ?Activity[], error?: ?Error, refresh: () => void}} */
  const { data, error, refresh } = usePoll((signal) => get('activity', signal), INTERVAL_MILLIS, []);
  if (!data) return html`<${Pending} what="the activity" error=${error} />`;
  if (data.length === 0) {
    return html`<${Card}><${Empty} icon="clock" title="Nothing new">Uploads by guests, changes by colleagues and warnings appear here.<//><//>`;
  }
  const clear = () => post('read', { numbers: data.map((entry) => entry.number) }).then(refresh);
  return html`<${Card} title="Unread" actions=${html`<${ActionButton} action=${clear}>Mark as read<//>`} flush>
    <ol class="activity">
      ${data.toReversed().map(
        ({ number, at, text, notice }) => html`<li key=${number}>
          <time class="muted">${moment(at)}</time>
          <span class="wrap">${badgeOf(notice)} ${text}</span>
        </li>`,
      )}
    </ol>
  <//>`;
}

/** @param {Activity['notice']} notice */
function badgeOf({ type, needsAttention, isNews }) {
  if (isNews) return html`<${Badge} tone="accent">New<//>`;
  return (WARNINGS.has(type) || needsAttention) && html`<${Badge} tone="warning">Warning<//>`;
}
