package dev.fileswarm.tracker.search;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.tracker.gateway.Gateway;
import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.ProblemException;
import dev.fileswarm.tracker.shared.Cursor;
import dev.fileswarm.tracker.shared.Page;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;

/** Lists one level of a shared folder. */
@Service
class FolderLevels {
    private static final Duration RETRY = Duration.ofSeconds(5);

    private final PathIndexes indexes;
    private final Gateway gateway;

    FolderLevels(PathIndexes indexes, Gateway gateway) {
        this.indexes = indexes;
        this.gateway = gateway;
    }

    @Schema(
            name = "FolderEntry",
            requiredProperties = {"name", "folder", "files", "size"})
    record Child(
            String name,
            boolean folder,

            @Schema(description = "The files in a folder, at any depth; 1 for a file.")
            int files,

            @Schema(description = "The bytes of those files.")
            long size,

            @Schema(description = SharedFolder.GATEWAY_URL) @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String url) {
        Child plus(Child other) {
            return new Child(name, true, files + other.files, size + other.size, url);
        }

        Child linkedTo(Gateway gateway, SharedFolder shared, String prefix) {
            return new Child(name, folder, files, size, shared.urlAt(gateway, prefix + name + (folder ? "/" : "")));
        }
    }

    /** Lists what is directly below a path, by name. The empty path is the top. */
    Page<Child> list(SharedFolder shared, String path, @Nullable String after, int limit) {
        String previous = Objects.requireNonNullElse(Cursor.FOLDER_ENTRIES.key(after), "");
        String prefix = path.isEmpty() || path.endsWith("/") ? path : path + "/";
        NavigableMap<String, Child> first = new TreeMap<>();
        indexOf(shared).filesBelow(prefix).forEach(file -> {
            String[] names = file.path().substring(prefix.length()).split("/", 2);
            if (names[0].compareTo(previous) <= 0) return;
            first.merge(names[0], new Child(names[0], names.length > 1, 1, file.sizeBytes(), null), Child::plus);
            if (first.size() > limit + 1) first.pollLastEntry();
        });
        if (first.isEmpty() && after == null && !path.isEmpty()) {
            throw new ProblemException(
                    ErrorCode.FOLDER_NOT_FOUND,
                    shared.artifact() + " has no files below this path. Check the path: case matters.");
        }
        List<Child> children = first.values().stream()
                .map(child -> child.linkedTo(gateway, shared, prefix))
                .toList();
        return Page.cut(children, limit, child -> Cursor.FOLDER_ENTRIES.behind(child.name()));
    }

    private PathIndex indexOf(SharedFolder shared) {
        PathIndex index = indexes.of(List.of(shared)).get(shared);
        if (index != null) return index;
        if (shared.source() == null || shared.source().listing() == null) {
            throw new ProblemException(
                    ErrorCode.LISTING_NOT_FOUND,
                    "The tracker has no listing of " + shared.artifact()
                            + ". Try 'fileswarm ls', which asks the holders.");
        }
        throw ProblemException.tooMany(shared.artifact() + " is not indexed yet. Try again later.", RETRY);
    }
}
