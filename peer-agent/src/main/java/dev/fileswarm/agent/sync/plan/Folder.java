package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.sync.table.Local;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.agent.sync.table.PathRow;
import dev.fileswarm.protocol.chain.PathEntry;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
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

    /** The paths whose events have come, and have yet to go to {@link Replica#look}. */
    Collection<String> pendingPaths();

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

    Marker readMarker() throws IOException;

    /** Returns a generation other than 0 that no marker has had. */
    long newGeneration();

    /** Gives the marker this generation and no other, durably, and returns its stamp. */
    long writeMarker(long generation) throws IOException;

    /** Whether the disk of a path keeps a file's number and ctime when it is mounted again. */
    boolean keepsFileNumbers(String path);

    /** Whether the file at a row's path was created after its base was recorded. */
    boolean isNewToDisk(PathRow row);

    /** Tells the user that the folder or the home has been restored. */
    void tellRestored();

    /** Tells the user that these files are fetched again, since their absence is in doubt. */
    void tellMissing(PathList paths);

    /** Returns the mount points in the folder, as far as the system lists them, and brings {@link #diskAt} up to date. */
    Collection<String> mountPoints();

    /** The mount points that version 0.10 has recorded outside the table. */
    Collection<String> formerMountPoints();

    /** Identifies the disk that is mounted at an existing path, in a way that outlasts mounting it again. Null if it is no mount point. */
    @Nullable
    String diskAt(String path, boolean isFolder);

    /**
     * What the folder's marker has.
     *
     * @param generations one, unless it is lost or a backup has been copied over it
     * @param stamp a value that differs if the marker has been changed or copied; 0 if the folder has no marker
     */
    record Marker(Set<Long> generations, long stamp) {}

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
