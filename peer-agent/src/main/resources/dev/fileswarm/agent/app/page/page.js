// The entry point: opens the session and starts the application.

import { html, render } from '/kit/preact.js';
import { openSession } from '/page/agent/api.js';
import { App } from '/page/app.js';

// A new link in an open tab changes only the fragment, which loads nothing.
window.addEventListener('hashchange', () => {
  if (location.hash.startsWith('#open=')) location.reload();
});

await openSession();
render(html`<${App} />`, document.body);
