package dev.fileswarm.tracker.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A folder of backups that are named after their time and cluster. Files with other names are left alone. */
public record BackupFolder(Path path) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final Pattern NAME = Pattern.compile("(\\d{8}T\\d{6}Z)-([\\w-]+)\\.backup");
    private static final Duration ABANDONED_AFTER = Duration.ofDays(1);
    private static final Duration MAX_CLOCK_SKEW = Duration.ofHours(1);

    private record Named(Path file, Instant takenAt, String cluster) {}

    public Path fileFor(String cluster, Instant takenAt) {
        return path.resolve(TIME.format(takenAt) + "-" + cluster + ".backup");
    }

    /** The newest backup of each cluster. A backup dated in the future counts only if its cluster has no other. */
    public List<Path> latest(Instant now) throws IOException {
        Stream<Named> plausible =
                newestFirst().filter(backup -> backup.takenAt().isBefore(now.plus(MAX_CLOCK_SKEW)));
        Map<String, Path> byCluster = new LinkedHashMap<>();
        Stream.concat(plausible, newestFirst())
                .forEachOrdered(backup -> byCluster.putIfAbsent(backup.cluster(), backup.file()));
        return List.copyOf(byCluster.values());
    }

    public Optional<Instant> lastTaken(String cluster, Instant now) throws IOException {
        return takenUntil(cluster, now).map(Named::takenAt).findFirst();
    }

    /** Deletes this cluster's oldest backups, and the files that killed backups have left. */
    public void prune(String cluster, int keep, Instant now) throws IOException {
        for (Named old : takenUntil(cluster, now).skip(keep).toList()) Files.deleteIfExists(old.file());
        for (Path file : partialFiles().toList())
            if (Files.getLastModifiedTime(file).toInstant().isBefore(now.minus(ABANDONED_AFTER)))
                Files.deleteIfExists(file);
    }

    /** The next file to delete from a full volume: a partial one, or else this cluster's oldest backup, but never its newest intact one. */
    public Optional<Path> mostExpendable(String cluster, Instant now) throws IOException {
        List<Path> backups = takenUntil(cluster, now).map(Named::file).toList();
        Optional<Path> kept = backups.stream().filter(BackupFolder::isIntact).findFirst();
        Stream<Path> others =
                kept.stream().flatMap(intact -> backups.reversed().stream().filter(file -> !file.equals(intact)));
        return Stream.concat(partialFiles(), others).findFirst();
    }

    private static boolean isIntact(Path file) {
        try (BackupFile _ = BackupFile.open(file)) {
            return true;
        } catch (IOException | BackupException e) {
            return false;
        }
    }

    private Stream<Path> partialFiles() throws IOException {
        return files().stream().filter(file -> file.toString().endsWith(BackupWriter.PARTIAL_SUFFIX));
    }

    /** A backup that a wrong clock has dated in the future must neither delay nor displace later ones. */
    private Stream<Named> takenUntil(String cluster, Instant now) throws IOException {
        return newestFirst()
                .filter(backup ->
                        backup.cluster().equals(cluster) && !backup.takenAt().isAfter(now));
    }

    private Stream<Named> newestFirst() throws IOException {
        return files().stream()
                .flatMap(file -> parse(file).stream())
                .sorted(Comparator.comparing(Named::takenAt).reversed());
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(path)) {
            return files.toList();
        }
    }

    private static Optional<Named> parse(Path file) {
        Matcher name = NAME.matcher(String.valueOf(file.getFileName()));
        if (!name.matches()) return Optional.empty();
        try {
            return Optional.of(new Named(file, TIME.parse(name.group(1), Instant::from), name.group(2)));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }
}
