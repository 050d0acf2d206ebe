package dev.fileswarm.agent.artifact;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.ChangeFormat;
import dev.fileswarm.protocol.chain.InvalidChangeException;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * Reads the changes of a chain from the tracker. A change is trusted by its hash alone: the caller has verified the newest version, and
 * each change names the one before. Thread-safe.
 */
public final class Changes {
    /** Most readers lack only the last few changes. */
    private static final int FIRST_PAGE = 4;

    /** Hears of the changes from the newest on, and returns whether it wants the one before too. */
    public interface Visitor {
        boolean visit(byte[] change, ChainPosition position) throws IOException;
    }

    private final ArtifactCalls calls;
    private final ArtifactClient tracker;

    Changes(ArtifactCalls calls, ArtifactClient tracker) {
        this.calls = calls;
        this.tracker = tracker;
    }

    /** The change of one version. */
    public byte[] read(ArtifactId artifact, ChainPosition.Parent version) throws AgentException, IOException {
        List<byte[]> found = new ArrayList<>();
        readBack(artifact, version, 1, (change, _) -> !found.add(change));
        return found.getFirst();
    }

    /**
     * Follows a chain back until the visitor has enough, or a version with a body comes next. Returns the position of the last change.
     *
     * @throws AgentException with {@code CHANGE_PRUNED} if the tracker has pruned a change that the visitor wants
     */
    public ChainPosition readBack(ArtifactId artifact, ChainPosition.Parent newest, Visitor visitor)
            throws AgentException, IOException {
        return readBack(artifact, newest, FIRST_PAGE, visitor);
    }

    /** The same for a caller that expects to need this many changes. */
    public ChainPosition readBack(ArtifactId artifact, ChainPosition.Parent newest, int firstPage, Visitor visitor)
            throws AgentException, IOException {
        return calls.explaining(artifact.latest(), () -> {
            ChainPosition.Parent wanted = newest;
            for (int limit = firstPage; ; limit = Page.MAX_LIMIT) {
                long first = wanted.number();
                for (ArtifactClient.StoredChange stored : tracker.changes(artifact, first, limit)) {
                    if (stored.number() != wanted.number()) continue;
                    byte[] change = verified(artifact, wanted, stored.change());
                    ChainPosition position = positionOf(artifact, wanted, change);
                    if (!visitor.visit(change, position)
                            || !position.parent().tree().isChange()) return position;
                    wanted = position.parent();
                }
                if (wanted.number() == first)
                    throw ErrorCode.CHANGE_PRUNED.exception(
                            "the tracker no longer has the change of " + artifact + ":v" + first,
                            Advice.of("choose a later version: ").command("versions " + ShellWord.of(artifact)));
            }
        });
    }

    /** Decodes a change that the tracker has sent, and fails unless it is that of the version. */
    public static byte[] verified(ArtifactId artifact, ChainPosition.Parent wanted, String encoded)
            throws AgentException {
        try {
            byte[] change = Base64.getUrlDecoder().decode(encoded);
            if (ChangeFormat.idOf(change).equals(wanted.tree())) return change;
        } catch (IllegalArgumentException notBase64) {
            // Refused below, like any other bytes.
        }
        throw Verifier.wrongAnswer("the change of " + artifact + ":v" + wanted.number());
    }

    public static ChainPosition positionOf(ArtifactId artifact, ChainPosition.Parent version, byte[] change)
            throws AgentException {
        try {
            ChainPosition position = ChangeFormat.check(change);
            if (position.parent().number() < version.number()) return position;
            throw Verifier.wrongAnswer("the change of " + artifact + ":v" + version.number());
        } catch (InvalidChangeException e) {
            throw ErrorCode.INTEGRITY.exception(
                    "the change of " + artifact + ":v" + version.number() + " " + e.getMessage(),
                    "the tracker should have refused it; tell its operator");
        }
    }
}
