// A sortable, selectable table that renders only its visible rows.
//
// One row, the active one, is a tab stop together with its controls. The arrow keys move it, so Tab leaves a table of
// any length in a few steps.

import { Icon } from './icon.js';
import { sortBy } from './order.js';
import { html, useEffect, useLayoutEffect, useMemo, useRef, useState } from './preact.js';
import { useVisibleRows, useWidth } from './viewport.js';

/** @import { Ref, View } from './preact.js' */

/**
 * @template T
 * @typedef {object} Column
 * @property {string} key
 * @property {string} label
 * @property {(row: T, isNarrow: boolean) => View} render text that does not fit is cut and shown whole as a tooltip
 * @property {(row: T) => string | number} [sort] the value to sort by; without it the column is not sortable
 * @property {string} [width] such as "7rem" or "2fr"
 * @property {'end'} [align]
 * @property {number} [from] hides the column while the table is narrower than this many pixels
 * @property {boolean} [actions] marks the last column as buttons; its label is only for screen readers
 */

/** @typedef {{key: string, descending?: boolean}} Sort */

/** In a table narrower than this, a row has two lines: the first column above the others. */
const NARROW_WIDTH = 640;
const ROW_HEIGHT = 44;
const NARROW_ROW_HEIGHT = 64;
const CONTROLS = 'a[href], button, input, select';

/**
 * @template T
 * @param {object} props
 * @param {string} props.label the table's name for screen readers
 * @param {readonly T[]} props.rows
 * @param {(row: T) => string} props.rowKey
 * @param {(row: T) => string} [props.rowName] names a row in the label of its checkbox
 * @param {Column<T>[]} props.columns
 * @param {Sort} [props.defaultSort] without it the rows keep their order until the user sorts them
 * @param {?string} [props.current] the key of a row to mark, and to move to when it appears
 * @param {ReadonlySet<string>} [props.selected] the keys of the selected rows
 * @param {(keys: Set<string>) => void} [props.onSelect] makes rows selectable
 * @param {(row: T) => void} [props.onOpen] called on a click and on Enter
 * @param {() => void} [props.onEndReached] called when the last row comes near the viewport
 * @param {View} [props.empty] shown instead of a table without rows
 */
