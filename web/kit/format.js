// Formats numbers and times. Sizes and rates use the same units as the command line.

const SIZE_UNITS = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
const MINUTE = 60;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;

/** Control characters, and those that reorder the text around them. */
const UNPRINTABLE = /[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu;

const numbers = new Intl.NumberFormat('en');
const moments = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'short' });
const times = new Intl.DateTimeFormat(undefined, { timeStyle: 'short' });

/**
 * @param {number} bytes
 * @returns {string} such as "1.5 GiB"
 */
export function size(bytes) {
  let unit = 0;
  let value = bytes;
  while (value >= 1023.95 && unit < SIZE_UNITS.length - 1) {
    value /= 1024;
    unit++;
  }
  return `${value.toFixed(unit === 0 ? 0 : 1)} ${SIZE_UNITS[unit]}`;
}

/**
 * @param {number} bytesPerSecond
 * @returns {string} in decimal units, such as "12.3 MB/s"
 */
export function rate(bytesPerSecond) {
  if (bytesPerSecond >= 999.95e6) return `${(bytesPerSecond / 1e9).toFixed(1)} GB/s`;
  if (bytesPerSecond >= 999.5e3) return `${(bytesPerSecond / 1e6).toFixed(1)} MB/s`;
  return `${Math.round(bytesPerSecond / 1e3)} kB/s`;
}

/**
 * @param {number} seconds
 * @returns {string} the two largest units, such as "3 min 20 s"
 */
export function duration(seconds) {
  const total = Math.round(seconds);
  if (total < MINUTE) return `${total} s`;
  if (total < HOUR) return `${Math.floor(total / MINUTE)} min ${total % MINUTE} s`;
  if (total < DAY) return `${Math.floor(total / HOUR)} h ${Math.floor((total % HOUR) / MINUTE)} min`;
  return `${Math.floor(total / DAY)} d ${Math.floor((total % DAY) / HOUR)} h`;
}

/**
 * @param {number} fraction from 0 to 1
 * @returns {string} rounded down, so that "100%" means complete
 */
export function percent(fraction) {
  return `${Math.floor(fraction * 100 + 1e-9)}%`;
}

/**
 * @param {number} value
 * @returns {string} such as "100,000"
 */
export function number(value) {
  return numbers.format(value);
}

/**
 * @param {number} value
 * @param {string} singular
 * @param {string} [plural]
 * @returns {string} such as "1 file" or "2 files"
 */
export function count(value, singular, plural = `${singular}s`) {
  return `${number(value)} ${value === 1 ? singular : plural}`;
}

/**
 * @param {string | number} instant
 * @returns {string} the local time, with the date unless it is today
 */
export function moment(instant) {
  const date = new Date(instant);
  return (date.toDateString() === new Date().toDateString() ? times : moments).format(date);
}

/**
 * @param {string | number} instant
 * @returns {string} such as "just now" or "5 min ago"
 */
export function ago(instant) {
  const seconds = (Date.now() - new Date(instant).getTime()) / 1000;
  if (seconds < MINUTE) return 'just now';
  if (seconds < HOUR) return `${Math.floor(seconds / MINUTE)} min ago`;
  if (seconds < DAY) return `${Math.floor(seconds / HOUR)} h ago`;
  return `${count(Math.floor(seconds / DAY), 'day')} ago`;
}

/**
 * @param {string[]} names
 * @param {number} [most] how many to spell out
 * @returns {string} such as `ann, ben and 3 others`
 */
export function abridge(names, most = 10) {
  const rest = names.length > most ? ` and ${count(names.length - most, 'other')}` : '';
  return names.slice(0, most).map(printable).join(', ') + rest;
}

/**
 * @param {{content: string, name: string}} offer
 * @returns {string} a command that names the file by its content id, which is unambiguous, and saves it under this offer's name
 */
export function offerCommand({ content, name }) {
  // A peer chose the name, and -o would accept a hidden one such as .bashrc.
  return `fileswarm get ${content} -o ${shellWord(name.replace(/^\./, '_.').replace(/^[-@~]/, './$&'))}`;
}

/**
 * @param {string} text
 * @returns {string} the text as one word of a POSIX shell command, quoted if necessary
 */
export function shellWord(text) {
  // A terminal acts on a pasted control character, even between quotes.
  if (printable(text) !== text) return `$'${text.replace(/['\\]/g, '\\$&').replace(UNPRINTABLE, octalEscapes)}'`;
  return /^[\w./:@%+,-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}

/**
 * @param {string} name
 * @returns {string} the name with an escape for each character that could disguise it
 */
export function printable(name) {
  return name.replace(UNPRINTABLE, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** @param {string} character */
function octalEscapes(character) {
  return Array.from(new TextEncoder().encode(character), (byte) => `\\${byte.toString(8).padStart(3, '0')}`).join('');
}
