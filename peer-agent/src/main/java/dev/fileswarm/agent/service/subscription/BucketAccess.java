package dev.fileswarm.agent.service.subscription;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How an agent reaches a prefix that it can read.
 *
 * @param description names the endpoint, the region and the credentials' source
 * @param writeProblem why it cannot write there; null if it can
 * @param deleteProblem why it cannot delete there; null if it can, or if it has not tried
 * @param unserved the artifacts there that a subscription covers, but for which the tracker gives this machine no tag
 */
@NullMarked
public record BucketAccess(
        String description,
        @Nullable String writeProblem,
        @Nullable String deleteProblem,
        List<String> unserved) {

    public BucketAccess {
        unserved = List.copyOf(unserved);
    }

    public BucketAccess withUnserved(List<String> artifacts) {
        return new BucketAccess(description, writeProblem, deleteProblem, artifacts);
    }
}
