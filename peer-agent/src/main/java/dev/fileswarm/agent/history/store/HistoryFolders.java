package dev.fileswarm.agent.history.store;

import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Names and finds the artifacts' folders, and keeps those that are in use in memory. Not thread-safe. */
final class HistoryFolders {
    /** No disk takes two such names for one, and none finds them too long beside an owner's name. */
    private static final Pattern PLAIN_NAME = Pattern.compile("[a-z0-9._-]{0,221}[a-z0-9_-]");

    private static final long IDLE_MILLIS = Duration.ofMinutes(10).toMillis();

    private final Path root;
    private final InstantSource time;
    private final Map<Path, HistoryFolder> loaded = new HashMap<>();
    private long lastUseMillis;

    HistoryFolders(Path root, InstantSource time) {
        this.root = root;
        this.time = time;
    }

    static Path pathOf(Path root, ArtifactId artifact) {
        String name = artifact.name().value();
        return root.resolve(artifact.owner().lowerCase() + (isPlain(name) ? "+" + name : "=" + Digest.sha256(name)));
    }

    static boolean isPlain(String name) {
        return PLAIN_NAME.matcher(name).matches();
    }

    Path root() {
        return root;
    }

    /** The folder need not exist. */
    HistoryFolder of(ArtifactId artifact) {
        return at(pathOf(root, artifact));
    }

    List<HistoryFolder> all() throws IOException {
        return list(name -> name.contains("+") || name.contains("="));
    }

    List<HistoryFolder> list(Predicate<String> isWanted) throws IOException {
        if (!Files.isDirectory(root)) return List.of();
        try (Stream<Path> children = Files.list(root)) {
            return children.filter(child -> isWanted.test(child.getFileName().toString()))
                    .sorted()
                    .map(this::at)
                    .toList();
        }
    }

    static List<HistoryLog> recordsOf(List<HistoryFolder> folders) throws IOException {
        List<HistoryLog> logs = new ArrayList<>();
        for (HistoryFolder folder : folders) logs.add(folder.records());
        return logs;
    }

    /** Takes the name of an artifact's folder. */
    HistoryFolder named(String name) {
        return at(root.resolve(name));
    }

    private HistoryFolder at(Path path) {
        lastUseMillis = time.millis();
        return loaded.computeIfAbsent(path, HistoryFolder::new);
    }

    void unloadIfIdle() {
        if (Math.abs(time.millis() - lastUseMillis) > IDLE_MILLIS) unload();
    }

    void unload() {
        loaded.clear();
    }
}
