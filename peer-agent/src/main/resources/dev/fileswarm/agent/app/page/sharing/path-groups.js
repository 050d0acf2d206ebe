// Lists the files that a push or an update touches, grouped by what happens to them.

import { count, number } from '/kit/format.js';
import { html } from '/kit/preact.js';

/** @import { PathList } from '/page/agent/types.js' */

/**
 * Returns null if there are no files.
 *
 * @template {string} K
 * @param {string} title
 * @param {Record<NoInfer<K>, PathList>[]} parts they may overlap
 * @param {Record<K, string>} labels the words after each group's count
 */
export function pathGroups(title, parts, labels) {
  const groups = /** @type {K[]} */ (Object.keys(labels))
    .map((kind) => ({
      label: labels[kind],
      paths: [...new Set(parts.flatMap((part) => part[kind].paths))],
      unnamed: parts.reduce((sum, part) => sum + part[kind].count - part[kind].paths.length, 0),
    }))
    .filter(({ paths }) => paths.length > 0);
  if (groups.length === 0) return null;
  return html`<section class="change-list" tabindex="0" aria-label=${title}>
    <strong>${title}</strong>
    ${groups.map(
      ({ label, paths, unnamed }) => html`
        <p class="muted">${count(paths.length + unnamed, 'file')} ${label}</p>
        <ul>
          ${paths.map((path) => html`<li class="wrap"><bdi class="mono">${path}</bdi></li>`)}
          ${unnamed > 0 && html`<li>and ${number(unnamed)} more</li>`}
        </ul>
      `,
    )}
  </section>`;
}
