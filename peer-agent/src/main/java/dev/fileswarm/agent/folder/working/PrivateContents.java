package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.hash.ContentHasher;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.PathSample;
import dev.fileswarm.agent.content.tree.staging.BaseFiles;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.review.Finding.Kind;
import dev.fileswarm.agent.service.review.Review;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds private files by their contents, wherever they were moved or copied. Unrelated folders share licences and tokenizers, so those do not
 * count. Of another owner's artifact, one file is enough. An owner builds several artifacts from the same files, so there they must be half
 * of the bytes on either side.
 */
public final class PrivateContents {
    private static final Logger log = LoggerFactory.getLogger(PrivateContents.class);

    /** Bounds the memory. */
    private static final int MAX_COMPARED_FILES = 50_000;

    /** Smaller files are equal by chance: the first limit applies to all, the second to a file that is the only evidence. */
    private static final int MIN_BYTES = 8;

    private static final int MIN_TELLING_BYTES = 16;

    private static final Pattern COMMON_NAME = Pattern.compile(
            "(?i)(licen[cs]e|copying|notice|tokenizer|vocab|merges|special_tokens_map|generation_config|\\.git|\\.fileswarm).*|__init__\\.py");

    private final Review review;
    private final PeerName self;
    private final String exposure;

    /** The shared file that has a content, or null. */
    private final Function<ContentId, @Nullable String> pathOf;

    private final long sharedBytes;

    /** Whether only half of a private artifact counts, which spares a sync reading the larger indexes at each save. */
    private final boolean needsHalf;

    private final List<String> foundPaths = new ArrayList<>();

    private PrivateContents(
            Review review,
            PeerName self,
            String exposure,
            Function<ContentId, @Nullable String> pathOf,
            long sharedBytes,
            boolean needsHalf) {
        this.review = review;
        this.self = self;
        this.exposure = exposure;
        this.pathOf = pathOf;
        this.sharedBytes = sharedBytes;
        this.needsHalf = needsHalf;
    }

    /**
     * Searches the new files of a push.
     *
     * @param isPrivate whether the push is to a private artifact, whose own files are no concern
     */
    static void find(Review review, PrivateFolders sources, ScannedFolder push, boolean isPrivate) throws IOException {
        Predicate<ArtifactId> isOther = artifact -> !isPrivate || !artifact.equals(push.artifact());
        if (isEmpty(sources, isOther)) return;
        Map<ContentId, String> paths = new HashMap<>();
        push.changes()
                .flatMap(pair -> pair.next() instanceof TreeEntry.File file ? Stream.of(file) : Stream.empty())
                .limit(MAX_COMPARED_FILES)
                .forEach(file -> paths.putIfAbsent(file.content(), file.path()));
        long bytes = paths.keySet().stream().mapToLong(ContentId::sizeBytes).sum();
        String exposure = (isPrivate ? "other members can read " : "every machine can read ") + push.artifact();
        if (bytes > 0)
            new PrivateContents(review, sources.self(), exposure, paths::get, bytes, isPrivate)
                    .search(sources, isOther);
    }

    /** Returns those of the new files of a private artifact that another one has too. */
    public static List<String> find(PrivateFolders sources, Map<ContentId, String> files, ArtifactId artifact)
            throws IOException {
        Predicate<ArtifactId> isOther = other -> !other.equals(artifact);
        long bytes = files.keySet().stream().mapToLong(ContentId::sizeBytes).sum();
        if (bytes == 0 || isEmpty(sources, isOther)) return List.of();
        PrivateContents search = new PrivateContents(
                new Review(List.of()), sources.self(), "", files::get, bytes, /* needsHalf= */ true);
        search.search(sources, isOther);
        return search.foundPaths;
    }

    /** Searches the files of an offer. Hashes only those that have the size of a private file. */
    static void find(Review review, PrivateFolders sources, List<Path> offered) throws IOException {
        if (offered.isEmpty() || isEmpty(sources, _ -> true)) return;
        Map<Long, List<Path>> unhashed = offered.stream()
                .filter(Files::isRegularFile)
                .collect(Collectors.groupingBy(file -> file.toFile().length()));
        long bytes = unhashed.entrySet().stream()
                .mapToLong(size -> size.getKey() * size.getValue().size())
                .sum();
        Map<ContentId, String> paths = new HashMap<>();
        Function<ContentId, @Nullable String> pathOf = content -> {
            for (Path file : Objects.requireNonNullElse(unhashed.remove(content.sizeBytes()), List.<Path>of()))
                hash(file).ifPresent(id -> paths.put(id, file.toString()));
            return paths.get(content);
        };
        new PrivateContents(
                        review,
                        sources.self(),
                        "every machine can read an offer",
                        pathOf,
                        bytes,
                        /* needsHalf= */ false)
                .search(sources, _ -> true);
    }

