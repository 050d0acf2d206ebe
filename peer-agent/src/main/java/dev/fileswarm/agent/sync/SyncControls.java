package dev.fileswarm.agent.sync;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.base.model.Fingerprint;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.service.PeopleService;
import dev.fileswarm.agent.service.ReadersService;
import dev.fileswarm.agent.service.SyncsService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.ArtifactWriter;
import dev.fileswarm.agent.service.artifact.SyncMember;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.sync.state.Event;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.tracker.SyncClient;
import dev.fileswarm.agent.tracker.artifact.ReaderList;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/** The agent's side of {@link SyncsService}. */
@NullMarked
public record SyncControls(Syncs syncs, PeopleService people) implements SyncsService {
    private static final List<String> ROLES = List.of("owner", "writer", "reader");

    /** Roles come from the artifact's lists, and states from the members' own reports. */
    @Override
    public List<SyncMember> members(String folder) throws AgentException, IOException {
        SyncDriver driver = syncs.driverAt(folder);
        SyncParts parts = syncs.parts();
        SyncRecord sync = driver.record();
        Map<String, String> roles = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String reader : readersOf(sync)) roles.put(reader, "reader");
        for (String writer : writersOf(sync)) roles.put(writer, "writer");
        roles.put(sync.artifact().owner().value(), "owner");

        ArtifactVersion head = parts.artifacts().moves().head(sync.pushTarget()).version();
        Map<String, SyncMember> members = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        roles.forEach((name, role) -> members.put(
                name,
                new SyncMember(
                        name,
                        role,
                        name.startsWith("@") ? SyncMember.State.GROUP : SyncMember.State.INVITED,
                        0,
                        null,
                        null)));
        for (SyncClient.Member reported :
                TrackerProblems.explaining(() -> new SyncClient(parts.tracker()).members(sync.target()))) {
            String name = reported.peer().value();
            SyncClient.Member member = reported.peer().equals(parts.machine())
                    ? new SyncClient.Member(
                            reported.peer(), true, reported.lastSeenAt(), false, reported.since(), driver.ownReport())
                    : reported;
            members.put(name, describe(member, roles.getOrDefault(name, "reader"), head));
        }
        return members.values().stream()
                .sorted(Comparator.comparingInt(member -> ROLES.indexOf(member.role())))
                .toList();
    }

    private static SyncMember describe(SyncClient.Member member, String role, ArtifactVersion head) {
        SyncClient.Report report = member.report();
        String name = member.peer().value();
        if (!member.online())
            return new SyncMember(name, role, SyncMember.State.OFFLINE, report.version(), member.lastSeenAt(), null);
        if (member.silent())
            return new SyncMember(
                    name, role, SyncMember.State.STOPPED, report.version(), null, "its sync has stopped reporting");
        boolean hasHead = head.tree().equals(report.tree());
        SyncMember.State state = switch (report.state()) {
            case CURRENT ->
                !hasHead ? SyncMember.State.BEHIND : report.hasAll() ? SyncMember.State.WHOLE : SyncMember.State.PART;
            case BEHIND -> SyncMember.State.BEHIND;
            case PAUSED -> SyncMember.State.PAUSED;
            case STOPPED -> SyncMember.State.STOPPED;
        };
        Instant since = report.state() != SyncClient.State.CURRENT ? member.since() : hasHead ? null : head.time();
        return new SyncMember(name, role, state, report.version(), since, report.reason());
    }

    private List<String> readersOf(SyncRecord sync) throws AgentException, IOException {
        return syncs.parts()
                .artifacts()
                .readers()
                .findNames(sync.artifact().latest())
                .orElse(List.of());
    }

    private List<String> writersOf(SyncRecord sync) throws AgentException, IOException {
        return syncs.parts().writersOf(sync.artifact()).stream()
                .map(ArtifactWriter::name)
                .toList();
    }

    @Override
    public void remove(String folder, List<String> members) throws AgentException, IOException {
        SyncRecord sync = syncs.driverAt(folder).record();
        Artifacts artifacts = syncs.parts().artifacts();
        Reference artifact = sync.artifact().latest();
        String owner = sync.artifact().owner().value();
        if (!sync.artifact().owner().equals(syncs.parts().machine()))
            throw ErrorCode.NOT_ALLOWED.exception(
                    "only " + owner + " can remove members of " + sync.artifact(), "ask " + owner);
        List<String> readers = readersOf(sync);
        List<String> writers = writersOf(sync);
        for (String member : members) {
            if (member.equalsIgnoreCase(owner))
                throw ErrorCode.YOURSELF.exception(
                        "you own " + sync.artifact() + ", and cannot be removed from it",
                        "end the sync on this machine instead");
            if (Stream.concat(readers.stream(), writers.stream()).noneMatch(member::equalsIgnoreCase))
                throw ErrorCode.WRITER_NOT_FOUND.exception(
                        Printable.excerpt(member) + " is neither a writer nor a listed reader of " + sync.artifact(),
                        "check the name; a machine that reads through a group is removed with that group");
        }
        ReaderList list = artifacts
                .readers()
                .find(artifact)
                .orElseThrow(() -> ErrorCode.USAGE.exception(
                        sync.artifact() + " is public, so every machine would still read it",
                        Advice.of("make it private first: ")
                                .command("readers " + ShellWord.of(sync.artifact()) + " add " + owner)));
        ReadersService.requireNoGroupAdmits(list, members);
        // The tracker refuses to remove a machine while a listed group admits it.
        for (String member : members.stream()
                .sorted(Comparator.comparing(name -> !name.startsWith("@")))
                .toList()) {
            if (writers.stream().anyMatch(member::equalsIgnoreCase))
                artifacts.writers().remove(artifact, new PeerName(member));
            if (readers.stream().anyMatch(member::equalsIgnoreCase))
                artifacts.readers().remove(artifact, member);
            if (!member.startsWith("@"))
                tell(member, "removed you from the members of " + sync.artifact() + "; your files stay");
        }
    }

    /** Without the message, the member's sync notices within a minute. */
    private void tell(String member, String text) throws IOException {
        try {
            people.message(member, text);
        } catch (AgentException e) {
            LoggerFactory.getLogger(SyncControls.class).info("{} gets no message: {}", member, e.getMessage());
        }
    }

    @Override
    public boolean setPaused(String folder, boolean isPaused) throws AgentException, IOException, InterruptedException {
        return syncs.setPaused(folder, isPaused);
    }

    @Override
    public void acceptOwnerKey(String folder, String fingerprint) throws AgentException, IOException {
        SyncDriver driver = syncs.driverAt(folder);
        PeerName owner = driver.record().artifact().owner();
        PeerKey key = TrackerProblems.explaining(() -> syncs.parts().tracker().peer(owner))
                .key();
        if (key == null || !Fingerprint.of(key).equals(fingerprint))
            throw ErrorCode.KEY_CHANGED.exception(
                    "the key of " + owner + " has changed again", "compare the new fingerprint");
        syncs.parts().artifacts().lookup().acceptOwner(owner, key);
        driver.tell(Event.Command.REQUEST);
    }
}