export function Table({
  label,
  rows,
  rowKey,
  rowName = rowKey,
  columns,
  defaultSort,
  current,
  selected = new Set(),
  onSelect,
  onOpen,
  onEndReached,
  empty,
}) {
  /** @type {Ref<HTMLElement>} */
  const frame = useRef(null);
  /** @type {Ref<HTMLElement>} */
  const body = useRef(null);
  const width = useWidth(frame);
  const isNarrow = width < NARROW_WIDTH;
  const rowHeight = isNarrow ? NARROW_ROW_HEIGHT : ROW_HEIGHT;
  const shownColumns = columns.filter((column) => width >= (column.from ?? 0));

  const [sort, setSort] = useState(defaultSort);
  const sortValue = columns.find((column) => column.key === sort?.key)?.sort;
  const sorted = useMemo(() => (sortValue ? sortBy(rows, sortValue, sort?.descending) : rows), [rows, sort]);
  const keys = useMemo(() => sorted.map(rowKey), [sorted]);
  const { active, setActive, moveTo } = useActiveRow(body, keys);
  const currentIndex = useMemo(() => (current ? keys.indexOf(current) : -1), [keys, current]);
  useEffect(() => {
    if (currentIndex >= 0) moveTo(currentIndex);
  }, [current, currentIndex >= 0]);

  const { start, end } = useVisibleRows(body, rowHeight);
  const isAtEnd = end >= rows.length;
  useEffect(() => {
    if (isAtEnd) onEndReached?.();
  }, [isAtEnd, rows]);

  /**
   * @param {number} from
   * @param {number} to inclusive; may be before `from`
   * @param {boolean} isSelected
   */
  function select(from, to, isSelected) {
    const next = new Set(selected);
    for (const key of keys.slice(Math.min(from, to), Math.max(from, to) + 1)) {
      if (isSelected) next.add(key);
      else next.delete(key);
    }
    onSelect?.(next);
  }

  const lastToggled = useRef(0);

  /**
   * @param {number} index
   * @param {boolean} isRange whether to include all rows since the one toggled before
   */
  function toggle(index, isRange) {
    select(isRange ? lastToggled.current : index, index, !selected.has(keys[index]));
    lastToggled.current = index;
  }

  /** @param {KeyboardEvent & {target: HTMLElement}} event */
  function handleKey(event) {
    if (event.target.matches('select, input:not([type=checkbox])')) return;
    const isOnRow = event.target.role === 'row';
    const target = rowAfterKey(event.key, active, keys.length, Math.floor(innerHeight / rowHeight) - 2);
    if (target !== undefined) {
      if (event.shiftKey) select(active, target, true);
      moveTo(target);
    } else if (event.key === 'a' && (event.ctrlKey || event.metaKey) && onSelect) select(0, keys.length - 1, true);
    else if (event.key === ' ' && isOnRow && onSelect) toggle(active, event.shiftKey);
    else if (event.key === 'Enter' && isOnRow && onOpen) onOpen(sorted[active]);
    else return;
    event.preventDefault();
  }

  /** @param {number} index */
  function renderRow(index) {
    const row = sorted[index];
    const isSelected = selected.has(keys[index]);
    /** @param {MouseEvent & {target: HTMLElement}} event */
    const open = (event) => !event.target.closest(`${CONTROLS}, label, dialog`) && onOpen?.(row);
    return html`
      <div
        key=${keys[index]}
        role="row"
        class=${onOpen ? 'table-row opens' : 'table-row'}
        aria-rowindex=${index + 2}
        aria-current=${index === currentIndex ? 'true' : undefined}
        aria-selected=${onSelect ? isSelected : undefined}
        tabindex=${index === active ? 0 : -1}
        style=${{ top: `${index * rowHeight}px`, height: `${rowHeight}px` }}
        onfocusin=${() => setActive(index)}
        onClick=${open}
      >
        ${onSelect &&
        html`<div role="gridcell" class="cell-select">
          <${Checkbox} label="Select ${rowName(row)}" checked=${isSelected} onClick=${(/** @type {MouseEvent} */ event) => toggle(index, event.shiftKey)} />
        </div>`}
        ${shownColumns.map(
          (column, position) => html`
            <div key=${column.key} role="gridcell" class=${cellClass(column, position)}>${column.render(row, isNarrow)}</div>
          `,
        )}
      </div>
    `;
  }

  const selectedCount = useMemo(() => (selected.size > 0 ? keys.filter((key) => selected.has(key)).length : 0), [keys, selected]);
  const selectAll =
    onSelect &&
    html`<${Checkbox}
      label="Select all"
      checked=${selectedCount === keys.length}
      indeterminate=${selectedCount > 0 && selectedCount < keys.length}
      onClick=${() => select(0, keys.length - 1, selectedCount < keys.length)}
    />`;

  const table = () => html`
    <div
      role="grid"
      class="table ${isNarrow ? 'narrow' : ''} ${onSelect ? 'selectable' : ''}"
      aria-label=${label}
      aria-rowcount=${rows.length + 1}
      aria-multiselectable=${onSelect ? true : undefined}
      style=${{ '--columns': gridColumns(shownColumns, isNarrow, Boolean(onSelect)) }}
    >
      <${HeaderRow} columns=${shownColumns} sort=${sort} onSort=${setSort} selectAll=${selectAll} />
      <div
        ref=${body}
        role="rowgroup"
        class="table-body"
        style=${{ height: `${rows.length * rowHeight}px` }}
        onKeyDown=${handleKey}
        onPointerOver=${showCutTextAsTooltip}
      >
        ${renderedIndexes(start, Math.min(end, rows.length), active).map(renderRow)}
      </div>
    </div>
  `;
  return html`<div ref=${frame} class="table-frame">${rows.length > 0 ? table() : empty}</div>`;
}

/**
 * Tracks the active row by its key, so that it stays the same row when others are added, removed or sorted.
 *
 * @param {Ref<HTMLElement>} body
 * @param {string[]} keys
 */
function useActiveRow(body, keys) {
  const [chosen, setChosen] = useState({ key: '', index: 0 });
  const wantsFocus = useRef(false);
  const active = useMemo(() => {
    const index = keys[chosen.index] === chosen.key ? chosen.index : keys.indexOf(chosen.key);
    return index >= 0 ? index : Math.min(chosen.index, keys.length - 1);
  }, [keys, chosen]);

  useLayoutEffect(() => {
    for (const row of /** @type {HTMLElement[]} */ (Array.from(body.current?.children ?? []))) {
      for (const control of row.querySelectorAll(CONTROLS)) control.setAttribute('tabindex', String(row.tabIndex));
      if (row.tabIndex === 0 && wantsFocus.current) {
        row.focus({ preventScroll: true });
        row.scrollIntoView({ block: 'nearest' });
      }
    }
    wantsFocus.current = false;
  });

  /** @param {number} index */
  const setActive = (index) => setChosen({ key: keys[index], index });

  /** @param {number} index */
  function moveTo(index) {
    wantsFocus.current = true;
    setActive(index);
  }

  return { active, setActive, moveTo };
}

