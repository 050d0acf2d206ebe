// Natural ordering: "part2" before "part10", regardless of case and accents. The agent's NaturalOrder has the same rule.

/**
 * @param {string} a
 * @param {string} b
 * @returns {number}
 */
export function naturalOrder(a, b) {
  return compare(sortKey(a), sortKey(b));
}

/**
 * Returns a sorted copy. Strings are in natural order, and rows with equal values keep their order.
 *
 * @template T
 * @param {readonly T[]} rows
 * @param {(row: T) => string | number} valueOf
 * @param {boolean} [descending]
 * @returns {T[]}
 */
export function sortBy(rows, valueOf, descending = false) {
  const direction = descending ? -1 : 1;
  return rows
    .map((row) => ({ row, key: sortKey(valueOf(row)) }))
    .sort((a, b) => direction * compare(a.key, b.key))
    .map(({ row }) => row);
}

/**
 * Builds a key that sorts with the < operator. Unlike Intl.Collator, this does the costly work once for each row.
 *
 * @param {string | number} value
 * @returns {string | number}
 */
function sortKey(value) {
  if (typeof value === 'number') return value;
  return value
    .normalize('NFKD')
    .replace(/[\u0300-\u036f]/g, '')
    .toLowerCase()
    .replace(/0*(\d+)/g, (_, digits) => `0${String.fromCharCode(digits.length)}${digits}`);
}

/**
 * @param {string | number} a
 * @param {string | number} b
 * @returns {number}
 */
function compare(a, b) {
  return Number(a > b) - Number(a < b);
}
