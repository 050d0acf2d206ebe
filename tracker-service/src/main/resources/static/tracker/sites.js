// The bytes that a rollout has brought into each site.

import { count, number, size } from '/kit/format.js';
import { sortBy } from '/kit/order.js';
import { html } from '/kit/preact.js';
import { Card, Facts } from '/kit/shell.js';

/** @import { Rollout, Subscriber } from './api.js' */

/** In a smaller version the index outweighs the files, so copies would mislead. */
const MIN_BYTES_FOR_COPIES = 1 << 20;

/** @param {{rollout: Rollout, machines: Subscriber[]}} props */
export function Sites({ rollout, machines }) {
  const bySite = Map.groupBy(machines, (machine) => machine.site ?? '');
  bySite.delete('');
  if (bySite.size === 0) return null;
  const items = sortBy([...bySite], ([site]) => site).map(([site, group]) => [site, describeSite(group, rollout.size)]);
  return html`<${Card} title="Data that entered each site"><${Facts} items=${items} /><//>`;
}

/**
 * @param {Subscriber[]} machines
 * @param {number} versionBytes
 */
function describeSite(machines, versionBytes) {
  const bytes = machines.reduce((sum, machine) => sum + (machine.bytesImported ?? 0), 0);
  const copies = versionBytes >= MIN_BYTES_FOR_COPIES ? bytes / versionBytes : 0;
  const live = machines.filter((machine) => machine.state === 'live').length;
  const uncounted = machines.filter((machine) => machine.bytesImported === undefined && machine.bytesDone).length;
  return html`${size(bytes)}${copies >= 0.01 && ` (${copies.toFixed(2)} copies)`}
    <div class="muted">${number(live)} of ${number(machines.length)} live${uncounted > 0 && `, ${count(uncounted, 'machine')} not counted`}</div>`;
}
