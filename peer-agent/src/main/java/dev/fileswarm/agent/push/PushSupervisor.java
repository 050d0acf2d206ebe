package dev.fileswarm.agent.push;

import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.folder.served.ServedCopy;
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

    default ScanOptions prepare(ScanOptions options, @Nullable Checkout checkout, StandIns standIns)
            throws AgentException {
        return options;
    }

    /** Adds its findings about the finished scan, and about the differences between the folder and its base. */
    default void review(ScanSummary scan, Supplier<Stream<EntryPair>> changes, Review review)
            throws AgentException, IOException, InterruptedException {}

    /** The tag is about to leave this version. */
    default void replacing(ArtifactVersion current) throws AgentException, IOException {}
}
