// The form controls that the operator's views share.

import { ActionButton } from '/kit/action.js';
import { Dialog } from '/kit/dialog.js';
import { Icon } from '/kit/icon.js';
import { html, useState } from '/kit/preact.js';
import { setParams, useRoute } from '/kit/router.js';

/** @import { IconName } from '/kit/icon.js' */
/** @import { View } from '/kit/preact.js' */

/**
 * A button that opens a form. If submitting fails, the form stays open and shows why.
 *
 * @param {object} props
 * @param {string} props.title labels both the button and the dialog
 * @param {string} props.action the label of the submit button
 * @param {IconName} [props.icon]
 * @param {boolean} [props.primary]
 * @param {(fields: FormData) => Promise<unknown>} props.onSubmit false keeps the form open
 * @param {View} props.children the fields
 */
export function FormButton({ title, action, icon = 'plus', primary = false, onSubmit, children }) {
  const [isOpen, setOpen] = useState(false);
  const close = () => setOpen(false);
  const submit = async (/** @type {FormData} */ fields) => setOpen((await onSubmit(fields)) === false);
  const actions = html`<button type="button" onClick=${close}>Cancel</button><button class="primary">${action}</button>`;
  return html`
    <button type="button" class=${primary ? 'primary' : undefined} onClick=${() => setOpen(true)}><${Icon} name=${icon} />${title}</button>
    ${isOpen && html`<${Dialog} title=${title} actions=${actions} onSubmit=${submit} onClose=${close}>${children}<//>`}
  `;
}

/**
 * @param {FormData} fields
 * @param {string} name
 * @returns {string[]} the field's words, which commas or spaces separate
 */
export function wordsOf(fields, name) {
  return String(fields.get(name)).split(/[\s,]+/).filter(Boolean);
}

/**
 * A drop-down filter that keeps its value in the URL.
 *
 * @param {{param: string, label: string, values: string[]}} props
 */
export function Filter({ param, label, values }) {
  const chosen = useRoute().params.get(param) ?? '';
  const options = [...new Set([...values, chosen])].filter(Boolean);
  if (options.length === 0) return null;
  const choose = (/** @type {{currentTarget: HTMLSelectElement}} */ event) => setParams({ [param]: event.currentTarget.value });
  return html`
    <select class="filter ${chosen ? 'active' : ''}" aria-label=${label} value=${chosen} onChange=${choose}>
      <option value="">Any ${label.toLowerCase()}</option>
      ${options.map((value) => html`<option key=${value} value=${value}>${value}</option>`)}
    </select>
  `;
}

/** @param {{label: string, icon: IconName, onClick: () => unknown}} props */
export function IconButton({ label, icon, onClick }) {
  return html`<${ActionButton} kind="quiet small" label=${label} icon=${icon} action=${onClick} />`;
}
