// The frame around every view: navigation, rates, and what to do when the agent or the tracker is gone.

import { rate } from '/kit/format.js';
import { Icon } from '/kit/icon.js';
import { html } from '/kit/preact.js';
import { href, useRoute } from '/kit/router.js';
import { Shell, ViewHeader } from '/kit/shell.js';
import { Badge, Disconnected, Loading, Notice } from '/kit/status.js';
import { SignedOut, sentence } from '/page/agent/api.js';
import { AgentContext, useAgentPolling } from '/page/agent/state.js';
import { ArtifactView } from '/page/browse/artifact.js';
import { BrowseView } from '/page/browse/browse.js';
import { FileView } from '/page/history/file.js';
import { PeopleView } from '/page/people/people.js';
import { SettingsView } from '/page/settings.js';
import { SharingView } from '/page/sharing/sharing.js';
import { FolderView } from '/page/sync/folder.js';
import { Invitations } from '/page/sync/start.js';
import { DownloadView } from '/page/transfers/download.js';
import { TransfersView } from '/page/transfers/transfers.js';

/** @import { AgentState } from '/page/agent/state.js' */

const SECTIONS = [
  { key: 'browse', label: 'Browse', icon: 'search' },
  { key: 'transfers', label: 'Transfers', icon: 'download' },
  { key: 'sharing', label: 'Sharing', icon: 'share' },
  { key: 'people', label: 'Machines', icon: 'machine' },
  { key: 'settings', label: 'Settings', icon: 'settings' },
];

export function App() {
  const { agent, error } = useAgentPolling();
  const { path } = useRoute();
  const section = SECTIONS.find(({ key }) => key === path[0])?.key ?? 'browse';

  if (!agent) {
    return html`<${Shell} name="agent" nav=${[]} banner=${error && html`<${ConnectionLost} error=${error} />`}>
      <${ViewHeader} title=${error ? 'Not connected' : 'Connecting'} />
      ${!error && html`<${Loading} what="the agent's state" />`}
    <//>`;
  }

  /** @type {Record<string, number>} */
  const counts = {
    transfers: agent.downloads.filter((download) => download.state === 'running').length,
    sharing: agent.watches.filter((watch) => watch.state === 'held' || watch.conflicts.length > 0).length,
    people: agent.unreadMessages + agent.unreadNews + agent.unreadWarnings,
  };
  const nav = SECTIONS.map(({ key, label, icon }) => ({
    label,
    icon,
    href: href([key]),
    current: key === section,
    count: counts[key] || undefined,
    warns: key === 'people' && agent.unreadWarnings > 0,
  }));
  return html`<${AgentContext.Provider} value=${agent}>
    <${Shell}
      name=${`agent ${agent.status.name}`}
      nav=${nav}
      status=${html`<${Status} agent=${agent} isLost=${Boolean(error)} />`}
      banner=${banner(agent, error)}
    >
      <${Invitations} />
      ${viewOf(section, path.slice(1))}
    <//>
  <//>`;
}

/**
 * @param {string} section
 * @param {string[]} rest the path below the section
 */
function viewOf(section, [first, second, third]) {
  switch (section) {
    case 'transfers':
      return first === 'download' ? html`<${DownloadView} />` : html`<${TransfersView} tab=${first} />`;
    case 'sharing':
      return first === 'folder' ? html`<${FolderView} />` : html`<${SharingView} tab=${first} />`;
    case 'people':
      return html`<${PeopleView} tab=${first} peer=${second} />`;
    case 'settings':
      return html`<${SettingsView} />`;
    default:
      if (third) return html`<${FileView} key=${`${first}/${second}/${third}`} owner=${first} name=${second} path=${third} />`;
      return second ? html`<${ArtifactView} key=${`${first}/${second}`} owner=${first} name=${second} />` : html`<${BrowseView} />`;
  }
}

/**
 * @param {AgentState} agent
 * @param {?Error} error
 */
function banner({ status, isConnected }, error) {
  if (error) return html`<${ConnectionLost} error=${error} />`;
  if (isConnected) return null;
  return html`<${Notice} tone="warning" title="Not connected to the tracker">
    ${sentence(status.trackerState.replace(/^away: /, ''))} Running transfers continue, and the agent keeps trying. If this lasts, run
    ${' '}<code>fileswarm doctor</code>.
  <//>`;
}

/** @param {{error: Error}} props */
function ConnectionLost({ error }) {
  return error instanceof SignedOut
    ? html`<${Disconnected} title="This link has expired or was already used">
        Run <code>fileswarm page</code> to get a new one.
      <//>`
    : html`<${Disconnected} title="The agent is not running">
        Run <code>fileswarm page</code> to start it and open a new page.
      <//>`;
}

/** @param {{agent: AgentState, isLost: boolean}} props */
function Status({ agent: { isConnected, status, traffic }, isLost }) {
  if (isLost) return html`<${Badge} tone="danger">Stopped<//>`;
  const absence = status.trackerState.endsWith('not answering') ? 'Tracker not answering' : 'Offline';
  return html`<div class="agent-status">
    <${Badge} tone=${isConnected ? 'success' : 'warning'}>${isConnected ? 'Online' : absence}<//>
    <span class="rate">
      <${Icon} name="arrow-down" /><span class="visually-hidden">Download</span> ${rate(traffic.downBytesPerSecond)}
    </span>
    <span class="rate">
      <${Icon} name="arrow-up" /><span class="visually-hidden">Upload</span> ${rate(traffic.upBytesPerSecond)}
    </span>
  </div>`;
}
