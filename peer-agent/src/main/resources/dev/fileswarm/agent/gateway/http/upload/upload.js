// Sends a guest's files by tus, and resumes them after a lost connection or a reload.
//
// The gateway finds an upload again by the file's path, size and time, which different files can share. So a file has arrived only
// when the page has sent or compared each of its bytes. If the upload holds other bytes, the file takes the next number.

/**
 * @typedef {object} Item
 * @property {string} path ends with a slash for an empty folder
 * @property {File} file
 * @property {number} number counts the uploads that have turned out to hold another file
 * @property {string} instance the gateway's name for the upload that `ownBytes` refers to
 * @property {number} ownBytes how much of that upload is known to equal the file
 * @property {number} sentBytes what the progress bar shows
 * @property {AbortSignal} signal tells that the guest has cancelled it
 */

const PARALLEL_FILES = 5;
const SMALL_FILE_BYTES = 256 << 10;
const CHUNK_BYTES = 64 << 20;
const BLOCK_BYTES = 8 << 20; // the unit in which the gateway compares
const RETRY_MILLIS = 2000;
const STALL_MILLIS = 120_000;
const REDRAW_MILLIS = 100;
const BROWSER_ID_KEY = 'fileswarm-upload-batch';
const CANCELLED = 'you have cancelled it';

/** No connection, a stalled one, or a proxy without its gateway. */
const LOST_STATUSES = [0, 408, 502, 504];
const STALE_STATUS = 409;
const BUSY_STATUS = 429;

/** @type {Item[]} */
const queue = [];
/** @type {Map<Item, HTMLElement>} the items that did not arrive, with their lines in the report */
const failed = new Map();
const totals = { files: 0, arrived: 0, hidden: 0, bytes: 0, sentBytes: 0, workers: 0, readers: 0 };
/** @type {Map<Item, string>} the URLs of the unfinished uploads that this page writes */
const writing = new Map();
/** @type {Map<Item, string>} the items that wait for their next attempt, with the reasons */
const waiting = new Map();
let cancellation = new AbortController();
const browserId = loadBrowserId();
let redraw = 0;

/** An answer other than success. Status 0 means none. */
class Refusal extends Error {
  /**
   * @param {XMLHttpRequest} answer
   * @param {string} method
   */
  constructor(answer, method) {
    const isText = answer.getResponseHeader('Content-Type')?.startsWith('text/plain');
    const text = answer.responseText.trim().replace('\ntry: ', '; ') || answer.getResponseHeader('X-Error-Message');
    super(isText && text ? text : `a proxy answered ${answer.status} ${answer.statusText}; tell the link's owner`);
    const isDiscarded = answer.status === 404 && method !== 'POST';
    this.isPassing = isDiscarded || [...LOST_STATUSES, STALE_STATUS, BUSY_STATUS].includes(answer.status);
    this.status = answer.status;
  }
}

/** @param {string} id */
function element(id) {
  return /** @type {HTMLElement} */ (document.getElementById(id));
}

/** Keeps the uploads of different browsers apart. All tabs share the id, and it outlasts them. */
function loadBrowserId() {
  let id = crypto.getRandomValues(new Uint32Array(4)).join('-');
  try {
    id = localStorage.getItem(BROWSER_ID_KEY) ?? id;
    localStorage.setItem(BROWSER_ID_KEY, id);
  } catch {
    // Without storage, only this page can resume.
  }
  return id;
}

/** The first 32 bits of the fractions of the first primes' roots, from which SHA-256 takes its constants. */
function rootFractions(/** @type {number} */ count, /** @type {(prime: number) => number} */ root) {
  /** @type {number[]} */
  const primes = [];
  for (let number = 2; primes.length < count; number++) if (primes.every((prime) => number % prime > 0)) primes.push(number);
  return Int32Array.from(primes, (prime) => (root(prime) % 1) * 2 ** 32);
}

/**
 * Returns the SHA-256 of less than 512 MiB in hex. Browsers offer their own only over HTTPS.
 *
 * @param {Uint8Array} bytes
 */
function sha256(bytes) {
  const padded = new Uint8Array((bytes.length + 72) & ~63);
  const view = new DataView(padded.buffer);
  padded.set(bytes);
  padded[bytes.length] = 0x80;
  view.setUint32(padded.length - 4, bytes.length * 8);
  const state = rootFractions(8, Math.sqrt);
  const constants = rootFractions(64, Math.cbrt);
  const words = new Int32Array(64);
  for (let at = 0; at < padded.length; at += 64) {
    for (let i = 0; i < 16; i++) words[i] = view.getInt32(at + 4 * i);
    compress(state, words, constants);
  }
  return Array.from(state, (word) => (word >>> 0).toString(16).padStart(8, '0')).join('');
}

