package dev.fileswarm.agent.service;

import dev.fileswarm.agent.tree.scan.LinkPolicy;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A folder or a file to publish as the next version of an artifact.
 *
 * @param path absolute
 * @param name {@code NAME[:TAG]}, as {@link PushTarget} parses it
 * @param exclude gitignore-style patterns of the paths to leave out
 * @param snapshot whether to serve a copy in the home instead of the path itself
 * @param rehash whether to read files even though they look unchanged
 */
@NullMarked
public record PushRequest(
        String path,
        String name,
        String message,
        List<String> exclude,
        LinkPolicy links,
        boolean snapshot,
        boolean rehash) {
    public PushRequest {
        if (path == null || name == null || message == null || links == null) {
            throw new IllegalArgumentException("a path, a name, a message and a link policy are needed");
        }
        exclude = exclude == null ? List.of() : List.copyOf(exclude);
    }
}
