package dev.fileswarm.agent.sharing.artifact;

import dev.fileswarm.agent.base.model.ArtifactName;
import dev.fileswarm.agent.base.model.PeerName;
import dev.fileswarm.agent.base.model.Reference;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.service.ReadersService;
import dev.fileswarm.agent.service.TrackerProblems;
import dev.fileswarm.agent.service.UserInput;
import dev.fileswarm.agent.tracker.ProblemCode;
import dev.fileswarm.agent.tracker.ReaderList;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.TrackerException;
import dev.fileswarm.agent.tracker.TrackerFeature;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** Reads and changes the readers of artifacts at the tracker. Thread-safe. */
public final class Readers implements ReadersService {
    private final TrackerClient tracker;
    private final PeerName self;
    private final Grants grants;

    private interface Call<T> {
        T run(PeerName owner, ArtifactName name) throws TrackerException, AgentException;
    }

    Readers(TrackerClient tracker, PeerName self, Grants grants) {
        this.tracker = tracker;
        this.self = self;
        this.grants = grants;
    }

    @Override
    public Optional<ReaderList> find(String artifact) throws AgentException {
        return call(parse(artifact), tracker.artifacts()::readers);
    }

    /** Returns the salt that the next version must carry; empty for a public artifact. Also gets the grant to serve that version. */
    public Optional<String> saltForPush(Reference target) throws AgentException {
        return call(target, (owner, name) -> {
            Reference artifact = new Reference(owner, name, Reference.Tag.LATEST);
            Optional<ReaderList> list = tracker.artifacts().readers(owner, name);
            if (list.isPresent()) grants.obtain(artifact, list.get().scope());
            else if (grants.isKnown(artifact)) throw listLost(artifact);
            return list.map(ReaderList::salt);
        });
    }

    @Override
    public Optional<ReaderList> list(String artifact) throws AgentException {
        return call(parse(artifact), (owner, name) -> {
            Optional<ReaderList> list = tracker.artifacts().readers(owner, name);
            if (list.isEmpty()) tracker.artifacts().versions(owner, name, null, 1); // fails for a missing artifact
            return list;
        });
    }

    @Override
    public Change replace(String artifact, List<String> readers) throws AgentException {
        return change(artifact, (owner, name) -> tracker.artifacts().setReaders(owner, name, readers));
    }

    @Override
    public Change add(String artifact, String reader) throws AgentException {
        return change(artifact, (owner, name) -> tracker.artifacts().addReader(owner, name, reader));
    }

    @Override
    public Change remove(String artifact, String reader) throws AgentException {
        return change(artifact, (owner, name) -> tracker.artifacts().removeReader(owner, name, reader));
    }

    private Change change(String artifact, Call<ReaderList> edit) throws AgentException {
        return call(parse(artifact), (owner, name) -> {
            TrackerProblems.requireFeature(tracker, TrackerFeature.READERS, "private artifacts");
            ReaderList former = tracker.artifacts().readers(owner, name).orElse(null);
            ReaderList list = edit.run(owner, name);
            grants.renew(new Reference(owner, name, Reference.Tag.LATEST));
            return new Change(
                    list,
                    former,
                    former == null && tracker.artifacts().sequence(owner, name).lastNumber() > 0);
        });
    }

    private <T> T call(Reference artifact, Call<T> call) throws AgentException {
        return TrackerProblems.explaining(
                () -> call.run(Objects.requireNonNullElse(artifact.owner(), self), artifact.name()));
    }

    private static Reference parse(String artifact) throws AgentException {
        return UserInput.parse(() -> Reference.parse(artifact), ErrorCode.BAD_REFERENCE, "write [OWNER/]NAME");
    }

    private static AgentException listLost(Reference artifact) {
        return new AgentException(
                AgentException.Kind.NOT_FOUND,
                ProblemCode.READERS_NOT_FOUND,
                artifact + " was private, but the tracker has no readers for it, so this version would be public",
                "the tracker may have been downgraded or restored from a backup; the owner can name the readers again with --readers");
    }
}