/**
 * @param {number} word
 * @param {number} bits
 */
function rotate(word, bits) {
  return (word >>> bits) | (word << (32 - bits));
}

/**
 * The compression function of SHA-256, with the names of FIPS 180-4.
 *
 * @param {Int32Array} state
 * @param {Int32Array} words the first 16 hold the input
 * @param {Int32Array} constants
 */
function compress(state, words, constants) {
  for (let i = 16; i < 64; i++) {
    const x = words[i - 15];
    const y = words[i - 2];
    words[i] = words[i - 16] + (rotate(x, 7) ^ rotate(x, 18) ^ (x >>> 3)) + words[i - 7] + (rotate(y, 17) ^ rotate(y, 19) ^ (y >>> 10));
  }
  let a = state[0], b = state[1], c = state[2], d = state[3], e = state[4], f = state[5], g = state[6], h = state[7];
  for (let i = 0; i < 64; i++) {
    const t1 = (h + (rotate(e, 6) ^ rotate(e, 11) ^ rotate(e, 25)) + ((e & f) ^ (~e & g)) + constants[i] + words[i]) | 0;
    const t2 = ((rotate(a, 2) ^ rotate(a, 13) ^ rotate(a, 22)) + ((a & b) ^ (a & c) ^ (b & c))) | 0;
    h = g; g = f; f = e; e = (d + t1) | 0;
    d = c; c = b; b = a; a = (t1 + t2) | 0;
  }
  state[0] += a; state[1] += b; state[2] += c; state[3] += d;
  state[4] += e; state[5] += f; state[6] += g; state[7] += h;
}

/** @param {string} text */
function base64(text) {
  return btoa(String.fromCharCode(...new TextEncoder().encode(text)));
}

/**
 * @param {Item} item
 * @param {string} method
 * @param {string} url
 * @param {Record<string, string | number>} headers
 * @param {Blob} [body]
 * @param {(bytes: number) => void} [onProgress]
 * @returns {Promise<XMLHttpRequest>}
 */
function send({ signal }, method, url, headers, body, onProgress) {
  return new Promise((resolve, reject) => {
    if (signal.aborted) throw new Error(CANCELLED);
    const request = new XMLHttpRequest();
    const abort = () => {
      if (signal.aborted) reject(new Error(CANCELLED));
      request.abort();
    };
    const watch = () => setTimeout(abort, STALL_MILLIS);
    signal.addEventListener('abort', abort);
    let stall = watch();
    request.open(method, url);
    const all = { 'Tus-Resumable': '1.0.0', 'Content-Type': 'application/offset+octet-stream', ...headers };
    for (const [name, value] of Object.entries(all)) request.setRequestHeader(name, String(value));
    request.upload.onprogress = (event) => {
      clearTimeout(stall);
      stall = watch();
      onProgress?.(event.loaded);
    };
    request.onloadend = () => {
      clearTimeout(stall);
      signal.removeEventListener('abort', abort);
      if ([200, 201, 204].includes(request.status)) resolve(request);
      else reject(new Refusal(request, method));
    };
    request.send(body);
  });
}

/**
 * Sends a request for each upload that this page writes, also if the page is closing. A lost one only delays other uploads.
 *
 * @param {string} method
 * @param {Record<string, string>} [headers]
 */
function tellUploads(method, headers) {
  for (const [{ instance }, url] of writing)
    fetch(url, { method, keepalive: true, headers: { 'Tus-Resumable': '1.0.0', 'Fileswarm-Instance': instance, ...headers } }).catch(() => {});
}

/**
 * @param {Item} item
 * @param {number} bytes
 */
function setSent(item, bytes) {
  totals.sentBytes += bytes - item.sentBytes;
  item.sentBytes = bytes;
  draw();
}

/**
 * @param {XMLHttpRequest} answer
 * @param {string} name
 */
function header(answer, name) {
  const value = answer.getResponseHeader(name);
  if (value === null) throw new Error(`a proxy has removed the header ${name}; tell the link's owner`);
  return value;
}

/**
 * Records that the gateway has taken a request's body.
 *
 * @param {Item} item
 * @param {number} end
 * @param {XMLHttpRequest} answer
 */
function confirmSent(item, end, answer) {
  if (Number(header(answer, 'Upload-Offset')) < end) throw new Error('the browser cannot read all of it');
  item.ownBytes = end;
  setSent(item, end);
}

/**
 * Compares the bytes that the page has not sent. It compares at least one block, because the owner may have moved an arrived file.
 *
 * @param {Item} item
 * @param {string} url
 * @param {number} offset
 */
