// Shows a shared file, or the changes of its text.
//
// A blob URL has the page's origin, also in a tab of its own, and so could read the session's token. Only a PDF gets one, with
// a fixed type. An image, which may be an SVG with scripts, gets a data URL, whose origin is opaque.

import { size } from '/kit/format.js';
import { html, useEffect, useMemo, useState } from '/kit/preact.js';
import { Empty } from '/kit/status.js';

/** @import { FilePreview } from '/page/agent/types.js' */

/** The browser takes seconds to lay out a whole large file, so a text is shown in portions. */
const PORTION_LINES = 2_000;
const PORTION_CHARACTERS = 200_000;

/** @param {{name: string, preview: FilePreview}} props */
export function Preview({ name, preview }) {
  if (preview.size === 0) return html`<${Empty} icon="file" title="This file is empty" />`;
  switch (preview.kind) {
    case 'TEXT':
      return html`<${LongText} text=${preview.data} label="Text" />`;
    case 'IMAGE':
      return html`<${Picture} name=${name} preview=${preview} />`;
    case 'PDF':
      return navigator.pdfViewerEnabled ? html`<${Pdf} name=${name} base64=${preview.data} />` : noPreview('This browser does not show PDFs.');
    case 'TOO_LARGE':
      return noPreview(`At ${size(preview.size)}, this file is too large.`);
    default:
      return noPreview('This file is not text, an image or a PDF.');
  }
}

/** @param {{hunks: string}} props those of a unified diff */
export function TextChanges({ hunks }) {
  return html`<${LongText} text=${hunks} label="Changes" className="text-changes" format=${showRuns} />`;
}

/** @param {{text: string, label: string, className?: string, format?: (text: string) => unknown}} props */
function LongText({ text, label, className = '', format }) {
  const [extended, setExtended] = useState({ text, portions: 1 });
  const portions = extended.text === text ? extended.portions : 1;
  const end = useMemo(() => endOfPortions(text, portions), [text, portions]);
  const shown = useMemo(() => (format ? format(text.slice(0, end)) : text.slice(0, end)), [text, end, format]);
  return html`
    <pre class="file-text ${className}" tabindex="0" role="group" aria-label=${label}>${shown}</pre>
    ${end < text.length &&
    html`<p class="file-more muted">
      The first ${Math.max(1, Math.floor((100 * end) / text.length))}% are shown.
      <button type="button" onClick=${() => setExtended({ text, portions: 2 * portions })}>Show more</button>
    </p>`}
  `;
}

/**
 * Returns where the first portions of a text end: after a number of lines, or of characters if that comes first.
 *
 * @param {string} text
 * @param {number} portions
 */
function endOfPortions(text, portions) {
  const limit = portions * PORTION_CHARACTERS;
  let end = 0;
  for (let lines = 0; lines < portions * PORTION_LINES && end < Math.min(limit, text.length); lines++) {
    end = text.indexOf('\n', end) + 1 || text.length;
  }
  return Math.min(end, limit);
}

/**
 * Neighbouring lines with the same sign share an element, so that a rewritten file needs only a few.
 *
 * @param {string} hunks
 */
function showRuns(hunks) {
  return hunks.match(/([-+ @\\])[^\n]*(?:\n\1[^\n]*)*\n?/g)?.map(showRun);
}

/** @param {string} lines */
function showRun(lines) {
  switch (lines[0]) {
    case '+':
      return html`<ins>${lines}</ins>`;
    case '-':
      return html`<del>${lines}</del>`;
    case '@':
      return html`<b>Line ${Number(/\+(\d+)/.exec(lines)?.[1]) || 1}</b>`;
    default:
      return html`<span class="muted">${lines}</span>`;
  }
}

/** @param {{name: string, preview: FilePreview}} props */
function Picture({ name, preview }) {
  const url = useMemo(() => `data:${preview.mediaType};base64,${preview.data}`, [preview]);
  const [brokenUrl, setBrokenUrl] = useState('');
  if (url === brokenUrl) return noPreview('The browser cannot read this image.');
  return html`<img class="file-image" alt=${name} src=${url} onError=${() => setBrokenUrl(url)} />`;
}

/** @param {{name: string, base64: string}} props */
function Pdf({ name, base64 }) {
  const url = useMemo(() => URL.createObjectURL(new Blob([decode(base64)], { type: 'application/pdf' })), [base64]);
  useEffect(() => () => URL.revokeObjectURL(url), [url]);
  return html`<iframe class="file-pdf" title=${name} src=${url}></iframe>`;
}

/** @param {string} base64 */
function decode(base64) {
  const text = atob(base64);
  return new Uint8Array(text.length).map((_, at) => text.charCodeAt(at));
}

/** @param {string} reason */
function noPreview(reason) {
  return html`<${Empty} icon="file" title="No preview">${reason}<//>`;
}
