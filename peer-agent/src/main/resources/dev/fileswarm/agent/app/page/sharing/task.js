// A dialog that runs an offer, a push, an update, a restore or a preview, shows its progress, and then the outcome.

import { Dialog } from '/kit/dialog.js';
import { number, size } from '/kit/format.js';
import { html, useEffect, useState } from '/kit/preact.js';
import { Notice, Progress } from '/kit/status.js';
import { Refusal, adviceForPage, forPage, post, sentence } from '/page/agent/api.js';

/** @import { View } from '/kit/preact.js' */
/** @import { Finding } from '/page/agent/api.js' */

/** @typedef {{label: string, danger?: boolean, run: (fields: FormData) => void, back?: () => void}} Step */

const MAX_WARNINGS = 20;

/**
 * Closing the dialog cancels the call. A call that the review refuses is repeated once the user accepts its findings. That takes the
 * button itself: Enter in a field never does it. An update that needs the room of history's recent files asks in the same way.
 *
 * @param {object} props
 * @param {string} props.title
 * @param {string} props.route
 * @param {Record<string, unknown> & {accepted?: string[]}} props.request
 * @param {(result: any) => View} props.outcome
 * @param {string} [props.anyway] the label of the button that accepts findings
 * @param {View} [props.instead] a button for a better way than accepting them
 * @param {(result: any) => Step} [props.next] the step that follows a preview
 * @param {Record<string, (reason: string) => void>} [props.onRefusal] by error code; called instead of showing that failure; must unmount the dialog
 * @param {(problem: string) => void} [props.onFailure] called for any other failure, and by Back after findings; must return to the form that has led here
 * @param {() => void} props.onClose
 */
