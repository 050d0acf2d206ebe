package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.service.artifact.SyncMark;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.sync.table.PathTable;
import dev.fileswarm.agent.sync.table.TableState;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.chain.PathEntry;
import dev.fileswarm.protocol.content.TreeId;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The tag of a synced folder at the tracker, which orders the changes of all members. */
@NullMarked
public interface Tag {
    /** Tells the reader how to get from a table's head to the tag's version. */
    void read(PathTable table, Reader reader) throws AgentException, IOException, InterruptedException;

    /**
     * Publishes a change on the table's head. A failure may leave it published.
     *
     * @param beforeSending hears of the change's id
     * @return empty if the tag has another version by now
     */
    Optional<ChainPosition.Parent> publish(
            TableState.Head parent, List<Edit> edits, SyncMark mark, Consumer<TreeId> beforeSending)
            throws AgentException, IOException, InterruptedException;

    /** Hears of a snapshot if the changes since the table's head are pruned or on another branch, and then of each later version. */
    interface Reader {
        void snapshot(Snapshot snapshot) throws IOException;

        void version(Version version) throws IOException, InterruptedException;
    }

    /**
     * All entries of a version. It is the common version if the tracker can still derive that, and otherwise the chain's checkpoint.
     *
     * @param common the newest version that the table knows and that this one includes; 0 for none
     * @param entries in index order
     */
    record Snapshot(ChainPosition.Parent id, long common, Iterator<Map.Entry<String, PathEntry>> entries) {}

    /** A verified version that is a change. Its edits need not apply. */
    record Version(ChainPosition.Parent id, String author, SyncMark mark, boolean isRollback, List<Edit> edits) {}
}
