package dev.fileswarm.agent.cli.command.account;

import dev.fileswarm.agent.app.daemon.KnownCluster;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.model.Fingerprint;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.Enrollment;
import dev.fileswarm.agent.cli.access.Trackers;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.content.store.PrivateFiles;
import dev.fileswarm.agent.peer.transfer.KnownPeers;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.TrackerInfo;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.machine.Session;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Takes a name for this home's key, and remembers it. */
final class Registration {
    private final Command command;
    private final Consumer<String> person;

    /** @param person hears what was done */
    Registration(Command command, Consumer<String> person) {
        this.command = command;
        this.person = person;
    }

    /**
     * Registers and tells a person.
     *
     * @param tracker what the tracker says about itself
     * @return what the command's result says of it
     */
    Map<String, Object> register(PeerName wanted, TrackerInfo tracker) throws IOException, AgentException {
        PeerName name = Enrollment.resolve(command.invocation(), wanted);
        requireOwnHome(name);
        boolean wasKnown = command.member().name().isPresent();
        PrivateFiles.createFolder(command.home().folder());
        KnownCluster.pin(
                command.home().file(HomeFile.CLUSTER),
                tracker,
                new KnownPeers(command.home().file(HomeFile.KNOWN_PEERS)));
        Session session = Enrollment.register(command.invocation(), name);
        rememberTrackers();
        return tell(session, wasKnown);
    }

    private void requireOwnHome(PeerName wanted) {
        Optional<PeerName> own = command.member().name();
        if (own.isEmpty() || own.get().equals(wanted)) return;
        throw new CommandFailure(
                ErrorCode.ANOTHER_IDENTITY,
                "this home is already registered as " + own.get(),
                command.home().folder() + " can hold only one identity",
                Advice.of("add an identity: ")
                        .commandAs(wanted.value(), "register " + wanted)
                        .and("; or release the old name first: ")
                        .command("deregister"));
    }

    /** A tracker that was named on the way is the one that the name is at. */
    private void rememberTrackers() throws IOException {
        Trackers.Choice trackers = command.invocation().trackers();
        if (trackers.isNamed() && !trackers.isFromSettings()) {
            command.config()
                    .set(
                            "trackers",
                            trackers.addresses().stream()
                                    .map(TrackerAddress::toString)
                                    .toList());
        }
    }

    private Map<String, Object> tell(Session session, boolean wasKnown) throws IOException {
        String tracker = command.invocation().tracker().url();
        String fingerprint = Fingerprint.of(session.peer().key());
        person.accept((wasKnown ? "signed in as " : "registered as ") + session.name() + " at " + tracker);
        person.accept("key fingerprint " + fingerprint);
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", session.name());
        fields.put("tracker", tracker);
        fields.put("fingerprint", fingerprint);
        fields.put("home", command.home().folder());
        return fields;
    }
}
