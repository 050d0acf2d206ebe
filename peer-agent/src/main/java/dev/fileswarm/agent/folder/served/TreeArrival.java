package dev.fileswarm.agent.folder.served;

import dev.fileswarm.agent.content.tree.FileBytes;
import dev.fileswarm.agent.content.tree.LocalBytes;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.folder.working.FolderEvent;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.protocol.content.ContentId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A tree that is at its target, with its validated index.
 *
 * @param cutList where the verified cut list is if it could be fetched; null if the version has none
 * @param checkpoint the contents of the checkpoint that could be fetched, if the version is a change
 * @param present selects the files that the target has as the tree has them
 * @param event what the target's working copy records; null for a subscription
 * @param caching empty unless the copy is to be cached like a push
 */
public record TreeArrival(
        TreeRequest request,
        Path target,
        TreeIndex index,
        Path indexFile,
        @Nullable Path cutList,
        List<MetadataSource> checkpoint,
        PathFilter present,
        @Nullable FolderEvent event,
        Supplier<Optional<Caching>> caching) {
    boolean isWhole() {
        return request.include().isEmpty()
                && request.exclude().isEmpty()
                && index.rootPath().isEmpty();
    }

    /**
     * What the caching of a download uses.
     *
     * @param edited the former bytes of the files that the user has edited
     * @param keepOriginal copies a file to the store of originals, and tells whether that has it
     */
    public record Caching(LocalBytes edited, BiPredicate<ContentId, FileBytes> keepOriginal) {}
}
