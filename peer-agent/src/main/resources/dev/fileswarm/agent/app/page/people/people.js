// The People view: conversations with peers, and the agent's other notices.

import { count } from '/kit/format.js';
import { Icon } from '/kit/icon.js';
import { naturalOrder } from '/kit/order.js';
import { matcher } from '/kit/match.js';
import { usePoll } from '/kit/poll.js';
import { html, useState } from '/kit/preact.js';
import { href, navigate } from '/kit/router.js';
import { Tabs, ViewHeader } from '/kit/shell.js';
import { Badge } from '/kit/status.js';
import { get } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { ActivityLog } from '/page/people/activity.js';
import { Conversation, EVERYONE } from '/page/people/conversation.js';
import { Pending } from '/page/widgets.js';

/**
 * @import { People } from '/page/agent/types.js'
 * @import { Contact } from '/page/people/conversation.js'
 */

const INTERVAL_MILLIS = 1_000;
const PEER_NAME = /^[a-z0-9][\w.-]{0,31}$/i;

// A fleet may have thousands of peers. The search field reaches the others.
const MAX_LISTED = 200;

/** @param {{tab?: string, peer?: string}} props */
export function PeopleView({ tab, peer }) {
  const { status, isConnected, unreadNews, unreadWarnings } = useAgent();
  /** @type {{data?: ?People, error?: ?Error, refresh: () => void}} */
  const { data, error, refresh } = usePoll((signal) => get('people', signal), INTERVAL_MILLIS, []);
  const showsActivity = tab === 'activity';
  const tabs = [
    { label: 'Messages', href: href(['people']), current: !showsActivity },
    { label: 'News', href: href(['people', 'activity']), current: showsActivity, count: unreadNews + unreadWarnings, warns: unreadWarnings > 0 },
  ];
  const others = data?.online.filter((name) => name !== status.name);
  const header = html`
    <${ViewHeader} title="Machines" subtitle=${isConnected && others && `${count(others.length, 'other machine')} online`} />
    <${Tabs} label="Machines" items=${tabs} />
  `;
  if (showsActivity) return html`${header}<${ActivityLog} />`;
  if (!data) return html`${header}<${Pending} what="the conversations" error=${error} />`;

  const contacts = contactsOf(data, status.name, peer);
  const open = contacts.find((contact) => contact.key === peer?.toLowerCase());
  return html`${header}
    <div class=${`messenger ${open ? 'is-open' : ''}`}>
      <${Contacts} contacts=${contacts} open=${open} />
      <${Conversation} key=${open?.key} contact=${open} refresh=${refresh} />
    </div>`;
}

/** @param {{contacts: Contact[], open?: Contact}} props */
function Contacts({ contacts, open }) {
  const [typed, setTyped] = useState('');
  const query = typed.trim().toLowerCase();
  const matches = matcher(query);
  const found = contacts.filter((contact) => matches(contact.name));
  const isNewName = PEER_NAME.test(query) && !contacts.some((contact) => contact.key === query);

  /** @param {SubmitEvent} event */
  function openFirst(event) {
    event.preventDefault();
    if (found.length > 0 || isNewName) navigate(linkTo(found[0]?.key ?? query));
  }
  return html`<nav class="contacts" aria-label="Conversations">
    <form onSubmit=${openFirst}>
      <input type="search" aria-label="Find a machine" placeholder="Find a machine" value=${typed} onInput=${(/** @type {any} */ event) => setTyped(event.target.value)} />
    </form>
    <ul>
      ${found.slice(0, MAX_LISTED).map((contact) => html`<${ContactLink} key=${contact.key} contact=${contact} isOpen=${contact === open} />`)}
      ${found.length > MAX_LISTED && html`<li class="muted">Search to find the other ${found.length - MAX_LISTED}.</li>`}
      ${isNewName && html`<li><a href=${linkTo(query)}><${Icon} name="plus" /><span class="truncate">Write to ${query}</span></a></li>`}
    </ul>
  </nav>`;
}

/** @param {{contact: Contact, isOpen: boolean}} props */
function ContactLink({ contact, isOpen }) {
  const unread = contact.messages.filter((message) => message.unreadNotice !== null).length;
  const { isConnected } = useAgent();
  const known = contact.isOnline ? 'Online' : 'Offline';
  const presence = isConnected ? known : 'Presence unknown';
  return html`<li>
    <a href=${linkTo(contact.key)} aria-current=${isOpen ? 'page' : undefined}>
      ${contact.key === EVERYONE
        ? html`<${Icon} name="people" />`
        : html`<span class=${`presence ${isConnected && contact.isOnline ? 'is-online' : ''}`} role="img" aria-label=${presence} title=${presence} />`}
      <span class="truncate grow">${contact.name}</span>
      ${contact.isBlocked && html`<${Badge} tone="danger">Blocked<//>`}
      ${contact.hasPrivateLink && html`<${Badge} tone="success" icon="lock">Private<//>`}
      ${unread > 0 && html`<${Badge} tone="accent">${unread} new<//>`}
    </a>
  </li>`;
}

/**
 * Everyone first, then the conversations by their latest message, then the other machines by name.
 *
 * @param {People} people
 * @param {string} self
 * @param {string} [opened] a peer that is listed even if nothing is known of it
 * @returns {Contact[]}
 */
function contactsOf({ online, privateLinks, blocks, messages, offers, invitations }, self, opened) {
  /** @type {Map<string, Contact>} */
  const contacts = new Map();

  /** @param {string} name */
  function contact(name) {
    const key = name.toLowerCase();
    const known = contacts.get(key) ?? { key, name, isOnline: false, isBlocked: false, hasPrivateLink: false, messages: [] };
    contacts.set(key, known);
    return known;
  }
  for (const name of online) contact(name).isOnline = true;
  for (const { peer } of privateLinks) contact(peer).hasPrivateLink = true;
  for (const { name } of blocks) contact(name).isBlocked = true;
  for (const message of messages) contact(message.conversation).messages.push({ ...message, offer: offers[message.id], invitation: invitations[message.id] });
  if (opened) contact(opened);
  const everyone = { ...contact(EVERYONE), name: 'Everyone' };
  contacts.delete(EVERYONE);
  contacts.delete(self.toLowerCase());

  const latest = (/** @type {Contact} */ { messages: own }) => own.at(-1)?.id ?? '';
  return [everyone, ...[...contacts.values()].sort((a, b) => latest(b).localeCompare(latest(a)) || naturalOrder(a.name, b.name))];
}

/** @param {string} key */
function linkTo(key) {
  return href(['people', 'chat', key]);
}
