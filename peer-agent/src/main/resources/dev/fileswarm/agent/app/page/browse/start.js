// Starts downloads, and asks before anything is replaced.

import { chooseAction } from '/kit/dialog.js';
import { joinPath, placeOf } from '/kit/folder.js';
import { abridge } from '/kit/format.js';
import { toast } from '/kit/toast.js';
import { Refusal, post } from '/page/agent/api.js';
import { isRoot } from '/page/sharing/publish.js';

/** @import { AgentState } from '/page/agent/state.js' */
/** @import { WorkingCopy } from '/page/agent/types.js' */

/**
 * An offered file, or an artifact's version with the paths to fetch (all of it if there are none). A `root` is saved in the artifact's place.
 *
 * @typedef {{name: string, content: string} | {name: string, reference: string, tag?: string, root?: string, saveAs?: string, paths: string[]}} Wanted
 */

// Each download has its own connections and open files.
const MAX_AT_ONCE = 200;

/**
 * Starts each download that the agent accepts, and then reports those that it refused.
 *
 * @param {AgentState} agent
 * @param {Wanted[]} items
 */
export async function startDownloads({ downloadFolder, refresh }, items) {
  if (items.length > MAX_AT_ONCE) throw new Error(`Select at most ${MAX_AT_ONCE} files and folders. To move more, push their folder as one artifact.`);
  const started = [];
  const refusals = [];
  for (const item of items) {
    try {
      if (await start(item, downloadFolder)) started.push(item.name);
    } catch (error) {
      if (!(error instanceof Refusal)) throw error;
      refusals.push(error.message);
    }
  }
  refresh();
  if (started.length > 0) toast(`Downloading ${abridge(started, 3)}.`);
  if (refusals.length > 0) throw new Error(refusals[0] + (refusals.length > 1 ? ` ${refusals.length - 1} more did not start.` : ''));
}

/**
 * Saves a file or folder of a version under its own name. A hidden one, such as .bashrc, stays inside the artifact's folder.
 *
 * @param {AgentState} agent
 * @param {{name: string, reference: string, tag?: string}} version
 * @param {string} path empty for the whole version
 */
export function downloadPath(agent, version, path) {
  const name = placeOf(path).file || version.name;
  const part = name.startsWith('.') ? { name: joinPath(version.name, path), paths: [path] } : { name, root: path, paths: [] };
  return startDownloads(agent, [{ ...version, ...part }]);
}

/**
 * @param {Wanted} item
 * @param {string} folder
 * @returns {Promise<boolean>} false if the user kept the existing file
 */
async function start(item, folder) {
  const isTree = 'reference' in item;
  const existing = isTree && item.tag && !item.root && !item.saveAs && item.paths.length === 0 && (await chooseWorkingCopy(item, folder));
  if (existing === 'cancel') return false;
  const route = isTree ? 'downloads/tree' : 'downloads';
  const request = isTree
    ? { reference: item.reference, tag: item.tag, root: item.root, saveAs: item.saveAs, paths: item.paths, folder, ...existing }
    : { content: item.content, name: item.name, folder };
  try {
    await post(route, request);
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    const isFile = !isTree || item.saveAs;
    // A download must not build on another private file, whose parts it could pass on.
    if (isFile && error.code === 'file-refused' && (await freeName(folder, item.name)) !== item.name) return replaceOrKeepFile(route, request, item.name, { canReplace: false });
    if (error.code !== 'file-exists') throw error;
    if (isFile) return replaceOrKeepFile(route, request, item.name);
    const answer = await askToReplace(error.reason, { canKeepBoth: await post('downloads/tree/can-keep-both', request) });
    if (answer === 'cancel') return false;
    await (answer === 'action' ? post(route, { ...request, force: true }) : post('downloads/tree/keep-both', request));
  }
  return true;
}

/**
 * Asks what becomes of a file that has the name of an offered one, and starts the download.
 *
 * @param {string} route
 * @param {Record<string, unknown> & {folder: string}} request
 * @param {string} name
 * @param {{canReplace?: boolean}} [options]
 * @returns {Promise<boolean>} false if the user cancelled
 */
export async function replaceOrKeepFile(route, request, name, { canReplace = true } = {}) {
  const other = await freeName(request.folder, name);
  const problem = canReplace ? 'with other contents' : 'and this download cannot replace it';
  const answer = await chooseAction({
    title: `There is already a file ${name}`,
    text: `It is in ${request.folder}, ${problem}. Keep both saves the download as ${other}.`,
    ...(canReplace ? { action: 'Replace', alternative: 'Keep both', danger: true } : { action: 'Keep both' }),
  });
  if (answer === 'cancel') return false;
  const renamed = 'reference' in request ? { saveAs: other } : { name: other };
  await post(route, { ...request, ...(canReplace && answer === 'action' ? { force: true } : renamed) });
  return true;
}

/**
 * @param {string} folder
 * @param {string} name
 * @returns {Promise<string>} the name itself unless it is taken
 */
function freeName(folder, name) {
  return post('downloads/free-name', { folder, name });
}

/**
 * A user who has the folder elsewhere probably means to update it. A second copy must not land inside the first.
 *
 * @param {{name: string, reference: string}} item
 * @param {string} folder where a new copy would go
 * @returns {Promise<'cancel' | ?{folder: string, saveAs: string}>} the place of the copy to update; null to download as usual
 */
async function chooseWorkingCopy({ name, reference }, folder) {
  /** @type {WorkingCopy[]} */
  const copies = (await post('folders/of', reference.replace(/:.*/, ''))).filter(isRoot);
  if (copies.length === 0 || copies.some((copy) => copy.path === joinPath(folder, name))) return null;
  const around = copies.find((copy) => `${folder}/`.startsWith(`${copy.path}/`));
  const { path } = around ?? copies[0];
  const answer = await chooseAction({
    title: 'Update your folder?',
    text: `You have ${name} in ${path}. Update brings it to this version, and keeps your edits.`,
    ...(around ? { action: 'Update' } : { action: 'Download another copy', alternative: 'Update' }),
  });
  if (answer === 'action' && !around) return null;
  return answer === 'cancel' ? answer : { folder: placeOf(path).path || '/', saveAs: placeOf(path).file };
}

/**
 * @param {string} problem names the files at stake
 * @param {{canKeepBoth?: boolean}} [options] Keep both is then the alternative
 */
function askToReplace(problem, { canKeepBoth = false } = {}) {
  const text = `${problem} Replace overwrites the files that differ, and deletes those that this version drops.`;
  return chooseAction({
    title: 'Replace existing files?',
    text: canKeepBoth ? `${text} Keep both gives yours other names.` : text,
    action: 'Replace',
    alternative: canKeepBoth ? 'Keep both' : undefined,
    danger: true,
  });
}