async function isOwnUpload(item, url, offset) {
  let start = Math.max(0, Math.min(item.ownBytes, offset - 1));
  start -= start % BLOCK_BYTES;
  do {
    const end = Math.min(start + BLOCK_BYTES, offset);
    const hash = sha256(new Uint8Array(await item.file.slice(start, end).arrayBuffer()));
    const answer = await send(item, 'HEAD', url, { 'Fileswarm-Instance': item.instance, 'Fileswarm-Compare': `${start}-${end} ${hash}` });
    if (header(answer, 'Fileswarm-Equal') !== 'true') return false;
    start = item.ownBytes = end;
    setSent(item, end);
  } while (start < offset);
  return true;
}

/**
 * Creates or finds the upload, and sends what it lacks. Returns false if that upload holds another file.
 *
 * @param {Item} item
 * @param {boolean} isRetry a refusal can be lost while a body is still being sent, so a retry asks without one
 */
async function transfer(item, isRetry) {
  const { path, file, number } = item;
  const id = `${browserId} ${file.lastModified}${number > 0 ? ` ${number}` : ''}`;
  const body = file.size > SMALL_FILE_BYTES || isRetry ? new Blob() : file;
  const found = await send(item, 'POST', './', { 'Upload-Length': file.size, 'Upload-Metadata': `filename ${base64(path)},id ${base64(id)}` }, body);
  waiting.delete(item);
  const url = header(found, 'Location');
  const instance = header(found, 'Fileswarm-Instance');
  if (instance !== item.instance) {
    Object.assign(item, { instance, ownBytes: 0 });
    writing.delete(item);
  }
  if (header(found, 'Fileswarm-Resumed') === 'false') confirmSent(item, body.size, found);
  else if (!(await isOwnUpload(item, url, Number(header(found, 'Upload-Offset'))))) return false;
  while (item.ownBytes < file.size) {
    writing.set(item, url);
    const offset = item.ownBytes;
    const chunk = file.slice(offset, offset + CHUNK_BYTES);
    const answer = await send(item, 'PATCH', url, { 'Fileswarm-Instance': instance, 'Upload-Offset': offset }, chunk, (bytes) => setSent(item, offset + bytes));
    confirmSent(item, offset + chunk.size, answer);
  }
  return true;
}

/** @param {Item} item */
async function upload(item) {
  for (let isRetry = false; ; isRetry = true) {
    try {
      while (!(await transfer(item, isRetry))) item.number++;
      return;
    } catch (error) {
      if (!(error instanceof Refusal && error.isPassing)) throw error;
      if (error.status === STALE_STATUS) writing.delete(item); // another tab may be writing it
      else if (error.status === BUSY_STATUS) waiting.set(item, `Waiting, because ${error.message.split(';')[0]}.`);
      else if (LOST_STATUSES.includes(error.status)) waiting.set(item, 'The connection is lost; sending continues when it is back.');
    }
    await item.file.slice(0, 1).arrayBuffer(); // a changed or deleted file looks like a lost connection
    draw();
    await pause(item);
  }
}

/**
 * Waits for an item's next attempt. Cancelling ends the wait, so that the item has failed before its file can be chosen again.
 *
 * @param {Item} item
 * @returns {Promise<void>}
 */
function pause({ signal }) {
  return new Promise((resolve) => {
    const end = () => {
      signal.removeEventListener('abort', end);
      resolve();
    };
    signal.addEventListener('abort', end);
    setTimeout(end, signal.aborted ? 0 : RETRY_MILLIS);
  });
}

/**
 * @param {string} list
 * @param {string} text
 */
function addLine(list, text) {
  return element(list).appendChild(Object.assign(document.createElement('li'), { textContent: text }));
}

async function work() {
  totals.workers++;
  for (let item = queue.shift(); item; item = queue.shift()) {
    try {
      await upload(item);
      totals.arrived++;
      addLine('arrived', item.path);
    } catch (error) {
      setSent(item, 0);
      failed.set(item, addLine('failed', `${item.path}: ${/** @type {Error} */ (error).message}`));
    }
    writing.delete(item);
    waiting.delete(item);
  }
  totals.workers--;
  draw();
}

/** @param {Item} item */
function enqueue(item) {
  queue.push(item);
  if (totals.workers < PARALLEL_FILES) work();
}

/**
 * Takes a file's failure out of the report, because the guest has chosen the file again.
 *
 * @param {string} path
 * @param {File} file
 */
function forgetFailure(path, file) {
  for (const [item, line] of failed) {
    if (item.path !== path || item.file.size !== file.size || item.file.lastModified !== file.lastModified) continue;
    failed.delete(item);
    line.remove();
    totals.files--;
    totals.bytes -= file.size;
    return;
  }
}

/**
 * @param {string} path
 * @param {File} file
 * @param {AbortSignal} signal
 */