export function TaskDialog({ title, route, request, outcome, anyway = 'Continue', instead, next, onRefusal = {}, onFailure, onClose }) {
  const [progress, setProgress] = useState({ type: '', file: '', bytes: 0, totalBytes: 0 });
  const [accepted, setAccepted] = useState(request.accepted);
  const [takesHistory, setTakesHistory] = useState(/** @type {true | undefined} */ (undefined));
  const [step, setStep] = useState(/** @type {?Step} */ (null));
  const [warnings, setWarnings] = useState({ total: 0, first: /** @type {string[]} */ ([]) });
  const [ending, setEnding] = useState(/** @type {View} */ (null));
  const [failure, setFailure] = useState('');
  const [attempts, setAttempts] = useState(1);

  /** @param {string} text */
  const warn = (text) => setWarnings(({ total, first }) => ({ total: total + 1, first: [...first, text].slice(0, MAX_WARNINGS) }));

  /** @param {any} event */
  function onEvent(event) {
    if (event.type === 'hashing' || event.type === 'progress') setProgress(event);
    if (event.type === 'refused') warn(`${event.file}: ${event.message}`);
    if (event.type === 'warning') warn(forPage(event.text));
    if (event.type === 'note') warn(forPage(event.text));
  }

  /** @param {unknown} result */
  function succeed(result) {
    setEnding(outcome(result));
    setStep(next?.(result) ?? null);
  }

  /** @param {() => void} [change] makes the next call differ from the last */
  function repeat(change) {
    change?.();
    setEnding(null);
    setStep(null);
    setWarnings({ total: 0, first: [] });
    setAttempts((before) => before + 1);
  }

  /** @param {Finding[]} findings */
  function ask(findings) {
    const run = () => repeat(() => setAccepted([...(accepted ?? []), ...findings.map(({ text }) => text)]));
    setEnding(html`<${Findings} title="Nothing is published yet" findings=${findings} />`);
    const back = onFailure && (() => onFailure(findings.map(({ text }) => sentence(text)).join('\n')));
    setStep({ label: anyway, danger: true, run, back });
  }

  /** @param {string} reason */
  function askForRoom(reason) {
    setEnding(html`<${Notice} tone="warning" title="Nothing has changed yet"><span class="wrap">${sentence(reason)}</span><//>`);
    setStep({ label: 'Give them up', danger: true, run: () => repeat(() => setTakesHistory(true)) });
  }

  /** @param {Error} error */
  function fail(error) {
    if (error instanceof Refusal && error.code in onRefusal) onRefusal[error.code](error.findings[0]?.text ?? error.reason);
    else if (error instanceof Refusal && error.findings.length > 0) ask(error.findings);
    else if (error instanceof Refusal && error.code === 'history-in-the-way' && route === 'updates') askForRoom(error.reason);
    else if (onFailure) setFailure(error.message);
    else offerRetry(error.message);
  }

  /** @param {string} problem */
  function offerRetry(problem) {
    setEnding(html`<${Notice} tone="danger" title="Failed"><span class="wrap">${problem}</span><//>`);
    setStep({ label: 'Try again', run: () => repeat() });
  }
  // The warnings often say why the call has failed.
  useEffect(() => void (failure && onFailure?.([failure, ...warnings.first].join('\n'))), [failure]);
  useEffect(() => {
    const call = new AbortController();
    post(route, { ...request, accepted, takesHistory }, { signal: call.signal, onEvent }).then(succeed, fail);
    return () => call.abort();
  }, [attempts]);

  const isDone = ending && !step;
  const actions = html`
    <button type="button" class=${isDone ? 'primary' : ''} onClick=${onClose}>${isDone ? 'Done' : 'Cancel'}</button>
    ${step?.back && html`<button type="button" onClick=${step.back}>Back</button>`} ${step?.danger && instead}
    ${step?.danger && html`<button type="button" class="danger" onClick=${(/** @type {any} */ event) => step.run(new FormData(event.target.form))}>${step.label}</button>`}
    ${step && !step.danger && html`<button class="primary">${step.label}</button>`}
  `;
  const verb = progress.type === 'progress' ? 'Downloading' : 'Hashing';
  return html`<${Dialog} title=${title} onClose=${onClose} onSubmit=${step?.danger ? undefined : step?.run} actions=${actions}>
    ${ending ??
    html`
      <${Progress} value=${progress.totalBytes && progress.bytes / progress.totalBytes} label=${verb} tone="info" />
      <p class="muted wrap">
        ${progress.type ? html`${verb} <bdi>${progress.file ?? 'the files'}</bdi>: ${size(progress.bytes)} of ${size(progress.totalBytes)}` : 'Scanning…'}
      </p>
    `}
    ${warnings.total > 0 &&
    html`<${Notice} tone="warning">
      ${warnings.first.map((text) => html`<p class="wrap">${text}</p>`)}
      ${warnings.total > MAX_WARNINGS && html`<p>And ${number(warnings.total - MAX_WARNINGS)} more.</p>`}
    <//>`}
  <//>`;
}

/**
 * Asks whether a folder's .gitignore files count.
 *
 * @param {{title: string, question: string, verb: string, onAnswer: (isUsed: boolean) => void, onClose: () => void}} props
 */
export function GitignoreDialog({ title, question, verb, onAnswer, onClose }) {
  const actions = html`
    <button type="button" onClick=${onClose}>Cancel</button>
    <button type="button" onClick=${() => onAnswer(false)}>${verb} them too</button>
    <button class="primary">Leave them out</button>
  `;
  return html`<${Dialog} title=${title} onClose=${onClose} onSubmit=${() => onAnswer(true)} actions=${actions}>
    <p class="wrap">${sentence(question)}</p>
    <p class="muted">Such files are usually made by a build, and differ from machine to machine.</p>
  <//>`;
}

/**
 * Shows the remedies that need no command line.
 *
 * @param {{title?: string, findings: Finding[]}} props
 */
export function Findings({ title, findings }) {
  if (findings.length === 0) return null;
  const remedies = new Set(findings.map(({ remedy }) => adviceForPage(remedy)).filter(Boolean));
  return html`<${Notice} tone="warning" title=${title}>
    ${findings.map(({ text }) => html`<p class="wrap">${sentence(text)}</p>`)} ${[...remedies].map((remedy) => html`<p class="wrap">${remedy}</p>`)}
  <//>`;
}
