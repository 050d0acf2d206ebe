// The folders that the agent keeps current, and why one is held.

import { Name } from '/kit/name.js';
import { html } from '/kit/preact.js';
import { href } from '/kit/router.js';
import { Card } from '/kit/shell.js';
import { Badge, Notice } from '/kit/status.js';
import { Table } from '/kit/table.js';
import { post } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { targetOf } from '/page/sharing/publish.js';
import { ActionButton } from '/page/widgets.js';

/** @import { Watch, WorkingCopy } from '/page/agent/types.js' */

const STATES = {
  current: { word: 'Current', tone: 'success' },
  pending: { word: 'Pending', tone: 'info' },
  waiting: { word: 'Waiting', tone: 'info' },
  held: { word: 'Held', tone: 'warning' },
};

/** @type {import('/kit/table.js').Column<Watch>[]} */
const COLUMNS = [
  { key: 'name', label: 'Name', render: (watch) => html`<${Name} icon="refresh" text=${targetOf(watch)} to=${href(['browse', ...watch.artifact.split('/')], { version: watch.version })} />` },
  { key: 'state', label: 'Status', width: '10rem', render: ({ state, version }) => html`<${Badge} tone=${STATES[state].tone}>${STATES[state].word} at v${version}<//>` },
  { key: 'path', label: 'Path', from: 640, render: ({ path }) => html`<bdi class="muted">${path}</bdi>` },
];

/** @param {{onPush: (copy: WorkingCopy) => void, onStop: (watch: Watch) => Promise<void>}} props */
export function Watches({ onPush, onStop }) {
  const { watches } = useAgent();
  if (watches.length === 0) return null;
  /** @param {Watch} watch */
  const stop = (watch) => html`<${ActionButton} kind="small" label=${`Stop keeping ${targetOf(watch)} current`} action=${() => onStop(watch)}>Stop<//>`;
  return html`
    ${watches.map((watch) => html`<${Problems} key=${targetOf(watch)} watch=${watch} onPush=${onPush} />`)}
    <${Card} title="Kept current" flush>
      <${Table}
        label="Folders that are kept current"
        rows=${watches}
        rowKey=${targetOf}
        columns=${[...COLUMNS, { key: 'actions', label: 'Actions', width: '5rem', actions: true, render: stop }]}
      />
    <//>
  `;
}

/** @param {{watch: Watch, onPush: (copy: WorkingCopy) => void}} props */
function Problems({ watch, onPush }) {
  const { path, artifact, tag, state, problem, advice, polling } = watch;
  async function review() {
    /** @type {WorkingCopy[]} */
    const copies = await post('folders/at', path);
    const copy = copies.find((candidate) => candidate.artifact === artifact);
    if (!copy) throw new Error(`${path} is missing or was replaced. Bring it back, or choose it under "Push a folder".`);
    onPush({ ...copy, tag });
  }
  return html`
    ${problem &&
    html`<${Notice} tone=${STATES[state].tone} title=${`${targetOf(watch)} is ${state}`} actions=${html`<${ActionButton} action=${review}>Review<//>`}>
      <p class="wrap">${[problem, advice].filter(Boolean).join('; ')}</p>
    <//>`}
    ${polling && html`<${Notice} title=${`${targetOf(watch)} is scanned at intervals`}><p class="wrap">${polling}</p><//>`}
  `;
}
