import { count, number } from '/kit/format.js';
import { html } from '/kit/preact.js';
import { Badge } from '/kit/status.js';

/**
 * The number of complete copies online. Marks what has only one or none.
 *
 * @param {{copies: number, withUnit?: boolean}} props
 */
export function Copies({ copies, withUnit = false }) {
  if (copies === 0) return html`<${Badge} tone="danger" icon="close">No copy<//>`;
  if (copies === 1) return html`<${Badge} tone="warning" icon="warning">One copy<//>`;
  return withUnit ? count(copies, 'copy', 'copies') : number(copies);
}
