// One conversation: its messages, the field to write in, and the private link and block of its peer.

import { ActionButton } from '/kit/action.js';
import { confirmAction } from '/kit/dialog.js';
import { count, moment } from '/kit/format.js';
import { Icon } from '/kit/icon.js';
import { html, useEffect, useLayoutEffect, useRef, useState } from '/kit/preact.js';
import { href } from '/kit/router.js';
import { Empty } from '/kit/status.js';
import { attempt, toast } from '/kit/toast.js';
import { post } from '/page/agent/api.js';
import { useAgent } from '/page/agent/state.js';
import { startDownloads } from '/page/browse/start.js';
import { JoinDialog, syncOf } from '/page/sync/start.js';
import { folderLink } from '/page/sync/state.js';

/** @import { Invitation, Message, OfferNotice } from '/page/agent/types.js' */

/**
 * A peer, or everyone. The key is the name in lower case.
 *
 * @typedef {{key: string, name: string, isOnline: boolean, isBlocked: boolean, hasPrivateLink: boolean, messages: Message[]}} Contact
 * @typedef {{contact: Contact, refresh: () => void}} Props
 */

export const EVERYONE = '*';

const AT_END_PIXELS = 40;

/** @param {{contact?: Contact, refresh: () => void}} props */
export function Conversation({ contact, refresh }) {
  if (!contact) {
    return html`<div class="conversation">
      <${Empty} icon="message" title="No conversation is open">Choose a machine, or Everyone to write to all who are online.<//>
    </div>`;
  }
  return html`<section class="conversation" aria-label=${`Conversation with ${contact.name}`}>
    <${Header} contact=${contact} refresh=${refresh} />
    <${Messages} contact=${contact} refresh=${refresh} />
    <${Composer} contact=${contact} refresh=${refresh} />
  </section>`;
}

/** @param {Props} props */
function Header({ contact, refresh }) {
  const { key, name, isBlocked, hasPrivateLink } = contact;

  /**
   * @param {string} route
   * @param {Parameters<typeof confirmAction>[0]} [question]
   */
  const call = (route, question) => async () => {
    if (question && !(await confirmAction(question))) return;
    await post(route, key);
    refresh();
  };
  const block = call('blocks', {
    title: `Block ${name}?`,
    text: `${name} will not see that you are online, and cannot message you or download from you.`,
    action: 'Block',
    danger: true,
  });
  const clear = call('conversations/delete', {
    title: 'Delete this conversation?',
    text: 'Its messages are deleted from this machine.',
    action: 'Delete',
    danger: true,
  });
  return html`<header>
    <a class="back" href=${href(['people'])}>All conversations</a>
    <h2 class="truncate grow">${name}</h2>
    ${key !== EVERYONE &&
    html`
      ${(hasPrivateLink || (contact.isOnline && !isBlocked)) &&
      html`<${ActionButton} kind="small" icon="lock" action=${call(hasPrivateLink ? 'private/stop' : 'private/start')}>
        ${hasPrivateLink ? 'Close private link' : 'Open private link'}
      <//>`}
      <${ActionButton} kind="small" icon="ban" action=${isBlocked ? call('unblocks') : block}>${isBlocked ? 'Unblock' : 'Block'}<//>
    `}
    ${contact.messages.length > 0 && html`<${ActionButton} kind="quiet small" icon="trash" label="Delete conversation" action=${clear} />`}
  </header>`;
}

