package dev.fileswarm.tracker.startup.cli;

import dev.fileswarm.tracker.backup.BackupFolder;
import dev.fileswarm.tracker.startup.backup.Backups;
import dev.fileswarm.tracker.startup.failure.StartFailure;
import dev.fileswarm.tracker.startup.options.BackupPlan;
import dev.fileswarm.tracker.startup.options.TrackerOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The options of {@code tracker} for backups. */
@NullMarked
public final class BackupOptions {
    private static final String DEFAULT_INTERVAL = "1h";
    private static final String DEFAULT_KEEP = "48";
    private static final String COUNT = "[1-9][0-9]{0,4}";

    @CommandLine.Option(
            names = "--backup",
            paramLabel = "FILE",
            description =
                    "Write the store and the data folder's keys to this file or folder, and exit. The tracker may be running.")
    private @Nullable String backup;

    @CommandLine.Option(
            names = "--restore",
            paramLabel = "FILE",
            description = "Fill an empty store of any kind from this backup, and exit.")
    private @Nullable Path restore;

    @CommandLine.Option(
            names = "--backup-dir",
            paramLabel = "DIR",
            description = "Write scheduled backups to this folder while the tracker runs.")
    private @Nullable Path folder;

    @CommandLine.Option(
            names = "--backup-every",
            paramLabel = "TIME",
            description = "Time between scheduled backups, such as 30m or 1d (default: " + DEFAULT_INTERVAL + ").")
    private @Nullable String interval;

    @CommandLine.Option(
            names = "--backup-keep",
            paramLabel = "N",
            description = "Number of scheduled backups to keep (default: " + DEFAULT_KEEP + ").")
    private @Nullable String keep;

    @CommandLine.Option(
            names = "--recover",
            paramLabel = "CHOICE",
            description =
                    "If the store is empty, start from a backup in --backup-dir: latest, or a file's name. afresh starts a new cluster. A choice applies once.")
    private @Nullable String recovery;

    /** Takes or restores a backup if an option asks for it, and returns the line to print. */
    public Optional<String> runOnce(TrackerOptions options) {
        if (backup != null && restore != null)
            throw StartFailure.wrong("--backup and --restore cannot be used together");
        if (backup != null)
            return Optional.of("backed up to " + new Backups(options).take(parseTarget(backup), Instant.now()));
        if (restore != null) return Optional.of(new Backups(options).restore(requireFile(restore)));
        return Optional.empty();
    }

    Optional<BackupPlan> plan(Map<String, String> environment) {
        String variable = environment.getOrDefault("FILESWARM_BACKUP_DIR", "");
        Path folder = this.folder != null || variable.isBlank() ? this.folder : Path.of(variable);
        if (folder == null) {
            if (interval == null && keep == null && recovery == null) return Optional.empty();
            throw StartFailure.wrong("--backup-every, --backup-keep and --recover need --backup-dir DIR");
        }
        BackupPlan plan = new BackupPlan(
                new BackupFolder(folder),
                parseInterval(Objects.requireNonNullElse(interval, DEFAULT_INTERVAL)),
                parseKeep(Objects.requireNonNullElse(keep, DEFAULT_KEEP)),
                Optional.ofNullable(recovery));
        // Creating the folder would hide a volume that is not mounted.
        if (!Files.isDirectory(folder) || !Files.isWritable(folder))
            throw StartFailure.wrong(
                    "--backup-dir " + folder + " is not a writable folder; create it for the tracker's account");
        return Optional.of(plan);
    }

    private static Path parseTarget(String text) {
        Path target = Path.of(text);
        if (text.endsWith("/") && !Files.isDirectory(target))
            throw StartFailure.wrong("--backup " + text + ": no such folder; create it, or name a file");
        if (Files.isDirectory(target)) return target;
        if (Files.exists(target) && !Files.isRegularFile(target))
            throw StartFailure.failed("--backup " + text + " is a pipe or a device; back up to a file, and copy that");
        try {
            // A backup gets its name by a rename, which would replace the link.
            return Files.isSymbolicLink(target) ? target.toRealPath() : target;
        } catch (IOException e) {
            throw StartFailure.failed("--backup " + text + " is a broken link; create its target, or name a file");
        }
    }

    private static Path requireFile(Path backup) {
        if (Files.isDirectory(backup))
            throw StartFailure.wrong("--restore " + backup + " is a folder; name one of the backups in it");
        return Options.readable("--restore", backup);
    }

    private static Duration parseInterval(String text) {
        if (text.matches(COUNT + "[mhd]")) return Duration.parse((text.endsWith("d") ? "P" : "PT") + text);
        throw StartFailure.wrong("invalid time \"" + text + "\" for --backup-every (examples: 30m, 6h, 1d)");
    }

    private static int parseKeep(String text) {
        if (text.matches(COUNT)) return Integer.parseInt(text);
        throw StartFailure.wrong("invalid number \"" + text + "\" for --backup-keep (use 1 to 99999)");
    }
}
