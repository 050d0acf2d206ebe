// Measures elements, for components that render only what is visible.

import { useLayoutEffect, useState } from './preact.js';

/** @import { Ref } from './preact.js' */

/** The visible range moves in steps of this many rows, and reaches one step beyond the viewport. */
const STEP_ROWS = 8;

/**
 * @param {Ref<HTMLElement>} ref an element that stays mounted
 * @returns {number} its width in pixels
 */
export function useWidth(ref) {
  const [width, setWidth] = useState(innerWidth);
  useLayoutEffect(() => {
    const element = ref.current;
    if (!element) return undefined;
    const measure = () => setWidth(element.clientWidth);
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return width;
}

/**
 * Finds the rows of a list that are in or near the viewport, whichever ancestor scrolls.
 *
 * @param {Ref<HTMLElement>} ref the list
 * @param {number} rowHeight in pixels
 * @returns {{start: number, end: number}} row indexes; `end` is exclusive and may exceed the number of rows
 */
export function useVisibleRows(ref, rowHeight) {
  const [start, setStart] = useState(0);
  const [end, setEnd] = useState(0);
  // After every render, because content above the list may have moved it.
  useLayoutEffect(() => {
    function measure() {
      const top = ref.current?.getBoundingClientRect().top ?? 0;
      const stepHeight = rowHeight * STEP_ROWS;
      setStart(Math.max(0, Math.floor(-top / stepHeight) - 1) * STEP_ROWS);
      setEnd(Math.max(2, Math.ceil((innerHeight - top) / stepHeight) + 1) * STEP_ROWS);
    }
    measure();
    addEventListener('scroll', measure, { capture: true, passive: true });
    addEventListener('resize', measure);
    return () => {
      removeEventListener('scroll', measure, { capture: true });
      removeEventListener('resize', measure);
    };
  });
  return { start, end };
}
