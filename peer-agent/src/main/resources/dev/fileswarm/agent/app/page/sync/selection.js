// The tree with tick boxes and sizes in which a user chooses the part of a synced folder that this machine takes.

import { Dialog } from '/kit/dialog.js';
import { placeOf } from '/kit/folder.js';
import { count, printable, size } from '/kit/format.js';
import { html, useEffect, useState } from '/kit/preact.js';
import { href } from '/kit/router.js';
import { Loading, Notice } from '/kit/status.js';
import { post } from '/page/agent/api.js';

/**
 * @import { PathSelection } from '/page/agent/types.js'
 * @typedef {{path: string, isFolder: boolean, size: number, takenSize: number, entries: number, takenEntries: number, hidden: number}} Node
 * @typedef {{selection: PathSelection, open: string[], click?: {path: string, isFolder: boolean, isTaken: boolean}}} Query
 */

/** @type {PathSelection} */
export const EVERYTHING = { include: [], exclude: [] };

/**
 * The agent applies each click to the patterns, so that those from the command line keep their meaning.
 *
 * @param {{artifact: string, reference: string, selection: PathSelection, action: string, onChoose: (selection: PathSelection) => void, onClose: () => void}} props
 */
export function SelectionDialog({ artifact, reference, selection, action, onChoose, onClose }) {
  const [query, setQuery] = useState(/** @type {Query} */ ({ selection, open: [] }));
  const [tree, setTree] = useState(/** @type {?{query: Query, selection: PathSelection, nodes: Node[]}} */ (null));
  const [error, setError] = useState(/** @type {?Error} */ (null));

  useEffect(() => {
    const call = new AbortController();
    setError(null);
    post('syncs/tree', { reference, ...query }, { signal: call.signal }).then(
      (answer) => setTree({ query, ...answer }),
      (failure) => call.signal.aborted || setError(failure),
    );
    return () => call.abort();
  }, [query]);

  const isCurrent = tree?.query === query;

  /** @param {Node} node */
  function row(node) {
    const { path, isFolder, entries, takenEntries, hidden } = node;
    const name = path ? printable(placeOf(path).file) : 'Everything';
    const isOpen = query.open.includes(path);
    const isTaken = takenEntries === entries;
    const change = (/** @type {Partial<Query>} */ next) => tree && isCurrent && setQuery({ selection: tree.selection, open: query.open, ...next });
    const toggleOpen = () => change({ open: isOpen ? query.open.filter((other) => other !== path) : [...query.open, path] });

    /** @param {Event} event */
    function tick(event) {
      if (!isCurrent) event.preventDefault();
      change({ click: { path, isFolder, isTaken: !isTaken } });
    }

    return html`<li key=${path} style=${{ '--depth': path ? path.split('/').length - 1 : 0 }}>
      ${isFolder && path
        ? html`<button type="button" class="quiet small twisty" aria-label=${`Entries of ${name}`} aria-expanded=${isOpen} onClick=${toggleOpen}>${isOpen ? '▾' : '▸'}</button>`
        : path && html`<span class="twisty"></span>`}
      <label class="option"><input type="checkbox" checked=${isTaken} indeterminate=${!isTaken && takenEntries > 0} onClick=${tick} /><bdi class="wrap">${name}</bdi></label>
      ${!isFolder && html`<a href=${href(['browse', ...artifact.split('/'), path])} aria-label=${`Open ${name}`}>Open</a>`}
      <span class="muted when">${hidden > 0 && `${count(hidden, 'entry', 'entries')} not shown, `}${size(node.size)}</span>
    </li>`;
  }

  const actions = html`<button type="button" onClick=${onClose}>Cancel</button><button class="primary" disabled=${!isCurrent}>${action}</button>`;
  return html`<${Dialog} title="Choose what this machine takes" onClose=${onClose} onSubmit=${() => tree && isCurrent && onChoose(tree.selection)} actions=${actions} wide>
    ${error && html`<${Notice} tone="danger" actions=${html`<button type="button" onClick=${() => setQuery({ ...query })}>Try again</button>`}>${error.message}<//>`}
    ${tree ? html`<ul class="selection-tree" aria-busy=${!isCurrent}>${tree.nodes.map(row)}</ul>` : !error && html`<${Loading} what="the list of files" />`}
    ${tree && html`<p role="status">This machine takes ${size(tree.nodes[0].takenSize)} of ${size(tree.nodes[0].size)}.</p>`}
    <p class="muted">The other files stay on the other machines, and you can still open and download them here. This machine gives up its copy of a file only when a member with the whole folder has it.</p>
  <//>`;
}
