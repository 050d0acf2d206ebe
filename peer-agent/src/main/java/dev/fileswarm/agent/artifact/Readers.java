package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.service.ReadersService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.ReaderList;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and changes the readers of artifacts at the tracker. Thread-safe. */
public final class Readers implements ReadersService {
    private static final Logger log = LoggerFactory.getLogger(Readers.class);

    private final TrackerClient tracker;
    private final PeerName self;
    private final Grants grants;
    private final WriterEditor writers;

    private interface Call<T> {
        T run(PeerName owner, ArtifactName name) throws TrackerException, AgentException;
    }

    Readers(TrackerClient tracker, PeerName self, Grants grants, WriterEditor writers) {
        this.tracker = tracker;
        this.self = self;
        this.grants = grants;
        this.writers = writers;
        grants.use(this::keepPrivate);
    }

    /**
     * Records the readers of one of this machine's own private artifacts, and names them again if the tracker has lost the list.
     * Synchronized, so that it cannot overwrite a list that the user is setting.
     */
    private synchronized void keepPrivate(Reference artifact) throws IOException {
        if (!self.equals(artifact.owner()) || read(self, artifact.name()).isPresent()) return;
        List<String> names = new ArrayList<>();
        for (ReaderList.Reader reader : grants.history().lastEntries(artifact)) {
            if (reader.key() == null || hasSameKey(reader)) names.add(reader.name());
        }
        tracker.artifacts().setReaders(self, artifact.name(), names);
        log.warn("the tracker had lost the readers of {}, which is now private again for {}", artifact, names);
        try {
            writers.resend(artifact.name()); // a writer that was removed since the backup could read
        } catch (AgentException e) {
            log.warn("cannot restore the writers of {}: {}", artifact, e.getMessage());
        }
        grants.renew(artifact);
    }

    /** After a restore, a name may be free, or belong to another machine. */
    private boolean hasSameKey(ReaderList.Reader reader) throws TrackerException {
        try {
            return String.valueOf(tracker.peer(new PeerName(reader.name())).key())
                    .equals(reader.key());
        } catch (TrackerProblemException e) {
            if (e.is(ProblemCode.UNKNOWN_PEER)) return false;
            throw e;
        }
    }

    @Override
    public Optional<ReaderList> find(Reference artifact) throws AgentException {
        return call(artifact, this::read);
    }

    /** Returns the salt that the next version must carry; empty for a public artifact. Also gets the grant to serve that version. */
    public Optional<String> saltForPush(Reference target) throws AgentException {
        return call(target, (owner, name) -> {
            Reference artifact = new Reference(owner, name, Reference.Tag.LATEST);
            Optional<ReaderList> list = read(owner, name);
            if (list.isPresent()) grants.obtain(artifact, list.get().scope());
            else if (grants.isKnown(artifact)) throw listLost(artifact);
            Optional<ReaderHistory.Seen> lost = grants.history().lostState(artifact);
            if (list.isPresent() && lost.isPresent())
                throw unconfirmed(artifact, lost.get().gainedIn(list.get()));
            return list.map(ReaderList::salt);
        });
    }

    @Override
    public Optional<ReaderList> list(Reference artifact) throws AgentException {
        return call(artifact, (owner, name) -> {
            Optional<ReaderList> list = read(owner, name);
            if (list.isEmpty()) tracker.artifacts().versions(owner, name, null, 1); // fails for a missing artifact
            return list;
        });
    }

    @Override
    public Change replace(Reference artifact, List<String> readers) throws AgentException {
        return change(artifact, (owner, name) -> tracker.artifacts().setReaders(owner, name, readers));
    }

    @Override
    public Optional<ReaderList> checkReplace(Reference artifact, List<String> readers) throws AgentException {
        return call(artifact, (owner, name) -> {
            // A writer may only repeat the list, so the request itself is the check.
            if (!owner.equals(self)) return Optional.of(tracker.artifacts().setReaders(owner, name, readers));
            Optional<ReaderList> present = read(owner, name);
            List<ReaderList.Reader> listed = present.map(ReaderList::readers).orElse(List.of());
            for (String reader : readers) {
                if (!reader.startsWith("@")
                        && listed.stream().noneMatch(one -> one.name().equalsIgnoreCase(reader)))
                    requireMachine(reader);
            }
            return present;
        });
    }

    private void requireMachine(String name) throws TrackerException, AgentException {
        try {
            tracker.peer(new PeerName(name));
        } catch (TrackerProblemException e) {
            if (!e.is(ProblemCode.UNKNOWN_PEER)) throw e;
            AgentException unknown = TrackerProblems.of(e);
            throw unknown.reworded(
                    "No machine is named '" + name + "'. For a group, write @" + name + ".", unknown.advice());
        }
    }

