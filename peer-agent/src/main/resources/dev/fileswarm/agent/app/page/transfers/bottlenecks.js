// What limits a download, as "fileswarm why" reports it, with a button for each remedy.

import { ActionButton } from '/kit/action.js';
import { count, rate } from '/kit/format.js';
import { usePoll } from '/kit/poll.js';
import { html } from '/kit/preact.js';
import { href } from '/kit/router.js';
import { Notice } from '/kit/status.js';
import { post, sentence } from '/page/agent/api.js';
import { pathOf, useAgent } from '/page/agent/state.js';
import { replaceOrKeepFile, startDownloads } from '/page/browse/start.js';
import { control } from '/page/transfers/controls.js';

/**
 * @import { Bound, Details, Download } from '/page/agent/types.js'
 * @typedef {{tone: string, title: string, text: string, remedy?: 'resume' | 'retry' | 'renew' | 'unlimit' | 'people'}} Explanation
 */

/** @type {Record<string, (bound: Bound) => Explanation>} */
const EXPLANATIONS = {
  paused: () => ({ tone: 'neutral', title: 'Paused', text: 'The data so far is kept and served.', remedy: 'resume' }),
  partial: () => ({ tone: 'neutral', title: 'Only some chunks were requested', text: 'Resume to fetch the rest.', remedy: 'resume' }),
  'no-agent': () => ({ tone: 'neutral', title: 'Not started yet', text: 'It is left from an earlier run.', remedy: 'resume' }),
  failed: ({ why }) => ({ tone: 'danger', title: 'The download failed', text: sentence(why ?? 'no reason was given'), remedy: 'retry' }),
  naming: () => ({ tone: 'info', title: 'Finishing', text: 'All data has arrived and is being written to disk.' }),
  reaching: ({ why }) => ({ tone: 'info', title: 'Starting', text: sentence(why ?? 'connecting to machines') }),
  'no-manifest': () => ({ tone: 'info', title: 'Starting', text: 'Waiting for the chunk hashes from a machine.' }),
  growing: () => ({ tone: 'info', title: 'No bottleneck yet', text: 'The rates are still being measured.' }),
  'tracker-away': ({ why }) => ({
    tone: 'warning',
    title: 'The tracker is unreachable',
    text: `${why ? sentence(why) : ''} The download continues when the tracker is back.`,
  }),
  'no-source': ({ why }) => ({
    tone: 'warning',
    title: 'No machine with this content is reachable',
    text: `${why ? sentence(why) : ''} The download continues when one comes online.`,
    remedy: 'people',
  }),
  lost: ({ lost }) => ({
    tone: 'warning',
    title: 'This version is no longer available',
    text: `${lost}. Ask its publisher to push again, or download another version.`,
  }),
  withdrawn: ({ lost }) => ({
    tone: 'warning',
    title: 'This file is no longer offered',
    text: `${lost}. Ask its owner to offer it again.`,
  }),
  replaced: ({ why }) => ({ tone: 'warning', title: 'The file has changed', text: `${why}.`, remedy: 'renew' }),
  'no-holder': (bound) => ({
    tone: 'warning',
    title: `No connected machine has ${count(bound.count, 'missing chunk')}`,
    text: 'The download can finish when a machine with a complete copy comes online.',
    remedy: 'people',
  }),
  silent: ({ peers, seconds }) => ({
    tone: 'warning',
    title: 'The machines are not sending',
    text: `Nothing has come from ${peers.join(', ')} for ${Math.round(seconds)} s. The agent is asking again and looking for others.`,
  }),
  'your-limit': (bound) => ({
    tone: 'warning',
    title: 'Your download limit is the bottleneck',
    text: `All downloads together are limited to ${rate(bound.limitBytesPerSecond)}.`,
    remedy: 'unlimit',
  }),
  disk: (bound) => ({
    tone: 'warning',
    title: 'This disk is the bottleneck',
    text: `Data waits for it ${Math.round(bound.percent)}% of the time. A folder on a faster disk would help.`,
  }),
  processor: (bound) => ({
    tone: 'warning',
    title: 'This processor is the bottleneck',
    text: bound.why ? `At present, ${bound.why}.` : `Data waits for hashing ${Math.round(bound.percent)}% of the time.`,
  }),
  'local-step': (bound) => ({
    tone: 'info',
    title: 'Working on local files',
    text: `This machine is ${bound.why}: ${Math.round(bound.percent)}% done.`,
  }),
  loss: (bound) => ({
    tone: 'warning',
    title: 'The network is losing packets',
    text: `${bound.percent.toFixed(1)}% of the data from ${bound.peers.join(', ')} is lost on the way.`,
  }),
  link: (bound) => ({
    tone: 'info',
    title: `The link to ${bound.peers.join(', ')} is the bottleneck`,
    text: `No other machine has the missing data, and this one sends ${rate(bound.bytesPerSecond)}.`,
  }),
  'site-line': (bound) => ({
    tone: 'info',
    title: `The line into site ${bound.why} is the bottleneck`,
    text: `The missing data is not in the site yet. The line, or the machines beyond it, deliver ${rate(bound.bytesPerSecond)}.`,
  }),
  'everybody-busy': (bound) => ({
    tone: 'info',
    title: 'The machines are sending as fast as they can',
    text: `Together they send ${rate(bound.bytesPerSecond)}. Their links are full, or this machine's is.`,
  }),
};

/**
 * @param {Bound} bound
 * @param {Download} download
 */
function kindOf({ bound, lost, replacement }, { reference }) {
  if (lost) return reference ? 'lost' : 'withdrawn';
  return replacement ? 'replaced' : bound;
}

/** @param {{download: Download, details: Details}} props */
export function Bottlenecks({ download, details }) {
  const agent = useAgent();
  const { refresh } = agent;
  const path = pathOf(download);
  const hasFailed = download.state === 'failed';
  const canKeepBoth = usePoll(async (signal) => hasFailed && post('downloads/can-keep-both', path, { signal }), Infinity, [path, hasFailed, download.problem]).data;

  /**
   * @param {string} label
   * @param {() => Promise<unknown>} action
   */
  const button = (label, action) => html`<${ActionButton} action=${() => action().then(refresh)}>${label}<//>`;
  async function replace() {
    const { content, name, folder } = download;
    await replaceOrKeepFile('downloads', { content, name, folder }, name);
  }
  async function renew() {
    const content = details.bounds.find((bound) => bound.replacement)?.replacement?.content;
    if (content) await startDownloads({ ...agent, downloadFolder: download.folder }, [{ name: download.name, content }]);
  }
  const remedies = {
    renew: button('Download the new one', renew),
    resume: button('Resume', () => control('resume', [download])),
    retry: html`
      ${button('Retry', () => control('resume', [download]))} ${details.isTargetTaken && button('Replace or keep both', replace)}
      ${canKeepBoth && button('Keep both', () => post('downloads/keep-both', path))}
    `,
    unlimit: button('Remove the limit', () => post('limits', { downBytesPerSecond: 0 })),
    people: html`<a class="button" href=${href(['people'])}>See who is online</a>`,
  };

  return details.bounds
    .filter((bound) => bound.bound in EXPLANATIONS)
    .map((bound) => {
      const { tone, title, text, remedy } = EXPLANATIONS[kindOf(bound, download)](bound);
      const actions = remedy && html`<div class="row">${remedies[remedy]}</div>`;
      return html`<${Notice} key=${bound.bound} tone=${tone} title=${title} actions=${actions}><span class="wrap">${text}</span><//>`;
    });
}
