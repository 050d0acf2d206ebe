package dev.fileswarm.agent.sync.disk;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.tree.scan.LikelySecrets;
import dev.fileswarm.agent.content.tree.scan.PathSample;
import dev.fileswarm.agent.folder.working.Allowances;
import dev.fileswarm.agent.folder.working.NewPathChecks;
import dev.fileswarm.agent.folder.working.PrivateContents;
import dev.fileswarm.agent.folder.working.PrivateFolders;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileStatus;
import dev.fileswarm.agent.service.review.Finding;
import dev.fileswarm.agent.service.review.Review;
import dev.fileswarm.agent.sync.table.Obstacle;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Keeps back what the review of a push would find in a single path. Thread-safe. */
public final class PathReview {
    private final Path root;
    private final ArtifactId artifact;
    private final PrivateFolders others;
    private volatile List<String> allowed = List.of();

    @GuardedBy("this")
    private @Nullable NewPathChecks checks;

    public PathReview(Path root, ArtifactId artifact, PrivateFolders others) {
        this.root = root;
        this.artifact = artifact;
        this.others = others;
    }

    /** Sets the allowances of a command that is running. The paths that they let through are remembered. */
    public void allow(List<String> words) {
        allowed = List.copyOf(words);
    }

    /** Call this when the folder has changed. */
    synchronized void forget() {
        checks = null;
    }

    Optional<Obstacle> objectionTo(String path, boolean isNew, Path location, FileStatus status) throws IOException {
        return objectionTo(path, isNew, location, status, null);
    }

    /**
     * The obstacle's detail is the word of the finding's kind.
     *
     * @param isNew whether the tag lacks the path
     * @param bytes the whole file, if the caller has read it
     */
    Optional<Obstacle> objectionTo(
            String path, boolean isNew, Path location, FileStatus status, byte @Nullable [] bytes) throws IOException {
        LikelySecrets found = LikelySecrets.in(path, location, status, bytes);
        Optional<Finding.Kind> ofPath =
                isNew ? examine(path, status.kind() == FileStatus.Kind.FOLDER) : Optional.empty();
        if (found.credentials().count() + found.restricted().count() == 0 && ofPath.isEmpty()) return Optional.empty();
        return review(review -> {
            review.addSecrets("reader", found.credentials(), found.restricted(), "");
            ofPath.ifPresent(kind -> add(review, kind, path));
        });
    }

    /** Call this for each change of a synced file, also of its mode alone, and before {@link #objectionTo}. */
    void noteSharedFile(String path, Path location, FileStatus status, FileIdentity former) throws IOException {
        if (LikelySecrets.isRestricted(path, location, status))
            review(review -> review.noteSharedFile(path, LikelySecrets.isSavedByTool(location, former)));
    }

    private synchronized Optional<Finding.Kind> examine(String path, boolean isFolder) throws IOException {
        if (checks == null) checks = new NewPathChecks(others, root, artifact);
        return checks.examine(path, isFolder);
    }

    /** Finds the files of another private artifact among these. */
    Map<String, Obstacle> objectionsTo(Map<ContentId, String> files) throws IOException {
        Map<String, Obstacle> objections = new HashMap<>();
        for (String path : PrivateContents.find(others, files, artifact))
            review(review -> add(review, Finding.Kind.PRIVATE, path))
                    .ifPresent(obstacle -> objections.put(path, obstacle));
        return objections;
    }

    /** Whether the running command publishes a file although it looks unfinished. */
    boolean allowsUnfinished(String path) {
        Review review = new Review(root.toString(), allowed, Map.of());
        add(review, Finding.Kind.INCOMPLETE, path);
        return review.findings().isEmpty();
    }

    private static void add(Review review, Finding.Kind kind, String path) {
        review.add(kind, PathSample.NONE.with(path), names -> kind + names, Advice.NONE);
    }

    private synchronized Optional<Obstacle> review(Consumer<Review> check) throws IOException {
        Allowances allowances = others.copies().allowances();
        Review review = allowances.reviewPush(root, artifact, allowed);
        check.accept(review);
        allowances.rememberPush(root, artifact, review);
        return review.findings().stream()
                .findFirst()
                .map(finding -> Obstacle.OfDisk.KEPT_BACK.with(finding.kind().word()));
    }
}
