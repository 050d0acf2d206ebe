// The colour theme follows the system until the user picks the other one.

import { Icon } from './icon.js';
import { html } from './preact.js';

const STORAGE_KEY = 'fileswarm.theme';

const root = document.documentElement;
root.dataset.theme = localStorage.getItem(STORAGE_KEY) ?? 'system';

/** Switches between light and dark. Switching back follows the system again. */
export function ThemeSwitch() {
  const label = 'Switch between light and dark';
  return html`
    <button type="button" class="quiet" aria-label=${label} title=${label} onClick=${toggle}><${Icon} name="theme" /></button>
  `;
}

function toggle() {
  const system = matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : 'light';
  const opposite = system === 'dark' ? 'light' : 'dark';
  root.dataset.theme = root.dataset.theme === opposite ? 'system' : opposite;
  localStorage.setItem(STORAGE_KEY, root.dataset.theme);
}
