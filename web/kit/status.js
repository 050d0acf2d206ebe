// Components that show a state: badges, progress, notices, and the empty, loading and disconnected states.

import { Icon } from './icon.js';
import { html } from './preact.js';

/** @import { IconName } from './icon.js' */
/** @import { View } from './preact.js' */

/** @typedef {'neutral' | 'info' | 'success' | 'warning' | 'danger' | 'accent'} Tone */

/** @param {{tone?: Tone, icon?: IconName, children: View}} props */
export function Badge({ tone = 'neutral', icon, children }) {
  return html`<span class="badge tone-${tone}">${icon && html`<${Icon} name=${icon} />`}${children}</span>`;
}

/** @param {{value: number, label: string, tone?: Tone}} props `value` is a fraction from 0 to 1 */
export function Progress({ value, label, tone = 'info' }) {
  const percent = Math.min(100, Math.max(0, value * 100 || 0));
  return html`
    <span class="progress tone-${tone}" role="progressbar" aria-label=${label} aria-valuenow=${Math.floor(percent)}>
      <span style=${{ width: `${percent}%` }}></span>
    </span>
  `;
}

/**
 * Stands in for a list without entries.
 *
 * @param {{icon?: IconName, title: string, children?: View}} props the children say what to do
 */
export function Empty({ icon = 'search', title, children }) {
  return html`
    <div class="empty">
      <${Icon} name=${icon} />
      <p class="empty-title">${title}</p>
      ${children && html`<div class="empty-advice">${children}</div>`}
    </div>
  `;
}

/** @param {{what: string}} props */
export function Loading({ what }) {
  return html`<p class="loading" role="status"><span class="spinner"></span>Loading ${what}…</p>`;
}

/** @param {{tone?: Tone, icon?: IconName, title?: View, actions?: View, children?: View}} props */
export function Notice({ tone = 'info', icon, title, actions, children }) {
  const isProblem = tone === 'danger' || tone === 'warning';
  const shownIcon = icon ?? (isProblem ? 'warning' : undefined);
  return html`
    <div class="notice tone-${tone}" role=${isProblem ? 'alert' : 'status'}>
      ${shownIcon && html`<${Icon} name=${shownIcon} />`}
      <div class="notice-text">${title && html`<strong>${title}</strong>`}${children}</div>
      ${actions}
    </div>
  `;
}

/**
 * The banner for a server that does not answer.
 *
 * @param {{title: string, children: View}} props the children say what to do
 */
export function Disconnected({ title, children }) {
  return html`<div class="disconnected"><${Notice} tone="warning" icon="offline" title=${title}>${children}<//></div>`;
}