    @Override
    public synchronized Optional<ReaderList> create(Reference artifact, List<String> readers) throws AgentException {
        boolean isUsed = call(
                artifact,
                (owner, name) -> grants.isKnown(new Reference(owner, name, Reference.Tag.LATEST))
                        || read(owner, name).isPresent()
                        || tracker.artifacts().sequence(owner, name).lastNumber() > 0
                        || tracker.artifacts().writers(owner, name).isPresent());
        if (isUsed) return Optional.empty();
        return Optional.of(replace(artifact, readers).list());
    }

    @Override
    public Change add(Reference artifact, String reader) throws AgentException {
        return change(artifact, (owner, name) -> tracker.artifacts().addReader(owner, name, reader));
    }

    @Override
    public Change remove(Reference artifact, String reader) throws AgentException {
        return change(artifact, (owner, name) -> tracker.artifacts().removeReader(owner, name, reader));
    }

    @Override
    public ReaderList confirm(Reference artifact) throws AgentException, IOException {
        Reference given = artifact;
        PeerName owner = Objects.requireNonNullElse(given.owner(), self);
        Reference reference = new Reference(owner, given.name(), Reference.Tag.LATEST);
        try {
            if (read(owner, given.name()).isEmpty())
                throw ErrorCode.READERS_NOT_FOUND.exception(
                        reference + " has no readers to confirm",
                        Advice.of("check the name, or add them: ")
                                .command("readers " + ShellWord.of(reference) + " add NAME"));
            if (owner.equals(self)) writers.resend(given.name());
            ReaderList list = tracker.artifacts().confirmReaders(owner, given.name());
            grants.history().accept(reference, list);
            grants.renew(reference);
            return list;
        } catch (TrackerException e) {
            throw TrackerProblems.of(e);
        }
    }

    /** Reads the list, and compares it with what this machine has seen. */
    Optional<ReaderList> read(PeerName owner, ArtifactName name) throws TrackerException {
        Reference artifact = new Reference(owner, name, Reference.Tag.LATEST);
        grants.held(artifact).ifPresent(grant -> grants.history().beginWith(artifact, grant));
        return grants.history().read(artifact);
    }

    /** Synchronized, so that no change comes between the check and the write of {@link #create}. */
    private synchronized Change change(Reference artifact, Call<ReaderList> edit) throws AgentException {
        return call(artifact, (owner, name) -> {
            ReaderList former = read(owner, name).orElse(null);
            ReaderList list = edit.run(owner, name);
            try {
                read(owner, name); // records the new state
                grants.renew(new Reference(owner, name, Reference.Tag.LATEST));
                return new Change(
                        list,
                        former,
                        former == null
                                && tracker.artifacts().sequence(owner, name).lastNumber() > 0);
            } catch (TrackerException e) {
                throw afterChange(TrackerProblems.of(e));
            }
        });
    }

    /** Adds to the failure of a later step that the new readers apply. */
    public static AgentException afterChange(AgentException failure) {
        return failure.reworded(
                "the readers are set, but the next step failed: " + failure.getMessage(), failure.advice());
    }

    private <T> T call(Reference artifact, Call<T> call) throws AgentException {
        return TrackerProblems.explaining(
                () -> call.run(Objects.requireNonNullElse(artifact.owner(), self), artifact.name()));
    }

    private AgentException unconfirmed(Reference artifact, List<String> gained) {
        String repeat =
                "repeat the bans and the removals of readers, group members and machines since the backup, then run: ";
        String confirm = "readers " + ShellWord.of(artifact.name()) + " confirm";
        Advice advice;
        if (self.equals(artifact.owner())) advice = Advice.of(repeat).command(confirm);
        else advice = Advice.of("ask " + artifact.owner() + " to " + repeat).commandForOthers(confirm);
        return ErrorCode.READERS_UNCONFIRMED.exception(
                "the tracker has lost changes to who may read " + artifact + ", as after a restore from a backup"
                        + (gained.isEmpty() ? "" : "; " + String.join(", ", gained) + " can read it again"),
                advice);
    }

    private static AgentException listLost(Reference artifact) {
        return ErrorCode.READERS_NOT_FOUND.exception(
                artifact + " was private, but the tracker has no readers for it, so this version would be public",
                "the tracker may have been restored from a backup; push again once the owner's agent is online, which names the readers again");
    }
}