    private static Optional<ContentId> hash(Path file) {
        try {
            return Optional.of(ContentHasher.hash(file, ChunkLayout::standard, HashProgress.NONE)
                    .content());
        } catch (IOException e) {
            return Optional.empty(); // the offer reports it
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static boolean isEmpty(PrivateFolders sources, Predicate<ArtifactId> isOther) throws IOException {
        return sources.recorded().stream().map(copy -> copy.state().artifact()).noneMatch(isOther)
                && sources.served().get().stream()
                        .map(PrivateFolders.Holder::artifact)
                        .noneMatch(isOther)
                && sources.copies().privateStreams().list().isEmpty();
    }

    private void search(PrivateFolders sources, Predicate<ArtifactId> isOther) throws IOException {
        Set<ArtifactId> found = new HashSet<>();
        Predicate<ArtifactId> isOpen = isOther.and(artifact -> !found.contains(artifact));
        for (WorkingCopy copy : sources.recorded()) {
            if (isOpen.test(copy.state().artifact()) && findIn(copy))
                found.add(copy.state().artifact());
        }
        for (PrivateFolders.Holder copy : sources.unrecorded()) {
            if (isOpen.test(copy.artifact()) && findIn(copy)) found.add(copy.artifact());
        }
        for (PrivateStreams.Streamed stream : sources.copies().privateStreams().list()) {
            if (isOpen.test(stream.artifact())
                    && findAmong(stream.artifact(), stream.contents().stream().map(ContentId::parse)))
                found.add(stream.artifact());
        }
    }

    private boolean findIn(WorkingCopy copy) {
        FolderHistory history = copy.history();
        if (needsHalf
                && !history.lacksPaths()
                && 2 * sharedBytes < history.parts().getFirst().version().size()) return false;
        copy.refresh();
        try (BaseFiles base = copy.openBase()) {
            return findIn(copy.state().artifact(), base.index(), base.selection());
        } catch (IOException e) {
            return skip(copy.path(), e);
        }
    }

    private boolean findIn(PrivateFolders.Holder copy) {
        try (TreeIndex index = copy.files().openIndex()) {
            return findIn(copy.artifact(), index, copy.selection());
        } catch (IOException e) {
            return skip(copy.path(), e);
        }
    }

    private boolean findIn(ArtifactId artifact, TreeIndex index, PathFilter selection) {
        PathFilter files = selection.within(index);
        return !(needsHalf && 2 * sharedBytes < files.bytesOf(index))
                && findAmong(artifact, files.filesOf(index).map(TreeEntry.File::content));
    }

    private static boolean skip(Path path, IOException cause) {
        log.warn("cannot compare files with the private {}: {}", path, cause.toString());
        return false;
    }

    private boolean findAmong(ArtifactId artifact, Stream<ContentId> contents) {
        PathSample paths = PathSample.NONE;
        List<String> all = new ArrayList<>();
        long foundBytes = 0;
        long allBytes = 0;
        boolean isTelling = false;
        for (Iterator<ContentId> rest = contents.iterator(); rest.hasNext(); ) {
            ContentId content = rest.next();
            allBytes += content.sizeBytes();
            String path = content.sizeBytes() < MIN_BYTES ? null : pathOf.apply(content);
            if (path == null
                    || COMMON_NAME
                            .matcher(TreePaths.name(PathNames.current().withSlashes(path)))
                            .matches()) continue;
            paths = paths.with(path);
            all.add(path);
            foundBytes += content.sizeBytes();
            isTelling |= content.sizeBytes() >= MIN_TELLING_BYTES;
        }

        boolean isEvident = 2 * foundBytes >= allBytes
                || (!needsHalf
                        && isTelling
                        && (2 * foundBytes >= sharedBytes || !artifact.owner().equals(self)));
        if (foundBytes == 0 || !isEvident) return false;
        foundPaths.addAll(all);
        review.add(
                Kind.PRIVATE,
                paths,
                names -> exposure + ", and these files equal those of the private " + artifact + ": " + names,
                Advice.of(
                        needsHalf ? "move them out of the folder" : "leave them out, or name readers with --readers"));
        return true;
    }
}