/**
 * @template T
 * @param {{columns: Column<T>[], sort?: Sort, onSort: (sort: Sort) => void, selectAll: View}} props
 */
function HeaderRow({ columns, sort, onSort, selectAll }) {
  /**
   * @param {Column<T>} column
   * @param {number} position
   */
  function renderHeader(column, position) {
    const { key, label } = column;
    const isSorted = sort?.key === key;
    const direction = sort?.descending ? 'descending' : 'ascending';
    const content = column.sort
      ? html`<button type="button" onClick=${() => onSort({ key, descending: isSorted && !sort.descending })}>
          ${label}${isSorted && html`<${Icon} name=${sort.descending ? 'arrow-down' : 'arrow-up'} />`}
        </button>`
      : html`<span class=${column.actions ? 'visually-hidden' : undefined}>${label}</span>`;
    return html`
      <div key=${key} role="columnheader" class=${cellClass(column, position)} aria-sort=${isSorted ? direction : undefined}>
        ${content}
      </div>
    `;
  }

  return html`
    <div role="row" class="table-header" aria-rowindex="1">
      ${selectAll && html`<div role="columnheader" class="cell-select">${selectAll}</div>`}${columns.map(renderHeader)}
    </div>
  `;
}

/** @param {{label: string, checked: boolean, indeterminate?: boolean, onClick: (event: MouseEvent) => void}} props */
function Checkbox({ label, checked, indeterminate = false, onClick }) {
  return html`
    <label>
      <input type="checkbox" checked=${checked} indeterminate=${indeterminate} onClick=${onClick} />
      <span class="visually-hidden">${label}</span>
    </label>
  `;
}

/**
 * @param {string} key a keyboard key
 * @param {number} active
 * @param {number} rowCount
 * @param {number} pageRows
 * @returns {number | undefined} the row that the key moves to, if it is a navigation key
 */
function rowAfterKey(key, active, rowCount, pageRows) {
  /** @type {Record<string, number | undefined>} */
  const steps = { ArrowUp: -1, ArrowDown: 1, PageUp: -pageRows, PageDown: pageRows, Home: -rowCount, End: rowCount };
  const step = steps[key];
  return step === undefined ? undefined : Math.max(0, Math.min(rowCount - 1, active + step));
}

/**
 * @param {number} start
 * @param {number} end exclusive
 * @param {number} active is always included, so that scrolling does not remove the focused row
 * @returns {number[]}
 */
function renderedIndexes(start, end, active) {
  const indexes = Array.from({ length: Math.max(0, end - start) }, (_, offset) => start + offset);
  if (active < start) return [active, ...indexes];
  return active >= end ? [...indexes, active] : indexes;
}

/**
 * @template T
 * @param {Column<T>[]} columns
 * @param {boolean} isNarrow
 * @param {boolean} isSelectable
 * @returns {string} a value for grid-template-columns
 */
function gridColumns(columns, isNarrow, isSelectable) {
  const details = columns.slice(1).filter((column) => !column.actions);
  const tracks = isNarrow
    ? ['[content-start]', ...details.map(() => 'minmax(0, max-content)'), 'minmax(0, 1fr) [content-end] auto']
    : columns.map(({ width = '1fr' }) => (width.endsWith('fr') ? `minmax(0, ${width})` : width));
  return [isSelectable ? '2rem' : '', ...tracks].join(' ');
}

/**
 * @template T
 * @param {Column<T>} column
 * @param {number} position
 * @returns {string}
 */
function cellClass(column, position) {
  if (column.actions) return 'cell-actions';
  return `${position === 0 ? 'cell-main' : 'cell'} ${column.align === 'end' ? 'cell-end' : ''}`;
}

/** @param {PointerEvent & {target: Element}} event */
function showCutTextAsTooltip({ target }) {
  const cell = target.closest('[role=gridcell]');
  if (!cell) return;
  const isCut = [cell, ...cell.querySelectorAll('.truncate')].some((part) => part.scrollWidth > part.clientWidth);
  if (isCut) cell.setAttribute('title', cell.textContent ?? '');
  else cell.removeAttribute('title');
}
