// The tracker's page: navigation, and the choice of view for the current URL.

import { Icon } from '/kit/icon.js';
import { html, render } from '/kit/preact.js';
import { href, useRoute } from '/kit/router.js';
import { Card, Shell, ViewHeader } from '/kit/shell.js';
import { Disconnected, Empty, Loading } from '/kit/status.js';
import { statusOf } from './api.js';
import { ArtifactView } from './artifact.js';
import { ArtifactsView } from './artifacts.js';
import { AuditView } from './audit.js';
import { FilesView } from './files.js';
import { GroupsView } from './groups.js';
import { InvitationsView } from './invitations.js';
import { NewInvitations } from './invite.js';
import { JoinView } from './join.js';
import { MEMBER_SECTIONS } from './member-parts.js';
import { MemberView } from './member.js';
import { MembersView } from './members.js';
import { MirroredRepositoryView, MirrorsView } from './mirrors.js';
import { OverviewView } from './overview.js';
import { FolderView } from './paths.js';
import { RolloutView } from './rollout.js';
import { RolloutsView } from './rollouts.js';
import { SessionContext, signOut, useSessionPoll } from './session.js';
import { SignInView } from './sign-in.js';

/** @import { Session } from './session.js' */

const SECTIONS = [
  { label: 'Overview', icon: 'overview', path: '' },
  { label: 'Files', icon: 'file', path: 'files' },
  { label: 'Artifacts', icon: 'package', path: 'artifacts' },
  { label: 'Rollouts', icon: 'rollout', path: 'rollouts' },
  { label: 'Mirrors', icon: 'download', path: 'mirrors' },
  { label: 'Machines', icon: 'machine', path: 'members' },
  { label: 'Audit', icon: 'clock', path: 'audit' },
];

const OPERATOR_VIEWS = ['members/1', 'groups/0', 'invitations/0', 'audit/0'];

function App() {
  useRoute();
  const isJoinLink = /^#[^/]/.test(location.hash);
  return isJoinLink ? html`<${Shell} name="Tracker"><${JoinView} /><//>` : html`<${Dashboard} />`;
}

function Dashboard() {
  const { path } = useRoute();
  const { data: session, error, refresh, isSignedIn } = useSessionPoll();
  const [section = ''] = path;
  const mayOpen = (/** @type {string[]} */ route) => session?.overview?.operator || !OPERATOR_VIEWS.includes(shapeOf(route));
  const current = MEMBER_SECTIONS.some((item) => item.path === section) ? 'members' : section;
  const nav = SECTIONS.filter((item) => mayOpen([item.path])).map((item) => ({ ...item, href: href([item.path]), current: item.path === current }));

  function content() {
    if (!session) return html`<${ViewHeader} title="Tracker" />${!error && html`<${Loading} what="the tracker" />`}`;
    if (!session.overview || section === 'sign-in' || !mayOpen(path)) return html`<${SignInView} tracker=${session.tracker} onSignIn=${refresh} />`;
    return html`<${SessionContext.Provider} key=${`${isSignedIn}/${path.join('/')}`} value=${session}>${view(path)}<//>`;
  }

  return html`
    <${Shell}
      name="Tracker"
      nav=${session?.overview ? nav : []}
      status=${session?.overview && html`<${Account} session=${session} isSignedIn=${isSignedIn} onSignOut=${refresh} />`}
      banner=${error && html`<${ConnectionBanner} error=${error} />`}
    >
      ${content()}
      <${NewInvitations} />
    <//>
  `;
}

/**
 * @param {string[]} path
 * @returns {string} the first segment and the number of further ones, such as "artifacts/2"
 */
function shapeOf([section = '', ...rest]) {
  return `${section}/${rest.length}`;
}

/** @param {string[]} path */
function view(path) {
  const [, owner, name, tag] = path;
  switch (shapeOf(path)) {
    case '/0':
      return html`<${OverviewView} />`;
    case 'rollouts/0':
      return html`<${RolloutsView} />`;
    case 'rollouts/3':
      return html`<${RolloutView} owner=${owner} name=${name} tag=${tag} />`;
    case 'artifacts/0':
      return html`<${ArtifactsView} />`;
    case 'artifacts/2':
      return html`<${ArtifactView} owner=${owner} name=${name} />`;
    case 'files/0':
      return html`<${FilesView} />`;
    case 'files/2':
      return html`<${FolderView} owner=${owner} name=${name} />`;
    case 'mirrors/0':
      return html`<${MirrorsView} />`;
    case 'mirrors/2':
      return html`<${MirroredRepositoryView} mirror=${owner} repository=${name} />`;
    case 'members/0':
      return html`<${MembersView} />`;
    case 'members/1':
      return html`<${MemberView} name=${path[1]} />`;
    case 'groups/0':
      return html`<${GroupsView} />`;
    case 'invitations/0':
      return html`<${InvitationsView} />`;
    case 'audit/0':
      return html`<${AuditView} />`;
    default:
      return html`
        <${ViewHeader} title="Not found" />
        <${Card} flush><${Empty} title="No view has this address">Check the link, or open the <a href="#/">overview</a>.<//><//>
      `;
  }
}

/** @param {{session: Session, isSignedIn: boolean, onSignOut: () => void}} props */
function Account({ session, isSignedIn, onSignOut }) {
  function leave() {
    signOut(session.tracker);
    onSignOut();
  }
  return isSignedIn
    ? html`<button type="button" class="quiet" onClick=${leave}><${Icon} name="lock" />Sign out</button>`
    : html`<a class="button quiet" href=${href(['sign-in'], { next: location.hash })}><${Icon} name="lock" />Sign in</a>`;
}

/** @param {{error: Error}} props */
function ConnectionBanner({ error }) {
  const isSilent = statusOf(error) === 0;
  const cause = isSilent ? 'Check that it is running and that this machine can reach it.' : error.message;
  return html`
    <${Disconnected} title=${isSilent ? 'The tracker is not responding' : 'The tracker reports a problem'}>
      ${cause} This page keeps trying, and shows the last known state meanwhile.
    <//>
  `;
}

render(html`<${App} />`, document.body);
