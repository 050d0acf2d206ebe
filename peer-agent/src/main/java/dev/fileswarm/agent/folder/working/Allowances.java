package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.store.RecordFolder;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.review.Finding;
import dev.fileswarm.agent.service.review.Review;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the paths that the user has allowed: in one record for each folder and artifact, since an answer is given with an audience in
 * mind, and in one for all offers. A lost record only makes the review ask again.
 */
@NullMarked
public final class Allowances {
    private static final Logger log = LoggerFactory.getLogger(Allowances.class);

    private static final String OFFERS = "offers";

    private record Stored(Map<Finding.Kind, Set<String>> paths) {}

    private final RecordFolder<Stored> records;

    public Allowances(Path storeFolder) {
        this.records = RecordFolder.strict(StoreFile.ALLOWED.in(storeFolder), Stored.class);
    }

    /** Starts the review of a push from a real path. */
    public Review reviewPush(Path source, ArtifactId artifact, List<String> allowed) throws IOException {
        Path root = Files.isDirectory(source) ? source : source.resolveSibling("");
        return new Review(root.toString(), allowed, read(nameOf(source, artifact)));
    }

    public void rememberPush(Path source, ArtifactId artifact, Review review) {
        write(nameOf(source, artifact), review);
    }

    /** Carries the answers of a renamed folder to its new path. */
    synchronized void move(Path from, Path to, ArtifactId artifact) {
        if (from.equals(to)) return;
        String before = PathNames.current().withSlashes(from.toString());
        String after = PathNames.current().withSlashes(to.toString());
        try {
            Map<Finding.Kind, Set<String>> moved = new EnumMap<>(Finding.Kind.class);
            read(nameOf(from, artifact))
                    .forEach((kind, paths) -> moved.put(
                            kind,
                            paths.stream()
                                    .map(path -> (path + "/").startsWith(before + "/")
                                            ? after + path.substring(before.length())
                                            : path)
                                    .collect(Collectors.toSet())));
            if (moved.isEmpty()) return;
            records.write(nameOf(to, artifact), new Stored(moved));
            records.delete(nameOf(from, artifact));
        } catch (IOException e) {
            log.warn("cannot move the allowed paths: {}", e.toString());
        }
    }

    Review reviewOffer(List<String> allowed) throws IOException {
        return new Review("", allowed, read(OFFERS));
    }

    void rememberOffer(Review review) {
        write(OFFERS, review);
    }

    private Map<Finding.Kind, Set<String>> read(String name) throws IOException {
        return records.find(name).map(Stored::paths).orElse(Map.of());
    }

    private synchronized void write(String name, Review review) {
        try {
            if (!review.answers().equals(read(name))) records.write(name, new Stored(review.answers()));
        } catch (IOException e) {
            log.warn("cannot remember the allowed paths: {}", e.toString());
        }
    }

    private static String nameOf(Path source, ArtifactId artifact) {
        String key = artifact.canonical() + ":" + source;
        return UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)).toString();
    }
}
