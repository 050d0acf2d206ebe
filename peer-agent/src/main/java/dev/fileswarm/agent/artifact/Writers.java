package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.service.artifact.ArtifactWriter;
import dev.fileswarm.agent.service.artifact.WriterChange;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.util.List;

/** Lists and changes who may push to an artifact besides its owner. Thread-safe. */
public final class Writers {
    private final ArtifactCalls calls;
    private final PeerName self;
    private final WriterLists lists;
    private final WriterEditor editor;
    private final WriteRights rights;
    private final VersionLookup lookup;
    private final Readers readers;
    private final Grants grants;

    Writers(
            ArtifactCalls calls,
            PeerName self,
            WriterLists lists,
            WriterEditor editor,
            WriteRights rights,
            VersionLookup lookup,
            Readers readers,
            Grants grants) {
        this.calls = calls;
        this.self = self;
        this.lists = lists;
        this.editor = editor;
        this.rights = rights;
        this.lookup = lookup;
        this.readers = readers;
        this.grants = grants;
    }

    /** The current and the removed writers of an artifact, which need not have a version yet. */
    public List<ArtifactWriter> list(Reference artifact) throws AgentException, IOException {
        return calls.explaining(artifact, () -> lists.current(calls.ownerOf(artifact), artifact.name()))
                .writers();
    }

    /** Lets a peer push to one of this peer's artifacts with the key that it has registered, which is pinned. */
    public WriterChange add(Reference artifact, PeerName peer) throws AgentException, IOException {
        return add(artifact, peer, /* sharesHistory= */ false);
    }

    /** The same, and may let it fetch the former files of a sync from before it was added. */
    public WriterChange add(Reference artifact, PeerName peer, boolean sharesHistory)
            throws AgentException, IOException {
        return add(artifact, peer, () -> lookup.pinOwner(peer), sharesHistory);
    }

    /** Lists a writer key under a name, which need not be a member's. It replaces any other key of that name. */
    public WriterChange addKey(Reference artifact, PeerName name, PeerKey key) throws AgentException, IOException {
        return add(artifact, name, () -> key, /* sharesHistory= */ false);
    }

    private WriterChange add(
            Reference artifact, PeerName name, ArtifactCalls.Operation<PeerKey> key, boolean sharesHistory)
            throws AgentException, IOException {
        Reference own = calls.own(artifact, "change the writers of");
        if (name.equals(self)) {
            throw ErrorCode.YOURSELF.exception(
                    "you own " + own + ", and so can always push to it", "name another machine");
        }
        return change(own, () -> editor.add(own.name(), name, key.run(), sharesHistory));
    }

    /** Gives this agent the rights of a writer key until it signs out. */
    public void useKey(WriterKey key) throws AgentException {
        rights.use(key);
    }

    /** Ends a writer's access. The versions and moves that it has signed stay valid. */
    public WriterChange remove(Reference artifact, PeerName peer) throws AgentException, IOException {
        Reference own = calls.own(artifact, "change the writers of");
        return change(own, () -> editor.remove(own.name(), peer));
    }

    /** Writers can read, so the new state of the readers is recorded. */
    private WriterChange change(Reference own, ArtifactCalls.Operation<WriterChange> edit)
            throws AgentException, IOException {
        return calls.change(own, () -> {
            WriterChange change = edit.run();
            if (grants.isKnown(own)) readers.read(self, own.name());
            return change;
        });
    }
}
