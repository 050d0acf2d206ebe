// The piece map: which chunks of a download are verified.

import { number } from '/kit/format.js';
import { html } from '/kit/preact.js';

/** @param {{pieces: import('/page/agent/types.js').Pieces, tone: string}} props */
export function PieceMap({ pieces: { chunks, held, cells }, tone }) {
  const summary = `${number(held)} of ${number(chunks)} chunks verified`;
  return html`<figure class=${`pieces tone-${tone}`}>
    <div role="img" aria-label=${summary}>${cells.map((share) => html`<span style=${{ '--share': `${share}%` }} />`)}</div>
    <figcaption class="muted">
      ${summary}${chunks > cells.length && `; each cell stands for about ${number(Math.round(chunks / cells.length))}`}
    </figcaption>
  </figure>`;
}
