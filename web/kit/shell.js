// The frame of a page and the layout of its views.

import { Confirmation } from './dialog.js';
import { number } from './format.js';
import { Icon } from './icon.js';
import { html, useLayoutEffect, useRef } from './preact.js';
import { useRoute } from './router.js';
import { ThemeSwitch } from './theme.js';
import { Toasts } from './toast.js';

/** @import { IconName } from './icon.js' */
/** @import { Ref, View } from './preact.js' */
/** @import { Tone } from './status.js' */

/** @typedef {{label: string, href: string, current?: boolean, count?: number, warns?: boolean, icon?: IconName}} Link `warns`: the count includes a warning */

/**
 * @param {object} props
 * @param {string} props.name which program the page belongs to
 * @param {Link[]} [props.nav]
 * @param {View} [props.status] shown at the end of the navigation
 * @param {View} [props.banner] shown above every view
 * @param {View} props.children the current view
 */
export function Shell({ name, nav = [], status, banner, children }) {
  /** @type {Ref<HTMLElement>} */
  const main = useRef(null);
  useFocusOnNavigation(main);
  return html`
    <div class="shell">
      <header class="sidebar">
        <button type="button" class="skip" onClick=${() => main.current?.focus()}>Skip to content</button>
        <a class="brand" href="#/">
          <img src="/kit/icon.svg" alt="" width="28" height="28" />
          <span class="grow"><b>Fileswarm</b><small class="truncate" title=${name}>${name}</small></span>
        </a>
        ${nav.length > 0 && html`<nav aria-label="Main">${nav.map(navLink)}</nav>`}
        <div class="sidebar-status">
          <div class="grow">${status}</div>
          <${ThemeSwitch} />
        </div>
      </header>
      <main ref=${main} class="stack" tabindex="-1">${banner}${children}</main>
      <${Confirmation} />
      <${Toasts} />
    </div>
  `;
}

/**
 * Starts each new view at its top, with the focus inside it, as a page load would.
 *
 * @param {Ref<HTMLElement>} main
 */
function useFocusOnNavigation(main) {
  const path = useRoute().path.join('/');
  const previous = useRef(path);
  useLayoutEffect(() => {
    if (previous.current === path) return;
    previous.current = path;
    scrollTo(0, 0);
    if (!main.current?.contains(document.activeElement)) main.current?.focus({ preventScroll: true });
  }, [path]);
}

/** @param {Link} link */
function navLink({ label, icon, href, current, count, warns }) {
  return html`
    <a key=${label} href=${href} aria-current=${current ? 'page' : undefined}>
      ${icon && html`<${Icon} name=${icon} />`}
      <span>${label}</span>
      ${count ? html`<span class=${warns ? 'count warns' : 'count'} title=${warns ? 'Includes a warning' : undefined}>${number(count)}</span>` : null}
    </a>
  `;
}

/**
 * The heading of a view. It also sets the document's title.
 *
 * @param {{title: string, subtitle?: View, badge?: View, crumbs?: Link[], children?: View}} props the children are actions
 */
export function ViewHeader({ title, subtitle, badge, crumbs = [], children }) {
  useLayoutEffect(() => {
    document.title = `${title} · Fileswarm`;
  }, [title]);
  const trail = crumbs.map(({ label, href }) => html`<a href=${href}><bdi>${label}</bdi></a><${Icon} name="chevron-right" />`);
  return html`
    <div class="view-header">
      <div class="view-title">
        ${trail.length > 0 && html`<nav class="crumbs" aria-label="Breadcrumb">${trail}</nav>`}
        <div class="row">
          <h1 class="wrap"><bdi>${breakAfterSeparators(title)}</bdi></h1>
          ${badge}
        </div>
        ${subtitle && html`<div class="muted wrap">${subtitle}</div>`}
      </div>
      ${children && html`<div class="row">${children}</div>`}
    </div>
  `;
}

/**
 * Lets a long name such as owner/name:tag wrap between its parts rather than inside one.
 *
 * @param {string} name
 * @returns {View}
 */
export function breakAfterSeparators(name) {
  return name.split(/(?<=[/:_.])/).map((part) => html`${part}<wbr />`);
}

/** @param {{title?: View, actions?: View, flush?: boolean, children: View}} props a flush card has no padding, for a table */
export function Card({ title, actions, flush = false, children }) {
  return html`
    <section class="card">
      ${(title || actions) && html`<div class="card-header">${title && html`<h2 class="wrap">${title}</h2>`}${actions}</div>`}
      <div class=${flush ? undefined : 'card-body stack'}>${children}</div>
    </section>
  `;
}

/** @param {{children: View}} props */
export function Stats({ children }) {
  return html`<div class="stats">${children}</div>`;
}

/**
 * A headline figure. Its tone colours the value.
 *
 * @param {{label: string, value: View, hint?: View, href?: string, tone?: Tone}} props
 */
export function Stat({ label, value, hint, href, tone }) {
  return html`
    <${href ? 'a' : 'div'} class="card stat ${tone ? `tone-${tone}` : ''}" href=${href}>
      <span class="muted">${label}</span>
      <b>${value}</b>
      ${hint && html`<small class="muted">${hint}</small>`}
    <//>
  `;
}

/** @param {{items: ([string, View] | false | null | undefined)[]}} props labels with values; absent items are skipped */
export function Facts({ items }) {
  return html`
    <dl class="facts">
      ${items.map((item) => item && html`<div><dt>${item[0]}</dt><dd class="wrap">${item[1]}</dd></div>`)}
    </dl>
  `;
}

/**
 * Links to the parts or filters of one view.
 *
 * @param {{label: string, items: Link[]}} props
 */
export function Tabs({ label, items }) {
  return html`<nav class="tabs" aria-label=${label}>${items.map(navLink)}</nav>`;
}
