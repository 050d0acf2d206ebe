package dev.fileswarm.agent.sharing.tree.work;

import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds a private folder among the new files of a push by their contents, wherever it was moved or copied. At least half of its bytes
 * must be there, since unrelated folders share licences and tokenizers.
 */
final class PrivateContents {
    private static final Logger log = LoggerFactory.getLogger(PrivateContents.class);

    /** Bounds the memory. */
    private static final int MAX_COMPARED_FILES = 50_000;

    private final Map<ContentId, String> newPaths = new HashMap<>();
    private long newBytes;

    private PrivateContents() {}

    /** Returns the concern about the first such folder. */
    static Optional<String> find(List<WorkingCopy> privateCopies, ScannedFolder push) {
        if (privateCopies.isEmpty()) return Optional.empty();
        PrivateContents contents = new PrivateContents();
        push.changes().forEach(contents::add);
        return privateCopies.stream()
                .flatMap(copy -> contents.pathsFrom(copy).stream()
                        .map(paths -> "every machine can read " + push.artifact()
                                + ", and these files equal those of the private "
                                + copy.state().artifact() + ": " + paths.names(PathList.MAX_NOTED)))
                .findFirst();
    }

    private void add(EntryPair change) {
        if (!(change.next() instanceof TreeEntry.File file)
                || file.sizeBytes() == 0
                || newPaths.size() == MAX_COMPARED_FILES) return;
        newPaths.putIfAbsent(file.content(), file.path());
        newBytes += file.sizeBytes();
    }

    private Optional<PathList> pathsFrom(WorkingCopy copy) {
        FolderHistory history = copy.history();
        if (!history.lacksPaths()
                && 2 * newBytes < history.parts().getFirst().version().size()) return Optional.empty();
        PathList.Builder paths = new PathList.Builder();
        long foundBytes = 0;
        long allBytes = 0;
        try (Checkout checkout = copy.open()) {
            for (TreeEntry entry : checkout.base().entries()) {
                if (!(entry instanceof TreeEntry.File file)) continue;
                allBytes += file.sizeBytes();
                String path = newPaths.get(file.content());
                if (path == null) continue;
                paths.add(path);
                foundBytes += file.sizeBytes();
            }
        } catch (IOException e) {
            log.warn("cannot compare a push with the private {}: {}", copy.path(), e.toString());
        }
        return foundBytes > 0 && 2 * foundBytes >= allBytes ? Optional.of(paths.build()) : Optional.empty();
    }
}