/** @param {Props} props */
function Messages({ contact: { key, messages }, refresh }) {
  const agent = useAgent();
  const log = useRef(/** @type {?HTMLElement} */ (null));
  const isAtEnd = useRef(true);

  useLayoutEffect(() => {
    if (isAtEnd.current) log.current?.scrollTo(0, log.current.scrollHeight);
  }, [messages.at(-1)?.id]);

  // Runs after every poll, so a failed call is repeated, and a hidden tab catches up when it is shown.
  useEffect(() => {
    const numbers = messages.flatMap((message) => message.unreadNotice ?? []);
    if (numbers.length === 0 || document.hidden) return;
    post('read', { numbers }).then(
      () => [refresh, agent.refresh].forEach((reload) => reload()),
      () => {},
    );
  }, [messages]);

  /** @param {{currentTarget: HTMLElement}} event */
  function onScroll({ currentTarget: { scrollHeight, scrollTop, clientHeight } }) {
    isAtEnd.current = scrollHeight - scrollTop - clientHeight < AT_END_PIXELS;
  }
  return html`<div class="messages" role="log" aria-label="Messages" tabindex="0" ref=${log} onScroll=${onScroll}>
    ${messages.length === 0 &&
    html`<${Empty} icon="message" title="No messages yet">
      ${key === EVERYONE ? 'A message here goes to every machine that is online.' : 'A machine that is offline gets your message when it is back.'}
    <//>`}
    ${messages.map(
      (message) => html`<div key=${message.id} class=${`message ${message.from === agent.status.name ? 'is-own' : ''}`}>
        <${MessageBody} message=${message} isOwn=${message.from === agent.status.name} />
        <small>
          ${message.from} · <time>${moment(message.sentAt)}</time>${message.isPrivate && html` · <${Icon} name="lock" /> private`}
        </small>
      </div>`,
    )}
  </div>`;
}

/** @param {{message: Message, isOwn: boolean}} props */
function MessageBody({ message: { offer, invitation, text }, isOwn }) {
  if (offer) return html`<${SharedFile} offer=${offer} isOwn=${isOwn} />`;
  return invitation ? html`<${SharedFolder} invitation=${invitation} />` : html`<p dir="auto">${text}</p>`;
}

/** @param {{invitation: Invitation}} props */
function SharedFolder({ invitation }) {
  const sync = syncOf(invitation, useAgent().watches);
  const [isJoining, setJoining] = useState(false);
  return html`
    <p>Shared a folder: <b><bdi>${invitation.artifact.split('/')[1]}</bdi></b></p>
    <div class="toolbar">
      ${sync ? html`<a href=${folderLink(sync)}>Synced here</a>` : html`<button type="button" class="primary small" onClick=${() => setJoining(true)}>Accept</button>`}
    </div>
    ${isJoining && html`<${JoinDialog} invitation=${invitation} onClose=${() => setJoining(false)} />`}
  `;
}

/** @param {{offer: OfferNotice, isOwn: boolean}} props */
function SharedFile({ offer: { artifact, fileName }, isOwn }) {
  const agent = useAgent();
  const download = () => startDownloads(agent, [{ name: fileName, reference: artifact, saveAs: fileName, paths: [] }]);
  return html`
    <p>Shared a file: <b><bdi>${fileName}</bdi></b></p>
    ${!isOwn &&
    html`<div class="toolbar">
      <${ActionButton} kind="primary small" icon="download" label=${`Download ${fileName}`} action=${download}>Download<//>
      <a href=${href(['browse', ...artifact.split('/')])}>Details</a>
    </div>`}
  `;
}

/** @param {Props} props */
function Composer({ contact: { key, name, hasPrivateLink, messages }, refresh }) {
  const lastSending = useRef(Promise.resolve());
  // A link may break while the user writes, and the text must not then go through the tracker unasked.
  const expectsPrivacy = useRef(messages.at(-1)?.isPrivate ?? false);
  if (hasPrivateLink) expectsPrivacy.current = true;

  /** @param {string} text */
  async function send(text) {
    if (key === EVERYONE) reportBroadcast(await post('broadcasts', text));
    else await post('messages', { to: key, text, isPrivate: hasPrivateLink });
    refresh();
  }

  /**
   * Empties the field at once, so that the user can type on. Messages go in their order, and one that fails returns to the field.
   *
   * @param {SubmitEvent & {currentTarget: HTMLFormElement}} event
   */
  async function onSubmit(event) {
    event.preventDefault();
    const field = /** @type {HTMLInputElement} */ (event.currentTarget.elements.namedItem('message'));
    const text = field.value;
    if (!text.trim()) return;
    if (expectsPrivacy.current && !hasPrivateLink) {
      if (!(await confirmTracker(name))) return;
      expectsPrivacy.current = false;
    }
    field.value = '';
    lastSending.current = lastSending.current.then(async () => {
      if (!(await attempt(() => send(text)))) field.value = `${text} ${field.value}`.trim();
    });
  }
  const label = `${hasPrivateLink ? 'Private message' : 'Message'} to ${key === EVERYONE ? 'everyone' : name}`;
  return html`<form class="composer" onSubmit=${onSubmit}>
    <input name="message" aria-label=${label} placeholder=${label} autocomplete="off" dir="auto" />
    <button class="primary">Send</button>
  </form>`;
}

/** @param {string} name */
function confirmTracker(name) {
  return confirmAction({
    title: 'Send through the tracker?',
    text: `The private link to ${name} is closed. The tracker's operator can read messages that go through it.`,
    action: 'Send',
  });
}

/** @param {{recipients: number, withheld: number}} report */
function reportBroadcast({ recipients, withheld }) {
  toast(`Sent to ${count(recipients, 'machine')}.${withheld ? ` Withheld from ${withheld} that blocked you.` : ''}`);
}
