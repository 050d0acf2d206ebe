package dev.fileswarm.agent.history.restore;

import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.history.store.Loan;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** What the other members of a sync have, for one listing or restore. Not thread-safe. */
@NullMarked
public interface TeamFiles extends Closeable {
    /** The synced folder on this machine. */
    Path folder();

    PathSelection selection();

    /** Whether the synced folder on this machine has all files of a tree, as far as the agent has noticed. */
    boolean isInFolder(TreeId tree);

    /** Asks the members that are online, once. None lends to a reader. */
    List<Loan> loans() throws IOException;

    /** Whether a member is online that has all files of the newest version. */
    boolean hasWholeMember();

    /** Whether a member is online that has all files of this tree. */
    boolean hasMemberWith(TreeId tree);

    /** Why this machine may get less than the members have kept, as the end of a sentence; empty if nothing is known to limit it. */
    String limits();

    /** Fetches files, none of which is empty, or fails. They are then {@linkplain #find found}. */
    void fetch(List<ContentId> contents, AgentListener listener)
            throws AgentException, IOException, InterruptedException;

    Optional<FileBytes> find(ContentId content);
}
