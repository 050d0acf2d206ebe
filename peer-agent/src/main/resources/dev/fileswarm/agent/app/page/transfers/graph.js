// A graph of transfer rates over the last minute.

import { rate } from '/kit/format.js';
import { html } from '/kit/preact.js';
import { HISTORY_MILLIS, useAgent } from '/page/agent/state.js';

/**
 * @import { Sample } from '/page/agent/state.js'
 * @typedef {{label: string, tone: string, rateOf: (sample: Sample) => number}} Series
 */

const MIN_SCALE_BYTES_PER_SECOND = 100_000;

/** @param {{series: Series[]}} props */
export function SpeedGraph({ series }) {
  const { samples } = useAgent();
  const latest = samples[samples.length - 1];
  const scale = roundUp(Math.max(MIN_SCALE_BYTES_PER_SECOND, ...series.flatMap(({ rateOf }) => samples.map(rateOf))));

  /** @param {Sample} sample */
  const x = (sample) => 100 - (100 * (latest.atMillis - sample.atMillis)) / HISTORY_MILLIS;
  const plots = series.map(({ tone, rateOf }) => {
    const line = samples.map((sample) => `${x(sample)},${100 - (100 * rateOf(sample)) / scale}`).join(' ');
    return html`<g class=${`tone-${tone}`}>
      <polygon points=${`${x(samples[0])},100 ${line} 100,100`} />
      <polyline points=${line} />
    </g>`;
  });
  return html`<figure class="graph">
    <div class="graph-scale" aria-hidden="true"><span>${rate(scale)}</span><span>${rate(scale / 2)}</span><span>0</span></div>
    <svg viewBox="0 0 100 100" preserveAspectRatio="none" role="img" aria-label="Transfer rates in the last minute">
      <path d="M0 0H100M0 50H100M0 100H100" />
      ${plots}
    </svg>
    <figcaption>
      <span class="muted">Last minute</span>
      ${series.map(({ label, tone, rateOf }) => html`<span class=${`legend tone-${tone}`}>${label} ${rate(rateOf(latest))}</span>`)}
    </figcaption>
  </figure>`;
}

/**
 * Rounds up to a number whose half is round too.
 *
 * @param {number} value
 */
function roundUp(value) {
  const magnitude = 10 ** Math.floor(Math.log10(value));
  return magnitude * ([1, 2, 3, 4, 6, 8].find((step) => step * magnitude >= value) ?? 10);
}
