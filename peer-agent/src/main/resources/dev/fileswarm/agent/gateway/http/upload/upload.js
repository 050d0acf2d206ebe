// Sends a guest's files by tus, and resumes them after a lost connection.

/** @typedef {{path: string, file: File, sentBytes: number}} Item the path of an empty folder ends with a slash */

const PARALLEL_FILES = 5;
const SMALL_FILE_BYTES = 256 << 10;
const CHUNK_BYTES = 64 << 20;
const RETRY_MILLIS = 2000;
const STALL_MILLIS = 120_000;
const REDRAW_MILLIS = 100;
const BATCH_KEY = 'fileswarm-upload-batch';

/** No connection, a stale offset, a busy gateway, or a proxy without its gateway. */
const PASSING_STATUSES = [0, 409, 429, 502, 504];

/** @type {Item[]} */
const queue = [];
/** @type {Item[]} */
const failed = [];
const totals = { files: 0, arrived: 0, hidden: 0, bytes: 0, sentBytes: 0, workers: 0, readers: 0, waiting: 0 };
let batch = '';
let redraw = 0;

/** An answer other than success. Status 0 means none. */
class Refusal extends Error {
  /** @param {XMLHttpRequest} answer */
  constructor(answer) {
    const isText = answer.getResponseHeader('Content-Type')?.startsWith('text/plain');
    super(isText ? answer.responseText.trim().replace('\ntry: ', '; ') : `a proxy answered ${answer.status} ${answer.statusText}; tell the link's owner`);
    this.status = answer.status;
  }
}

/** @param {string} id */
function element(id) {
  return /** @type {HTMLElement} */ (document.getElementById(id));
}

/**
 * The gateway knows a file again by its batch, which lasts through reloads until all its files have arrived.
 *
 * @param {boolean} isNew
 */
function chooseBatch(isNew) {
  batch = crypto.getRandomValues(new Uint32Array(4)).join('-');
  try {
    if (!isNew) batch = localStorage.getItem(BATCH_KEY) ?? batch;
    localStorage.setItem(BATCH_KEY, batch);
  } catch {
    // Without storage, only this page can resume.
  }
}

/** @param {string} text */
function base64(text) {
  return btoa(String.fromCharCode(...new TextEncoder().encode(text)));
}

/**
 * @param {string} method
 * @param {string} url
 * @param {Record<string, string | number>} headers
 * @param {Blob} body
 * @param {(bytes: number) => void} onProgress
 * @returns {Promise<XMLHttpRequest>}
 */
function send(method, url, headers, body, onProgress) {
  return new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    const watch = () => setTimeout(() => request.abort(), STALL_MILLIS);
    let stall = watch();
    request.open(method, url);
    const all = { 'Tus-Resumable': '1.0.0', 'Content-Type': 'application/offset+octet-stream', ...headers };
    for (const [name, value] of Object.entries(all)) request.setRequestHeader(name, String(value));
    request.upload.onprogress = (event) => {
      clearTimeout(stall);
      stall = watch();
      onProgress(event.loaded);
    };
    request.onloadend = () => {
      clearTimeout(stall);
      if (request.status === 201 || request.status === 204) resolve(request);
      else reject(new Refusal(request));
    };
    request.send(body);
  });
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
 * Creates or finds the upload, and sends what it lacks.
 *
 * @param {Item} item
 * @param {boolean} isRetry a refusal can be lost while a body is still being sent, so a retry asks without one
 */
async function transfer(item, isRetry) {
  const { path, file } = item;
  const creation = { 'Upload-Length': file.size, 'Upload-Metadata': `filename ${base64(path)},id ${base64(`${batch} ${file.lastModified}`)}` };
  let answer = await send('POST', './', creation, file.size > SMALL_FILE_BYTES || isRetry ? new Blob() : file, () => {});
  const url = String(answer.getResponseHeader('Location'));
  for (;;) {
    const offset = Number(answer.getResponseHeader('Upload-Offset'));
    setSent(item, offset);
    if (offset === file.size) return;
    answer = await send('PATCH', url, { 'Upload-Offset': offset }, file.slice(offset, offset + CHUNK_BYTES), (bytes) => setSent(item, offset + bytes));
  }
}

