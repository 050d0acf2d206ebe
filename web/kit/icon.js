// Line icons on a 24 by 24 grid.

import { html } from './preact.js';

const CIRCLE = 'M12 3a9 9 0 1 0 0 18 9 9 0 0 0 0-18z';

const PATHS = {
  'arrow-down': 'M12 5v14M6 13l6 6 6-6',
  'arrow-up': 'M12 19V5M6 11l6-6 6 6',
  ban: `${CIRCLE}M5.7 5.7l12.6 12.6`,
  check: 'M5 12.5l4.5 4.5L19 7.5',
  'chevron-down': 'M6 9l6 6 6-6',
  'chevron-right': 'M9 6l6 6-6 6',
  clock: `${CIRCLE}M12 7v5l3.5 2`,
  close: 'M6 6l12 12M18 6L6 18',
  copy: 'M9 9h11v11H9zM5 15H4V4h11v1',
  download: 'M12 4v11M7 10.5l5 5 5-5M4 20h16',
  file: 'M6 3h8l5 5v13H6zM13.5 3.5v5h5',
  folder: 'M3 5h6l2 3h10v11H3z',
  'folder-download': 'M3 5h6l2 3h10v11H3zM12 10.5v6M9.5 14l2.5 2.5 2.5-2.5',
  link: 'M9.5 14.5l5-5M11 7l1.5-1.5a4.2 4.2 0 0 1 6 6L17 13M13 17l-1.5 1.5a4.2 4.2 0 0 1-6-6L7 11',
  lock: 'M5 11h14v10H5zM8 11V7a4 4 0 0 1 8 0v4',
  machine: 'M3 4h18v12H3zM8 20h8M12 16v4',
  message: 'M4 5h16v11H10l-6 4z',
  offline: `${CIRCLE}M8 12h8`,
  overview: 'M4 4h6v9H4zM14 4h6v5h-6zM4 17h6v3H4zM14 13h6v7h-6z',
  package: 'M12 3l8 4.5v9L12 21l-8-4.5v-9zM4 7.5l8 4.5 8-4.5M12 12v9',
  pause: 'M8.5 5v14M15.5 5v14',
  people: 'M9 4a3.5 3.5 0 1 0 0 7 3.5 3.5 0 0 0 0-7zM3 20a6 5.5 0 0 1 12 0M16 4.5a3.5 3.5 0 0 1 0 6M18 15a6 6 0 0 1 3 5',
  play: 'M7 4.5v15L19 12z',
  plus: 'M12 5v14M5 12h14',
  refresh: 'M20 12a8 8 0 1 1-2.8-6.1L20 8.5M20 3.5v5h-5',
  rollout: 'M3 12h18M7 12c4 0 3-7 7-7h7M7 12c4 0 3 7 7 7h7M18.5 2.5L21 5l-2.5 2.5M18.5 9.5L21 12l-2.5 2.5M18.5 16.5L21 19l-2.5 2.5',
  search: 'M10.5 4a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13zM15.5 15.5l5 5',
  settings: 'M4 7h16M4 17h16M9 4v6M15 14v6',
  share: 'M12 15V4M8 7.5l4-4 4 4M7 11H4v9h16v-9h-3',
  theme: `${CIRCLE}M12 3v18M12 8h5M12 12h6M12 16h5`,
  trash: 'M4 7h16M9 7V4h6v3M6 7l1 13h10l1-13',
  upload: 'M12 16V5M7 9.5l5-5 5 5M4 20h16',
  warning: 'M12 4l9.5 16h-19zM12 10v4M12 17v.1',
};

/** @typedef {keyof typeof PATHS} IconName */

/**
 * A decorative icon. The text beside it, or its button's label, carries the meaning.
 *
 * @param {{name: IconName}} props
 */
export function Icon({ name }) {
  return html`<svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d=${PATHS[name]} /></svg>`;
}
