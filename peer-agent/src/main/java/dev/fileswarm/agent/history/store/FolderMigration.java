package dev.fileswarm.agent.history.store;

import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.history.store.HistoryLog.Line;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves the history that release 0.8.0 has stored under lower-case names, where {@code Paper} and {@code paper} share a folder.
 *
 * <p>A folder with misplaced records is first renamed to {@code migrating-ID}. Its records are then added to their artifacts' folders,
 * unless those have them, and it is deleted last. A later run therefore completes an interrupted one.
 */
public final class FolderMigration {
    private static final Logger log = LoggerFactory.getLogger(FolderMigration.class);

    private static final String WAITING_PREFIX = "migrating-";

    /** Finds at least the names of all artifacts in a log, so that most logs need no parsing. */
    private static final Pattern NAME = Pattern.compile("\"(?:artifact\":\"[^/]*/|name\":\")([^\"]*)");

    private final HistoryFolders folders;

    private FolderMigration(HistoryFolders folders) {
        this.folders = folders;
    }

    public static void run(Path storeFolder) throws IOException {
        HistoryFolders folders = new HistoryFolders(StoreFile.HISTORY.in(storeFolder), InstantSource.system());
        for (HistoryFolder folder : folders.all()) {
            if (isMisplaced(folder))
                DurableFiles.rename(folder.path(), folders.root().resolve(WAITING_PREFIX + UUID.randomUUID()));
        }
        for (HistoryFolder source : folders.list(name -> name.startsWith(WAITING_PREFIX)))
            new FolderMigration(folders).migrate(source);
    }

    private static boolean isMisplaced(HistoryFolder folder) throws IOException {
        if (!folder.path().getFileName().toString().contains("+")) return false;
        return !NAME.matcher(textOf(folder)).results().allMatch(name -> HistoryFolders.isPlain(name.group(1)))
                && !artifactsIn(folder).stream()
                        .allMatch(artifact ->
                                HistoryFolders.isPlain(artifact.name().value()));
    }

    private static Set<ArtifactId> artifactsIn(HistoryFolder folder) throws IOException {
        return HistoryLog.parse(textOf(folder).lines(), folder.logFile())
                .map(Line::subject)
                .collect(Collectors.toSet());
    }

    private void migrate(HistoryFolder source) throws IOException {
        Set<ArtifactId> artifacts = artifactsIn(source);
        if (artifacts.size() == 1) {
            Path target = folders.of(artifacts.iterator().next()).path();
            if (!Files.exists(target)) {
                folders.unload();
                DurableFiles.rename(source.path(), target);
                return;
            }
        }
        try (Timeline timeline = new Timeline(source, List.of())) {
            for (Map.Entry<ArtifactId, HistoryLog> part :
                    separate(source, timeline, artifacts).entrySet())
                copy(source, timeline, part.getValue(), part.getKey());
        }
        DurableFiles.delete(source.logFile());
        source.delete();
    }

    /**
     * When 0.8.0 thins a log, it gives all lines the same label. A file in such a line goes to the artifacts whose versions have it, or
     * else to all. The lines that were appended since then follow an empty line, and have true labels.
     */
    private static Map<ArtifactId, HistoryLog> separate(
            HistoryFolder source, Timeline timeline, Set<ArtifactId> artifacts) throws IOException {
        Map<ArtifactId, Set<String>> contents = new HashMap<>();
        for (ArtifactId artifact : artifacts)
            contents.put(
                    artifact,
                    timeline.keptContentsOf(version -> version.artifact().equals(artifact), ""));
        String[] sections = ("\n" + textOf(source) + "\n\n").split("\n\n", 2);
        List<Line> relabelled =
                HistoryLog.parse(sections[0].lines(), source.logFile()).toList();
        List<Line> appended =
                HistoryLog.parse(sections[1].lines(), source.logFile()).toList();
        Map<ArtifactId, HistoryLog> parts = new HashMap<>();
        contents.forEach((artifact, own) -> {
            List<Line> lines = new ArrayList<>();
            for (Line line : relabelled) {
                KeptFile file = line.file();
                if (file == null
                        ? line.subject().equals(artifact)
                        : own.contains(file.content())
                                || contents.values().stream().noneMatch(known -> known.contains(file.content())))
                    lines.add(line);
            }
            appended.stream().filter(line -> line.subject().equals(artifact)).forEach(lines::add);
            parts.put(artifact, HistoryLog.of(lines.stream()));
        });
        return parts;
    }

    /** Each version is rebuilt and recorded anew, since its step may lead to a version of another artifact. */
    private void copy(HistoryFolder source, Timeline timeline, HistoryLog part, ArtifactId artifact)
            throws IOException {
        HistoryFolder target = folders.of(artifact);
        Path index = source.path().resolve("rebuilt");
        for (VersionStep step : part.steps()) {
            TreeId tree = step.version().tree();
            if (!step.isListed() || target.records().has(step.version().number(), tree, step.holding())) continue;
            Files.deleteIfExists(index); // the target has a hard link to the former one
            if (timeline.writeIndex(tree, "", index)) {
                SteadyFile.sync(index);
                target.record(step.version(), step.holding(), index, step.clockMillis());
            } else {
                log.warn("history's record of {} is damaged", step.version().reference());
            }
        }
        List<KeptFile> files = new ArrayList<>(part.files());
        files.removeAll(new HashSet<>(target.records().files()));
        for (KeptFile file : files) {
            if (Files.exists(source.fileOf(file.content()))) target.link(source.fileOf(file.content()), file.content());
        }
        if (!files.isEmpty() || !part.modes().isEmpty())
            target.append(new HistoryLog(artifact, List.of(), files, part.modes()));
    }

    /** Tolerates a missing log, and bytes that are not UTF-8. */
    private static String textOf(HistoryFolder folder) throws IOException {
        Path file = folder.logFile();
        return Files.exists(file) ? new String(Files.readAllBytes(file), StandardCharsets.UTF_8) : "";
    }
}