function add(path, file, signal) {
  if (/(^|\/)\./.test(path)) {
    totals.hidden++;
  } else {
    forgetFailure(path, file);
    totals.files++;
    totals.bytes += file.size;
    enqueue({ path, file, number: 0, instance: '', ownBytes: 0, sentBytes: 0, signal });
  }
  draw();
}

/**
 * @param {FileSystemEntry} entry
 * @param {AbortSignal} signal
 */
async function addEntry(entry, signal) {
  const path = entry.fullPath.slice(1);
  totals.readers++;
  try {
    if (entry.name.startsWith('.')) totals.hidden++;
    else if (entry.isFile) add(path, await new Promise((resolve, reject) => void (/** @type {FileSystemFileEntry} */ (entry).file(resolve, reject))), signal);
    else await addFolder(path, /** @type {FileSystemDirectoryEntry} */ (entry).createReader(), signal);
  } catch {
    totals.files++;
    addLine('failed', `${path}: the browser cannot read it`);
  }
  totals.readers--;
  draw();
}

/**
 * @param {string} path
 * @param {FileSystemDirectoryReader} reader
 * @param {AbortSignal} signal
 */
async function addFolder(path, reader, signal) {
  /** @returns {Promise<FileSystemEntry[]>} */
  const readSome = () => new Promise((resolve, reject) => void reader.readEntries(resolve, reject));
  let isEmpty = true;
  for (let entries = await readSome(); entries.length > 0; entries = await readSome()) {
    isEmpty &&= entries.every((entry) => entry.name.startsWith('.'));
    await Promise.all(entries.map((entry) => addEntry(entry, signal)));
  }
  if (isEmpty) add(`${path}/`, new File([], '', { lastModified: 0 }), signal);
}

function isBusy() {
  return totals.workers + totals.readers > 0;
}

/** @param {number} value */
function grouped(value) {
  return value.toLocaleString('en');
}

function summary() {
  const { files, arrived } = totals;
  if (isBusy()) return `Sending: ${grouped(arrived)} of ${grouped(files)} arrived`;
  if (arrived < files) return `${grouped(files - arrived)} of ${grouped(files)} did not arrive`;
  if (files === 0) return 'Nothing was sent';
  return files === 1 ? 'Your file has arrived' : `All ${grouped(files)} have arrived`;
}

function draw() {
  redraw ||= setTimeout(() => {
    redraw = 0;
    const mebibytes = (/** @type {number} */ bytes) => (bytes / 2 ** 20).toLocaleString('en', { minimumFractionDigits: 1, maximumFractionDigits: 1 });
    const details = [
      isBusy() && `${mebibytes(totals.sentBytes)} of ${mebibytes(totals.bytes)} MiB. Keep this page open; if it closes, choose the same files to continue.`,
      ...new Set(waiting.values()),
      totals.hidden > 0 && `Hidden files are left out: ${grouped(totals.hidden)}.`,
    ];
    element('report').hidden = false;
    element('summary').textContent = summary();
    element('detail').textContent = details.filter(Boolean).join(' ');
    Object.assign(element('bar'), { max: totals.bytes || 1, value: totals.sentBytes, hidden: !isBusy() });
    element('cancel').hidden = !isBusy();
    element('retry').hidden = isBusy() || failed.size === 0;
  }, REDRAW_MILLIS);
}

element('hint').hidden = false;
element('send').hidden = true;
const expires = /** @type {HTMLTimeElement} */ (element('expires'));
expires.textContent = new Date(expires.dateTime).toLocaleString(undefined, { dateStyle: 'medium', timeStyle: 'short' });
element('retry').onclick = () => {
  element('failed').replaceChildren();
  for (const item of failed.keys()) enqueue(Object.assign(item, { signal: cancellation.signal }));
  failed.clear();
  draw();
};
element('cancel').onclick = () => {
  cancellation.abort();
  cancellation = new AbortController();
  tellUploads('DELETE');
};
for (const input of document.querySelectorAll('input')) {
  // The report lists the chosen files, so the input's label can stand in for it.
  input.classList.add('visually-hidden');
  input.parentElement?.classList.replace('field', 'button');
  input.onchange = () => {
    for (const file of input.files ?? []) add(file.webkitRelativePath || file.name, file, cancellation.signal);
    input.value = '';
  };
}
document.ondragover = (event) => event.preventDefault();
document.ondrop = (event) => {
  event.preventDefault();
  for (const item of event.dataTransfer?.items ?? []) {
    const entry = item.webkitGetAsEntry();
    const file = item.getAsFile();
    if (entry) addEntry(entry, cancellation.signal);
    else if (file) add(file.name, file, cancellation.signal);
  }
};
window.addEventListener('beforeunload', (event) => isBusy() && event.preventDefault());
window.addEventListener('pagehide', () => tellUploads('HEAD', { 'Fileswarm-Paused': 'true' }));
