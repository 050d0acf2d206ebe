package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.app.daemon.OwnSigner;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.cli.home.SessionFile;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.SignOn;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.TrackerProbe;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.agent.tracker.machine.Session;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Optional;

/** Calls the tracker in the name of this home's peer, and signs in by its key whenever the token has ended. */
public final class Member {
    private final Invocation invocation;
    private final Lookups lookups;
    private boolean isTokenSet;
    private boolean hasTracker;

    Member(Invocation invocation) {
        this.invocation = invocation;
        this.lookups = new Lookups(invocation);
    }

    /** Resolves names and searches, through the running agent where it can. */
    public Lookups lookups() {
        return lookups;
    }

    /** A call that may need a token. */
    @FunctionalInterface
    public interface Call<T> {
        T make(TrackerClient tracker) throws TrackerException;
    }

    /** Makes a call that strangers may make at an open tracker: in this peer's name where it has one. */
    public <T> T read(Call<T> call) throws IOException {
        requireTracker();
        useStoredToken();
        try {
            return call.make(invocation.tracker());
        } catch (TrackerProblemException e) {
            // The saved session may be from before this machine's upgrade.
            if (!e.isTokenEnded() && !e.needsUpgrade()) throw e;
            if (!canSignIn()) throw notSignedIn();
        }
        signIn();
        return call.make(invocation.tracker());
    }

    /** In a fresh home with no tracker on this machine, fails in the way that makes a terminal prompt for the join link. */
    private void requireTracker() {
        if (hasTracker) return;
        boolean canPrompt = invocation.surroundings().answers().isPerson() && !invocation.options().json;
        hasTracker = !canPrompt
                || invocation.trackers().isNamed()
                || name().isPresent()
                || new TrackerProbe(TrackerProxy.DIRECT).responds(TrackerAddress.DEFAULT);
        if (hasTracker) return;
        throw new CommandFailure(
                ErrorCode.NOT_SIGNED_IN,
                "you have not joined a tracker yet",
                "no tracker is running on this machine",
                FirstSteps.JOIN_OR_START);
    }

    /** Makes a call in this peer's name. */
    public <T> T write(Call<T> call) throws IOException {
        requireName();
        useStoredToken();
        if (!isTokenSet) signIn();
        return read(call);
    }

    /** Fails if the tracker has banned this peer, which a refused agent does not tell its callers. */
    public void requireNotBanned() throws TrackerProblemException {
        try {
            if (canSignIn()) signIn();
        } catch (IOException | CommandFailure e) {
            if (e instanceof TrackerProblemException problem && problem.is(ProblemCode.BANNED)) throw problem;
        }
    }

    /** The name of this home's peer; a failure that says how to get one where it has none. */
    public PeerName requireName() {
        return name().orElseThrow(() -> FirstSteps.noName(invocation));
    }

    public Optional<PeerName> name() {
        return invocation.config().name().map(text -> {
            try {
                return new PeerName(text);
            } catch (IllegalArgumentException e) {
                throw invocation.config().invalid("name", e.getMessage());
            }
        });
    }

    /** Takes the name for this home's key, which is made where there is none. */
    public Session register(PeerName name) throws IOException {
        Home home = invocation.home();
        PrivateFiles.createFolder(home.folder());
        String joinSecret = invocation.config().text("join-secret").orElse(null);
        Session session = signOn().register(name, ports(), joinSecret);
        use(session);
        session().signedIn(session);
        return session;
    }

    private void signIn() throws IOException {
        SignedOut.refuse(invocation);
        Session session = signOn().signIn(requireName(), ports());
        use(session);
        if (session().signedInAgain(session)) return;
        invocation.tracker().signOut();
        SignedOut.refuse(invocation);
    }

    private SignOn signOn() throws IOException {
        Home home = invocation.home();
        String trackerId = home.trackerId().orElse(null);
        return new SignOn(
                invocation.tracker(), new OwnSigner(PeerIdentity.loadOrCreate(home.file(HomeFile.KEY))), trackerId);
    }

    /** While the agent listens, signing in again must not tell the tracker otherwise. */
    private SignOn.ListenPorts ports() throws IOException {
        Optional<SessionFile.Stored> stored = session().read();
        boolean agentRuns = invocation.agent().isRunning()
                || SharedHome.describe(invocation.home()).isPresent();
        return agentRuns && stored.isPresent() ? stored.get().ports() : SignOn.ListenPorts.NONE;
    }

    private void useStoredToken() throws IOException {
        if (isTokenSet) return;
        Optional<SessionFile.Stored> stored = session().read();
        if (stored.isEmpty() || name().isEmpty()) return;
        boolean isForThisName =
                stored.get().name().equalsIgnoreCase(requireName().value());
        if (!isForThisName) return;
        invocation.tracker().useToken(stored.get().token());
        isTokenSet = true;
    }

    private void use(Session session) {
        invocation.tracker().useToken(session.token());
        isTokenSet = true;
    }

    private SessionFile session() {
        return new SessionFile(invocation.home().file(HomeFile.SESSION));
    }

    private boolean canSignIn() {
        return name().isPresent() && Files.exists(invocation.home().file(HomeFile.KEY));
    }

    private static CommandFailure notSignedIn() {
        return new CommandFailure(
                ErrorCode.NOT_SIGNED_IN,
                "the tracker is only for machines that have joined it",
                "you are not registered there",
                Advice.of("join with the link that it printed: ").command("join 'LINK' --name NAME"));
    }
}
