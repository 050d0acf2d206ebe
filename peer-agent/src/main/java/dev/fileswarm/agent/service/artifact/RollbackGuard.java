package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.review.Finding.Kind;
import dev.fileswarm.agent.service.review.Review;
import dev.fileswarm.protocol.content.TreeId;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Keeps a push or an import from undoing a rollback. */
@NullMarked
public final class RollbackGuard {
    private RollbackGuard() {}

    /** Adds a finding if a tag is to get the tree of one of its rolled-back versions. */
    public static void check(Review review, TreeId tree, List<ArtifactVersion> rolledBack) {
        for (ArtifactVersion version : rolledBack) {
            if (version.tree().equals(tree))
                review.add(
                        Kind.ROLLBACK,
                        "these are the files of " + version.reference() + ", which was rolled back",
                        Advice.of("fix the files first"));
        }
    }
}
