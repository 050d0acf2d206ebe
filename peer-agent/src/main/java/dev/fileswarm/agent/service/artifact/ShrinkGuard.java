package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.store.PlainFiles;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.service.artifact.PushRequest.Flag;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.review.Finding.Kind;
import dev.fileswarm.agent.service.review.Review;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Compares a new version with the version that its tag points to, because receivers delete what a new version lacks. An unmounted
 * disk or a failed build must not empty every subscriber's folder. Verifies no signatures. Thread-safe.
 */
@NullMarked
public final class ShrinkGuard {
    /** A smaller loss is an ordinary edit of a small folder. */
    private static final int MIN_LOST_FILES = 3;

    private static final int MIN_LOST_BYTES = 16 << 10;

    private final ArtifactClient tracker;
    private final PeerName self;

    public ShrinkGuard(ArtifactClient tracker, PeerName self) {
        this.tracker = tracker;
        this.self = self;
    }

    /** The owner of a target that names none. */
    public PeerName self() {
        return self;
    }

    /** The version that the target's tag points to, or null if the tag does not exist. */
    public @Nullable SignedVersion current(PushTarget target) throws TrackerException {

        return current(Objects.requireNonNullElse(target.owner(), self), target.name(), target.tag());
    }

    private @Nullable SignedVersion current(PeerName owner, ArtifactName name, Reference.Tag tag)
            throws TrackerException {
        try {
            return tracker.tag(owner, name, tag).version();
        } catch (TrackerProblemException e) {
            if (e.status() == 404) return null;
            throw e;
        }
    }

    /**
     * Finds a push that has no data, or that removes more than half of the current version's files or bytes.
     */
    public static void check(
            Review review,
            PushRequest request,
            ScanSummary scan,
            @Nullable SignedVersion current,
            ExpectedLoss expected) {
        boolean isEmpty = scan.totalFileBytes() == 0;
        if (isEmpty && request.has(Flag.ALLOW_EMPTY)) return;
        String emptiness = request.path() + emptiness(scan);
        Advice check = Advice.of("check the path, the exclusions and that the disk is mounted");
        if (current == null || current.files() == 0) {
            // A watch waits for files.
            if (current == null && scan.fileCount() + scan.linkCount() == 0 && request.watchKeep() == null)
                review.add(Kind.EMPTY, emptiness, check);
            return;
        }
        String former = ArtifactVersion.of(current).reference().toString();
        if (empties(current, scan.fileCount(), scan.totalFileBytes())) {
            review.add(
                    Kind.EMPTY,
                    emptiness + "; pushing it would delete the contents of " + former + " ("
                            + Count.of(current.files(), "file") + ") on every receiver",
                    check);
        } else {
            boolean losesBytes = current.size() - scan.totalFileBytes() - MIN_LOST_BYTES >= expected.bytes();
            if (!losesBytes && current.files() - scan.fileCount() - MIN_LOST_FILES < expected.files()) return;
            compare(scan, current.files(), losesBytes ? current.size() : 0, expected, former)
                    .ifPresent(text -> review.add(Kind.DELETION, text, check));
        }
    }

    /** Says so if a scan has less than half of a former version's files or bytes, apart from the expected loss. */
    public static Optional<String> compare(
            ScanSummary scan, long files, long bytes, ExpectedLoss expected, String former) {
        if (2L * scan.fileCount() < files - expected.files())
            return shrank("files", Long.toString(scan.fileCount()), Long.toString(files), former);
        if (2 * scan.totalFileBytes() < bytes - expected.bytes())
            return shrank("bytes", PlainFiles.size(scan.totalFileBytes()), PlainFiles.size(bytes), former);
        return Optional.empty();
    }

    /** Refuses to move a tag to an existing version that would remove all files or all bytes of the tag's version. */
    public void checkMove(SignedVersion next, Reference.Tag tag) throws AgentException, TrackerException {
        SignedVersion current = current(next.owner(), next.name(), tag);
        if (current == null || !empties(current, next.files(), next.size())) return;
        throw ErrorCode.EMPTY_PUSH.exception(
                ArtifactVersion.of(next).reference() + " has no data; moving " + tag
                        + " to it would delete the contents of "
                        + ArtifactVersion.of(current).reference() + " (" + Count.of(current.files(), "file")
                        + ") on every receiver",
                "name another version, or add --allow-empty");
    }

    private static boolean empties(SignedVersion current, long files, long bytes) {
        return (files == 0 && current.files() > 0) || (bytes == 0 && current.size() > 0);
    }

    private static String emptiness(ScanSummary scan) {
        if (scan.isSingleFile()) return " is empty";
        return (scan.fileCount() == 0 ? " has no files" : " has only empty files")
                + (scan.leftOut().isEmpty() ? "" : " apart from those left out");
    }

    private static Optional<String> shrank(String unit, String now, String before, String former) {
        return Optional.of("most " + unit + " are gone: " + former + " has " + before + ", and this version has " + now
                + "; receivers delete what a version lacks");
    }
}
