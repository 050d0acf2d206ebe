// Shows a shared file, or the changes of its text.
//
// A blob URL has the page's origin, also in a tab of its own, and so could read the session's token. Only a PDF gets one, with
// a fixed type. An image, which may be an SVG with scripts, gets a data URL, whose origin is opaque.

import { size } from '/kit/format.js';
import { html, useEffect, useMemo, useState } from '/kit/preact.js';
import { Empty } from '/kit/status.js';

/** @import { FilePreview } from '/page/agent/types.js' */

/** @param {{name: string, preview: FilePreview}} props */
export function Preview({ name, preview }) {
  if (preview.size === 0) return html`<${Empty} icon="file" title="This file is empty" />`;
  switch (preview.kind) {
    case 'TEXT':
      return html`<pre class="file-text" tabindex="0" role="group" aria-label="Text">${preview.data}</pre>`;
    case 'IMAGE':
      return html`<${Picture} name=${name} preview=${preview} />`;
    case 'PDF':
      return navigator.pdfViewerEnabled ? html`<${Pdf} name=${name} base64=${preview.data} />` : noPreview('This browser does not show PDFs.');
    case 'TOO_LARGE':
      return noPreview(`At ${size(preview.size)}, this file is too large.`);
    default:
      return noPreview('This file is not UTF-8 text, an image or a PDF.');
  }
}

/** @param {{hunks: string}} props those of a unified diff */
export function TextChanges({ hunks }) {
  // Neighbouring lines with the same sign share an element, so that a rewritten file needs only a few.
  const runs = useMemo(() => hunks.match(/([-+ @\\])[^\n]*\n(?:\1[^\n]*\n)*/g)?.map(showRun), [hunks]);
  return html`<pre class="file-text text-changes" tabindex="0" role="group" aria-label="Changes">${runs}</pre>`;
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
