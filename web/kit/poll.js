// Keeps data from a server current.

import { useLayoutEffect, useMemo, useReducer } from './preact.js';

const PAUSE_PER_LOAD_TIME = 4;

/**
 * @template T
 * @typedef {object} Polled
 * @property {T | undefined} data the last result; undefined until the first one, and kept when a later load fails
 * @property {Error | undefined} error why the last load failed
 * @property {() => Promise<void>} refresh loads again at once
 */

/**
 * Calls `load` now, and again `intervalMillis` after each call has ended. Waits longer after a slow call, so that a
 * large list does not keep the server busy. Pauses while the tab is hidden.
 *
 * @template T
 * @param {(signal: AbortSignal) => Promise<T>} load
 * @param {number} intervalMillis Infinity loads only once
 * @param {unknown[]} [inputs] the values that `load` depends on; a change discards the data
 * @returns {Polled<T>}
 */
export function usePoll(load, intervalMillis, inputs = []) {
  const [, rerender] = useReducer((/** @type {number} */ renders) => renders + 1, 0);
  const poller = useMemo(() => new Poller(load, intervalMillis, () => rerender(undefined)), inputs);
  useLayoutEffect(() => poller.start(), [poller]);
  return { data: poller.data, error: poller.error, refresh: poller.refresh };
}

/** @template T */
class Poller {
  /** @type {T | undefined} */
  data;
  /** @type {Error | undefined} */
  error;
  #load;
  #intervalMillis;
  #onChange;
  #request = new AbortController();
  #timer = 0;
  #isRunning = false;

  /**
   * @param {(signal: AbortSignal) => Promise<T>} load
   * @param {number} intervalMillis
   * @param {() => void} onChange
   */
  constructor(load, intervalMillis, onChange) {
    this.#load = load;
    this.#intervalMillis = intervalMillis;
    this.#onChange = onChange;
  }

  /** @returns {() => void} stops polling */
  start() {
    this.#isRunning = true;
    this.refresh();
    return () => {
      this.#isRunning = false;
      this.#cancel();
    };
  }

  refresh = async () => {
    if (!this.#isRunning) return;
    this.#cancel();
    this.#request = new AbortController();
    const { signal } = this.#request;
    const startMillis = performance.now();
    try {
      const data = await this.#load(signal);
      if (signal.aborted) return;
      this.data = data;
      this.error = undefined;
    } catch (error) {
      if (signal.aborted) return;
      this.error = /** @type {Error} */ (error);
    }
    this.#onChange();
    const backoffMillis = this.error ? 0 : PAUSE_PER_LOAD_TIME * (performance.now() - startMillis);
    const pauseMillis = Math.max(this.#intervalMillis, backoffMillis);
    if (Number.isFinite(pauseMillis)) this.#timer = setTimeout(this.#refreshWhenVisible, pauseMillis);
  };

  #refreshWhenVisible = () => {
    if (document.hidden) document.addEventListener('visibilitychange', this.refresh);
    else this.refresh();
  };

  #cancel() {
    this.#request.abort();
    clearTimeout(this.#timer);
    document.removeEventListener('visibilitychange', this.refresh);
  }
}
