// Modal dialogs. The browser's <dialog> traps the focus, closes on Escape and restores the focus afterwards.

import { ProblemContext, isRepeatedClick, useAction } from './action.js';
import { html, useContext, useId, useLayoutEffect, useRef, useState } from './preact.js';
import { useRoute } from './router.js';
import { Notice } from './status.js';
import { Store, useStore } from './store.js';

/** @import { Ref, View } from './preact.js' */

/**
 * @typedef {object} Question
 * @property {string} title
 * @property {View} text the consequences
 * @property {string} action the label of the confirming button, a verb
 * @property {boolean} [danger]
 * @property {string} [alternative] the label of a safer way, which is then the main button
 */

/** @typedef {'cancel' | 'action' | 'alternative'} Answer */

const pending = new Store(/** @type {(Question & {resolve: (answer: Answer) => void}) | null} */ (null));

/**
 * A dialog that is open while it is mounted. If its submission or one of its action buttons fails, it keeps its fields and shows why.
 *
 * @param {object} props
 * @param {string} props.title
 * @param {() => void} props.onClose called on Escape; must unmount the dialog
 * @param {(fields: FormData) => unknown} [props.onSubmit] called on Enter in a field and by a submit button, but not while its promise is pending
 * @param {string} [props.problem] the failure that has led back to this dialog
 * @param {View} props.actions the buttons
 * @param {boolean} [props.wide]
 * @param {View} props.children
 */
export function Dialog({ title, onClose, onSubmit, problem: formerProblem = '', actions, wide = false, children }) {
  /** @type {Ref<HTMLDialogElement>} */
  const dialog = useRef(null);
  const titleId = useId();
  const [problem, setProblem] = useState(formerProblem);
  const reportOutside = useContext(ProblemContext);
  // The user may have closed the dialog while the action ran.
  const report = (/** @type {string} */ text) => (dialog.current?.open ? setProblem(text) : reportOutside(text));
  const [isBusy, run] = useAction(report);
  useLayoutEffect(() => {
    const element = dialog.current;
    element?.showModal();
    return () => element?.close();
  }, []);

  /** @param {SubmitEvent & {currentTarget: HTMLFormElement}} event */
  function submit(event) {
    event.preventDefault();
    const fields = new FormData(event.currentTarget);
    if (onSubmit) run(() => onSubmit(fields));
  }

  return html`
    <dialog ref=${dialog} class=${wide ? 'wide' : undefined} aria-labelledby=${titleId} onCancel=${onClose} onClick=${contain} onKeyDown=${contain}>
      <form onSubmit=${submit}>
        <h2 id=${titleId} class="wrap">${title}</h2>
        <${ProblemContext.Provider} value=${report}>
          <div class="dialog-body stack">${children}</div>
          ${problem && html`<div class="dialog-problem wrap"><${Notice} tone="danger">${problem}<//></div>`}
          <div class="dialog-actions" aria-busy=${isBusy} onClickCapture=${ignoreRepeatedClick}>${actions}</div>
        <//>
      </form>
    </dialog>
  `;
}

/** @param {MouseEvent} event */
function ignoreRepeatedClick(event) {
  if (!isRepeatedClick(event)) return;
  event.preventDefault();
  event.stopPropagation();
}

/**
 * Asks the user to confirm an action. The focus starts on Cancel.
 *
 * @param {Question} question
 * @returns {Promise<boolean>}
 */
export async function confirmAction(question) {
  return (await chooseAction(question)) === 'action';
}

/**
 * The same for a question with an alternative.
 *
 * @param {Question} question
 * @returns {Promise<Answer>}
 */
export function chooseAction(question) {
  pending.value?.resolve('cancel');
  return new Promise((resolve) => {
    pending.value = { ...question, resolve };
  });
}

/** @param {Answer} choice */
function answer(choice) {
  const question = pending.value;
  pending.value = null;
  question?.resolve(choice);
}

/** Renders the pending confirmation. The shell includes it. */
export function Confirmation() {
  const question = useStore(pending);
  const view = useRoute().path.join('/');
  useLayoutEffect(() => answer('cancel'), [view]); // a question belongs to the view that has asked it
  if (!question) return null;

  const actions = html`
    <button type="button" autofocus onClick=${() => answer('cancel')}>Cancel</button>
    <button class="${question.alternative ? '' : 'primary'} ${question.danger ? 'danger' : ''}">${question.action}</button>
    ${question.alternative && html`<button type="button" class="primary" onClick=${() => answer('alternative')}>${question.alternative}</button>`}
  `;
  return html`
    <${Dialog} title=${question.title} actions=${actions} onClose=${() => answer('cancel')} onSubmit=${() => answer('action')}>
      <div class="wrap">${question.text}</div>
    <//>
  `;
}

/**
 * Keeps an event from the component that renders the dialog, which may be a table's row.
 *
 * @param {Event} event
 */
function contain(event) {
  event.stopPropagation();
}
