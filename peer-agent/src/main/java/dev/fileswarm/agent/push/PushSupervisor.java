package dev.fileswarm.agent.push;

import dev.fileswarm.agent.artifact.Lineage;
import dev.fileswarm.agent.content.tree.Deferral;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.TreeMetadata;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.folder.served.ServedCopy;
import dev.fileswarm.agent.folder.served.ServedCopyFolder;
import dev.fileswarm.agent.folder.served.StandIns;
import dev.fileswarm.agent.folder.working.Checkout;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.review.Review;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import java.io.IOException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Takes part in a push on behalf of a watch. An exception stops the push, and leaves the tag where it is. */
public interface PushSupervisor {

    PushSupervisor NONE = new PushSupervisor() {};

    /** Null if the folder is not watched. */
    default ServedCopy.@Nullable Watched kind() {
        return null;
    }

    /** Asks the tracker for the tag's version, which is unverified, and null if there is none. */
    interface CurrentVersion {
        @Nullable
        SignedVersion current() throws AgentException, IOException, InterruptedException;
    }

    /** Comes first, before the folder is read. */
    default void examineTag(CurrentVersion tag) throws AgentException, IOException, InterruptedException {}

    /** The scan of an earlier attempt, whose hashes are newer than those of any version. */
    default @Nullable TreeMetadata keptScan() {
        return null;
    }

    /** Is offered the finished scan of a push that has failed, and returns whether it takes over the folder. */
    default boolean keepScan(ServedCopyFolder scan) {
        return false;
    }

    /** The paths at which the screen of {@link #prepare} takes the entries of a version that the folder still lacks. */
    default Deferral deferral() {
        return Deferral.NONE;
    }

    default ScanOptions prepare(ScanOptions options, @Nullable Checkout checkout, StandIns standIns)
            throws AgentException {
        return options;
    }

    /** Adds its findings about the finished scan, and about the differences between the folder and its base. */
    default void review(ScanSummary scan, Supplier<Stream<EntryPair>> changes, Review review)
            throws AgentException, IOException, InterruptedException {}

    /** The versions that the folder includes although its base does not. */
    default Lineage carried() {
        return Lineage.NONE;
    }

    /** The number of a version that the push goes past on purpose; 0 for none. */
    default long skipped() {
        return 0;
    }

    /** The tag is about to leave this version. */
    default void replacing(ArtifactVersion current) throws AgentException, IOException {}
}
