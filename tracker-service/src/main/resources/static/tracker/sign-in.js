import { html, useState } from '/kit/preact.js';
import { navigate, useRoute } from '/kit/router.js';
import { Card, ViewHeader } from '/kit/shell.js';
import { Notice } from '/kit/status.js';
import { signIn } from './session.js';

/** @param {{tracker: import('./api.js').Tracker, onSignIn: () => Promise<void>}} props */
export function SignInView({ tracker, onSignIn }) {
  const { path, params } = useRoute();
  const [problem, setProblem] = useState('');

  /** @param {SubmitEvent & {currentTarget: HTMLFormElement}} event */
  async function submit(event) {
    event.preventDefault();
    try {
      await signIn(tracker, String(new FormData(event.currentTarget).get('token')).trim());
    } catch (error) {
      setProblem(/** @type {Error} */ (error).message);
      return;
    }
    await onSignIn();
    const next = params.get('next') ?? '';
    if (path[0] === 'sign-in') navigate(/^#\/(?!sign-in)/.test(next) ? next : '#/');
  }

  const purpose = tracker.open ? 'Search and browse the files inside pushed folders.' : 'This tracker is for invited machines only.';
  return html`
    <div class="single-column stack">
      <${ViewHeader} title="Sign in" subtitle=${purpose} />
      <${Card}>
        <form class="stack" onSubmit=${submit}>
          <label class="field">
            Token
            <input type="password" name="token" required autofocus autocomplete="off" aria-describedby="token-help" />
          </label>
          <div id="token-help" class="stack muted">
            <p>
              <b>Any machine's token</b> lets you browse and search. It is the <kbd>token</kbd> in <kbd>session.json</kbd> in the machine's Fileswarm
              home, or in the answer to a registration by the <a href="/swagger-ui.html">REST API</a>.
            </p>
            <p>
              <b>The operator's token</b> also lets you manage machines, artifacts and rollouts, and read the audit log. It is in the file${' '}
              <kbd>operator-token</kbd> in the tracker's data folder.
            </p>
            <p>You stay signed in until you close this tab, or the token expires.</p>
          </div>
          ${problem && html`<${Notice} tone="danger">${problem}<//>`}
          <div><button class="primary">Sign in</button></div>
        </form>
      <//>
    </div>
  `;
}
