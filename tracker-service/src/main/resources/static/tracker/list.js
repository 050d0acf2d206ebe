// Shows the tracker's paged lists as tables that can be sorted and scrolled as a whole.

import { count, number } from '/kit/format.js';
import { usePoll } from '/kit/poll.js';
import { html, useMemo, useState } from '/kit/preact.js';
import { Empty, Loading } from '/kit/status.js';
import { Table } from '/kit/table.js';
import { readList, statusOf } from './api.js';

/** @import { Params } from '/kit/router.js' */

/**
 * @template T
 * @typedef {object} List
 * @property {T[] | undefined} items
 * @property {boolean} isLoading whether the first pass is still reading pages
 * @property {boolean} hasMore whether the tracker has more than was read
 * @property {Error | undefined} error
 * @property {() => Promise<void>} refresh
 * @property {() => void} loadMore
 */

const REFRESH_MILLIS = 3_000;

const BATCH_SIZE = 100_000;

/**
 * Reads a list and keeps it current. The first pages are available while the rest loads.
 *
 * @template T
 * @param {string[] | null} path null for a list that the user may not read, which stays empty
 * @param {Params} [params]
 * @param {number} [batchSize] a longer list grows by this many items whenever the user reaches its end
 * @returns {List<T>}
 */
export function useList(path, params = {}, batchSize = BATCH_SIZE) {
  const query = JSON.stringify([path, params]);
  const reading = useMemo(() => ({ maxItems: batchSize, shownItems: 0 }), [query]);
  const [partial, setPartial] = useState({ reading, items: /** @type {T[] | undefined} */ (undefined) });

  /**
   * Each update sorts the table again, so the table is updated only when the list has doubled.
   *
   * @param {readonly T[]} items
   */
  function onPage(items) {
    if (items.length <= 2 * reading.shownItems) return;
    reading.shownItems = items.length;
    setPartial({ reading, items: [...items] });
  }

  const { data, error, refresh } = usePoll(
    async (signal) => (path ? readList(path, { params, signal, maxItems: reading.maxItems, onPage }) : { items: [], hasMore: false }),
    REFRESH_MILLIS,
    [query],
  );

  function loadMore() {
    if (!data?.hasMore || reading.maxItems > data.items.length) return;
    reading.maxItems = data.items.length + batchSize;
    refresh();
  }

  const items = data?.items ?? (partial.reading === reading ? partial.items : undefined);
  return { items, isLoading: !data, hasMore: data?.hasMore ?? false, error, refresh, loadMore };
}

/**
 * @param {List<unknown>} list
 * @param {string} noun
 * @returns {string} such as "12 files"
 */
export function describeLength({ items, isLoading, hasMore }, noun) {
  if (!items) return '';
  if (isLoading) return `Loading: ${number(items.length)} so far`;
  return hasMore ? `First ${count(items.length, noun)}; scroll to the end for more` : count(items.length, noun);
}

/**
 * A table of a list. Further properties go to the table.
 *
 * @param {{list: List<any>, rows?: any[], label: string, rowKey: (row: any) => string, columns: import('/kit/table.js').Column<any>[]}} props
 */
export function ListTable({ list, rows = list.items, ...table }) {
  if (!rows) return html`<${Pending} what=${table.label.toLowerCase()} error=${list.error} />`;
  return html`<${Table} ...${table} rows=${rows} onEndReached=${list.loadMore} />`;
}

/**
 * Stands in for data that has not arrived.
 *
 * @param {{what: string, error?: Error}} props
 */
export function Pending({ what, error }) {
  if (!error) return html`<${Loading} what=${what} />`;
  const title = statusOf(error) === 404 ? 'Not found' : `Cannot load ${what}`;
  return html`<${Empty} icon="warning" title=${title}>${error.message}<//>`;
}
