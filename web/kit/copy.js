// Copies text to the clipboard.

import { Icon } from './icon.js';
import { html, useEffect, useState } from './preact.js';
import { toast } from './toast.js';

const CONFIRMATION_MILLIS = 2_000;

/** @param {{text: string, label?: string, compact?: boolean}} props a compact button shows only its icon */
export function CopyButton({ text, label = 'Copy', compact = false }) {
  const [isCopied, setCopied] = useState(false);
  useEffect(() => {
    if (!isCopied) return undefined;
    const timer = setTimeout(() => setCopied(false), CONFIRMATION_MILLIS);
    return () => clearTimeout(timer);
  }, [isCopied]);

  async function copy() {
    if (await writeToClipboard(text)) setCopied(true);
    else toast(`The browser blocks the clipboard. Select and copy this text: ${text}`, 'danger');
  }

  const shown = isCopied ? 'Copied' : label;
  return html`
    <button type="button" class=${compact ? 'quiet small' : undefined} title=${compact ? shown : undefined} onClick=${copy}>
      <${Icon} name=${isCopied ? 'check' : 'copy'} />
      <span class=${compact ? 'visually-hidden' : undefined} aria-live="polite">${shown}</span>
    </button>
  `;
}

/**
 * A shell command or a link, with a button that copies it.
 *
 * @param {{text: string, label?: string}} props `label` names the button
 */
export function Command({ text, label = 'Copy command' }) {
  return html`<div class="command"><code>${text}</code><${CopyButton} text=${text} label=${label} compact /></div>`;
}

/**
 * @param {string} text
 * @returns {Promise<boolean>} whether the text was copied
 */
async function writeToClipboard(text) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return writeByCopyEvent(text); // pages on plain HTTP have no Clipboard API
  }
}

/**
 * @param {string} text
 * @returns {boolean}
 */
function writeByCopyEvent(text) {
  /** @param {ClipboardEvent} event */
  const supply = (event) => {
    event.clipboardData?.setData('text/plain', text);
    event.preventDefault();
  };
  document.addEventListener('copy', supply);
  const isCopied = document.execCommand('copy');
  document.removeEventListener('copy', supply);
  return isCopied;
}
