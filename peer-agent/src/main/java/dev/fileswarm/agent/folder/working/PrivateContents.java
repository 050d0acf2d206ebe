package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.staging.BaseFiles;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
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

    /**
     * Returns the concern about the first such folder, subscription or stream.
     *
     * @param isPrivate whether the push is to a private artifact, whose own files are no concern
     */
    static Optional<String> find(PrivateFolders sources, ScannedFolder push, boolean isPrivate) throws IOException {
        Predicate<ArtifactId> isOther = artifact -> !isPrivate || !artifact.equals(push.artifact());
        List<WorkingCopy> copies = sources.recorded().stream()
                .filter(copy -> isOther.test(copy.state().artifact()))
                .toList();
        Collection<PrivateFolders.Holder> served = sources.unrecorded().stream()
                .filter(copy -> isOther.test(copy.artifact()))
                .toList();
        List<PrivateStreams.Streamed> streams = sources.copies().privateStreams().list().stream()
                .filter(stream -> isOther.test(stream.artifact()))
                .toList();
        if (copies.isEmpty() && served.isEmpty() && streams.isEmpty()) return Optional.empty();
        PrivateContents contents = new PrivateContents();
        push.changes().forEach(contents::add);
        if (contents.newPaths.isEmpty()) return Optional.empty();
        return Stream.of(
                        copies.stream().map(contents::findIn),
                        served.stream().map(contents::findIn),
                        streams.stream()
                                .map(stream -> contents.findAmong(
                                        stream.artifact(),
                                        stream.contents().stream().map(ContentId::parse))))
                .flatMap(findings -> findings)
                .flatMap(Optional::stream)
                .findFirst()
                .map(finding -> (isPrivate ? "other members can read " : "every machine can read ") + push.artifact()
                        + ", and these files equal those of the private " + finding);
    }

    private void add(EntryPair change) {
        if (!(change.next() instanceof TreeEntry.File file)
                || file.sizeBytes() == 0
                || newPaths.size() == MAX_COMPARED_FILES) return;
        newPaths.putIfAbsent(file.content(), file.path());
        newBytes += file.sizeBytes();
    }

    private Optional<String> findIn(WorkingCopy copy) {
        FolderHistory history = copy.history();
        if (!history.lacksPaths()
                && 2 * newBytes < history.parts().getFirst().version().size()) return Optional.empty();
        try (BaseFiles base = copy.openBase()) {
            return findIn(copy.state().artifact(), base.index(), base.selection());
        } catch (IOException e) {
            return skip(copy.path(), e);
        }
    }

    private Optional<String> findIn(PrivateFolders.Holder copy) {
        try (TreeIndex index = copy.files().openIndex()) {
            return findIn(copy.artifact(), index, copy.selection());
        } catch (IOException e) {
            return skip(copy.path(), e);
        }
    }

    private Optional<String> findIn(ArtifactId artifact, TreeIndex index, PathFilter selection) {
        PathFilter files = selection.within(index);
        return 2 * newBytes < files.bytesOf(index)
                ? Optional.empty()
                : findAmong(artifact, files.filesOf(index).map(TreeEntry.File::content));
    }

    private static Optional<String> skip(Path path, IOException cause) {
        log.warn("cannot compare a push with the private {}: {}", path, cause.toString());
        return Optional.empty();
    }

    private Optional<String> findAmong(ArtifactId artifact, Stream<ContentId> contents) {
        PathList.Builder paths = new PathList.Builder();
        long foundBytes = 0;
        long allBytes = 0;
        for (Iterator<ContentId> rest = contents.iterator(); rest.hasNext(); ) {
            ContentId content = rest.next();
            allBytes += content.sizeBytes();
            String path = newPaths.get(content);
            if (path == null) continue;
            paths.add(path);
            foundBytes += content.sizeBytes();
        }
        return foundBytes > 0 && 2 * foundBytes >= allBytes
                ? Optional.of(artifact + ": " + paths.build().names(PathList.MAX_NOTED))
                : Optional.empty();
    }
}
