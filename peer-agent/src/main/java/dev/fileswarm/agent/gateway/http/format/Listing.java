package dev.fileswarm.agent.gateway.http.format;

import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a client sees of a folder.
 *
 * @param breadcrumbs the names from the highest folder that the client may open down to this one
 * @param version null above the versions
 * @param query what was searched for; empty if the rows are the folder's children
 * @param rows can be read once
 * @param isComplete false if a search may have more matches
 */
public record Listing(
        List<String> breadcrumbs,
        @Nullable ArtifactVersion version,
        String query,
        Stream<Row> rows,
        boolean isComplete) {
    /** As at the tracker. */
    public static final int MAX_QUERY_CHARS = 255;
}
