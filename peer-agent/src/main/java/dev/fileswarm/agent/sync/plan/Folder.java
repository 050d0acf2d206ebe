package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.protocol.chain.PathEntry;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The synced folder, in which its user works at the same time. No method follows a link, or destroys what it has not expected. */
@NullMarked
public interface Folder {
    /**
     * Says what is at a row's path, without reading a file. It returns the row's own disk if that is still true, and takes a tracked path
     * although the rules would leave it out.
     */
    Local examine(PathRow row);

    /**
     * Whether a line of an ignore file names a path, or a folder above it. The path need not exist.
     *
     * @throws IOException naming the cause, if an ignore file above the path cannot be used
     */
    boolean isListed(String path, boolean isFolder) throws IOException;

    /** Makes {@link #examine} and {@link #isListed} read the ignore files again. */
    void forgetRules();

    /** The names in a folder, which is empty for the root. */
    Collection<String> list(String path) throws IOException;

    /** Begins to hash a file, unless it has begun already. The result goes to {@link Replica#hashed}. */
    void read(PathRow row);

    /**
     * Gives each path its entry, in this order, and makes that durable. History gets what is replaced. A save that comes in between gets a
     * conflict name.
     *
     * @param placements the files among them are {@linkplain Sources.Supply#READY ready}
     * @return the outcome of each
     */
    List<Outcome> place(List<Placement> placements) throws IOException, InterruptedException;

    /** Removes paths like {@link #place}, but history does not get them, since another member has them. */
    List<Outcome> release(List<Placement> removals) throws IOException, InterruptedException;

    /** Renames durably, to a path that is free. */
    Outcome rename(PathRow from, String to) throws IOException;

    /** A value that changes if the folder is restored or recreated. It is 0 if the folder has no marker. */
    long readMarker() throws IOException;

    /** Gives the marker a value that it has never had, and returns that. */
    long renewMarker() throws IOException;

    /**
     * One path that is to change.
     *
     * @param row its disk is what the path is expected to have
     * @param next null to remove it
     */
    record Placement(PathRow row, @Nullable PathEntry next) {}

    /** How a change of the folder has ended. */
    sealed interface Outcome {
        /** The path has changed, and has this now. */
        record Done(Local disk) implements Outcome {}

        /** The path, or a folder above it, is no longer as the table has it. Nothing was changed. */
        record Stale() implements Outcome {}

        record Failed(Obstacle cause) implements Outcome {}
    }
}