/** @param {Item} item */
async function upload(item) {
  for (let isRetry = false; ; isRetry = true) {
    try {
      return await transfer(item, isRetry);
    } catch (error) {
      if (!(error instanceof Refusal && PASSING_STATUSES.includes(error.status))) throw error;
    }
    await item.file.slice(0, 1).arrayBuffer(); // a changed or deleted file looks like a lost connection
    totals.waiting++;
    draw();
    await new Promise((resolve) => void setTimeout(resolve, RETRY_MILLIS));
    totals.waiting--;
  }
}

/**
 * @param {string} list
 * @param {string} text
 */
function addLine(list, text) {
  element(list).append(Object.assign(document.createElement('li'), { textContent: text }));
}

async function work() {
  totals.workers++;
  for (let item = queue.shift(); item; item = queue.shift()) {
    try {
      await upload(item);
      totals.arrived++;
      addLine('arrived', item.path);
    } catch (error) {
      failed.push(item);
      setSent(item, 0);
      addLine('failed', `${item.path}: ${/** @type {Error} */ (error).message}`);
    }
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
 * @param {string} path
 * @param {File} file
 */
function add(path, file) {
  if (/(^|\/)\./.test(path)) {
    totals.hidden++;
  } else {
    totals.files++;
    totals.bytes += file.size;
    enqueue({ path, file, sentBytes: 0 });
  }
  draw();
}

/** @param {FileSystemEntry} entry */
async function addEntry(entry) {
  const path = entry.fullPath.slice(1);
  totals.readers++;
  try {
    if (entry.name.startsWith('.')) totals.hidden++;
    else if (entry.isFile) add(path, await new Promise((resolve, reject) => void (/** @type {FileSystemFileEntry} */ (entry).file(resolve, reject))));
    else await addFolder(path, /** @type {FileSystemDirectoryEntry} */ (entry).createReader());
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
 */
async function addFolder(path, reader) {
  /** @returns {Promise<FileSystemEntry[]>} */
  const readSome = () => new Promise((resolve, reject) => void reader.readEntries(resolve, reject));
  let isEmpty = true;
  for (let entries = await readSome(); entries.length > 0; entries = await readSome()) {
    isEmpty &&= entries.every((entry) => entry.name.startsWith('.'));
    await Promise.all(entries.map(addEntry));
  }
  if (isEmpty) add(`${path}/`, new File([], '', { lastModified: 0 }));
}

function isBusy() {
  return totals.workers + totals.readers > 0;
}

function summary() {
  const { files, arrived } = totals;
  if (isBusy()) return `Sending: ${arrived} of ${files} arrived`;
  if (arrived < files) return `${files - arrived} of ${files} did not arrive`;
  if (files === 0) return 'Nothing was sent';
  return files === 1 ? 'Your file has arrived' : `All ${files} have arrived`;
}

function draw() {
  redraw ||= setTimeout(() => {
    redraw = 0;
    const mebibytes = (/** @type {number} */ bytes) => (bytes / 2 ** 20).toFixed(1);
    const details = [
      isBusy() && `${mebibytes(totals.sentBytes)} of ${mebibytes(totals.bytes)} MiB. Keep this page open; if it closes, choose the same files to continue.`,
      totals.waiting > 0 && 'The connection is lost; sending continues when it is back.',
      totals.hidden > 0 && `Hidden files are left out: ${totals.hidden}.`,
    ];
    element('report').hidden = false;
    element('summary').textContent = summary();
    element('detail').textContent = details.filter(Boolean).join(' ');
    Object.assign(element('bar'), { max: totals.bytes || 1, value: totals.sentBytes, hidden: !isBusy() });
    element('retry').hidden = isBusy() || failed.length === 0;
    if (!isBusy() && totals.arrived === totals.files) chooseBatch(true);
  }, REDRAW_MILLIS);
}

chooseBatch(false);
element('hint').hidden = false;
element('send').hidden = true;
element('retry').onclick = () => {
  element('failed').replaceChildren();
  failed.splice(0).forEach(enqueue);
};
for (const input of document.querySelectorAll('input')) {
  input.onchange = () => {
    for (const file of input.files ?? []) add(file.webkitRelativePath || file.name, file);
    input.value = '';
  };
}
document.ondragover = (event) => event.preventDefault();
document.ondrop = (event) => {
  event.preventDefault();
  for (const item of event.dataTransfer?.items ?? []) {
    const entry = item.webkitGetAsEntry();
    const file = item.getAsFile();
    if (entry) addEntry(entry);
    else if (file) add(file.name, file);
  }
};
window.addEventListener('beforeunload', (event) => isBusy() && event.preventDefault());
