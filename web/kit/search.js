import { Icon } from './icon.js';
import { html, useLayoutEffect, useRef, useState } from './preact.js';

const DEBOUNCE_MILLIS = 250;

/** The tracker takes no more. The beginning of a longer path still finds it. */
const MAX_CHARS = 255;

/**
 * A search field that reports its trimmed text when the user pauses or presses Enter.
 *
 * @param {{label: string, value: string, onSearch: (text: string) => void}} props
 */
export function SearchField({ label, value, onSearch }) {
  const [text, setText] = useState(value);
  const timer = useRef(0);
  const reported = useRef(value);
  useLayoutEffect(() => {
    if (value !== reported.current) setText(value); // changed from outside, such as by the Back button
    reported.current = value;
  }, [value]);
  useLayoutEffect(() => () => clearTimeout(timer.current), []);

  /**
   * @param {string} typed
   * @param {number} delayMillis
   */
  function report(typed, delayMillis) {
    setText(typed);
    clearTimeout(timer.current);
    timer.current = setTimeout(() => {
      reported.current = typed.trim();
      onSearch(reported.current);
    }, delayMillis);
  }

  return html`
    <span class="search">
      <${Icon} name="search" />
      <input
        type="search"
        aria-label=${label}
        placeholder=${label}
        maxlength=${MAX_CHARS}
        value=${text}
        onInput=${(/** @type {{currentTarget: HTMLInputElement}} */ event) => report(event.currentTarget.value, DEBOUNCE_MILLIS)}
        onKeyDown=${(/** @type {KeyboardEvent} */ event) => event.key === 'Enter' && report(text, 0)}
      />
    </span>
  `;
}
