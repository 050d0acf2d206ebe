package dev.fileswarm.tracker.startup.backup;

import dev.fileswarm.protocol.TrackerFile;
import dev.fileswarm.tracker.backup.BackupFile;
import dev.fileswarm.tracker.backup.BackupFolder;
import dev.fileswarm.tracker.backup.StoreIdentity;
import dev.fileswarm.tracker.startup.data.DataFolder;
import dev.fileswarm.tracker.startup.data.LastStart;
import dev.fileswarm.tracker.startup.failure.StartFailure;
import dev.fileswarm.tracker.startup.failure.StartFailures;
import dev.fileswarm.tracker.startup.mongo.StoreAccess;
import dev.fileswarm.tracker.startup.options.BackupPlan;
import dev.fileswarm.tracker.startup.options.TrackerOptions;
import dev.fileswarm.tracker.store.StoreFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a tracker from starting a new cluster where one has been lost, or on a store of a later release. It also carries out the operator's {@code --recover}. */
public final class StoreGuard {
    private static final Logger LOG = LoggerFactory.getLogger(StoreGuard.class);

    private final DataFolder data;
    private final StoreAccess store;
    private final Backups backups;
    private final Optional<BackupPlan> plan;

    public StoreGuard(TrackerOptions options, DataFolder data, StoreAccess store) {
        this.data = data;
        this.store = store;
        this.backups = new Backups(options);
        this.plan = options.backups();
    }

    /** Throws a {@link StartFailure} unless the tracker may start on the store. */
    public void check() {
        try {
            StoreIdentity identity = StoreIdentity.read(store.database());
            StoreFormat.requireKnown(identity.format(), store.label());
            Optional<String> choice = plan.isPresent() ? unusedChoice(plan.get()) : Optional.empty();

            if (identity.cluster().isPresent()) {
                if (choice.isPresent()) LOG.warn("--recover has no effect, because {} is not empty.", store.label());
            } else if (choice.isPresent() && !choice.get().equals(BackupPlan.AFRESH)) {
                restore(plan.orElseThrow().folder(), choice.get());
            } else if (identity.isHalfRestored()) {
                throw StartFailure.failed(
                        "a restore into " + store.label() + " has not finished; wait for it, or repeat it");
            } else if (choice.isEmpty()) {
                if (plan.isPresent()) refuseBesideBackup(plan.get());
                refuseInUsedFolder();
            }
        } catch (IOException e) {
            throw StartFailure.failed("cannot read the tracker's backups or former store: " + e);
        }
    }

    /** Call this once the store has a cluster. On a full volume, {@link BackupSchedule} makes room and writes the note. */
    public static void markChoiceUsed(BackupPlan plan) {
        try {
            writeUsedChoice(plan);
        } catch (StartFailure e) {
            if (!StartFailures.isOutOfSpace(e)) throw e;
        }
    }

    static void writeUsedChoice(BackupPlan plan) {
        plan.recovery()
                .filter(choice -> !isUsed(plan, choice))
                .ifPresent(choice -> notes(plan).writeSecret(TrackerFile.USED_RECOVERY, choice));
    }

    private static Optional<String> unusedChoice(BackupPlan plan) throws IOException {
        if (plan.recovery().isEmpty()) Files.deleteIfExists(notes(plan).file(TrackerFile.USED_RECOVERY));
        return plan.recovery().filter(choice -> !isUsed(plan, choice));
    }

    private static boolean isUsed(BackupPlan plan, String choice) {
        return choice.equals(notes(plan).readSecret(TrackerFile.USED_RECOVERY));
    }

    private static DataFolder notes(BackupPlan plan) {
        return new DataFolder(plan.folder().path());
    }

    private void restore(BackupFolder folder, String choice) throws IOException {
        List<Path> named = choice.equals(BackupPlan.LATEST)
                ? folder.latest(Instant.now())
                : List.of(folder.path().resolve(choice));
        if (named.size() > 1)
            throw StartFailure.failed(
                    folder.path() + " has backups of several clusters; set --recover to " + namesOf(named));
        Path file = named.stream()
                .findFirst()
                .filter(Files::isRegularFile)
                .orElseThrow(() -> StartFailure.failed(
                        "--recover %s matches no backup in %s; check that folder, and use latest, afresh or a file's name"
                                .formatted(choice, folder.path())));
        try (BackupFile backup = BackupFile.open(file)) {
            backup.requireKnownFormat();
            String result = backups.restore(backup, store);
            LOG.warn("The tracker has {}.", result);
        }
    }

    private void refuseBesideBackup(BackupPlan scheduled) throws IOException {
        List<Path> latest = scheduled.folder().latest(Instant.now());
        if (latest.isEmpty()) return;
        String used = scheduled
                .recovery()
                .map(choice ->
                        ". \"" + choice + "\" was chosen before this loss; to choose it again, first start without it")
                .orElse("");
        throw StartFailure.failed(
                ("%s is empty, but %s has backups; set --recover (in the Helm chart, tracker.backup.recover)"
                                + " to %s to restore the newest, or to afresh for a new cluster%s")
                        .formatted(store.label(), scheduled.folder().path(), namesOf(latest), used));
    }

    private static String namesOf(List<Path> files) {
        return files.stream().map(file -> String.valueOf(file.getFileName())).collect(Collectors.joining(" or "));
    }

    private void refuseInUsedFolder() throws IOException {
        if (!store.isEmbedded() && backups.embeddedCluster().isPresent())
            throw StartFailure.failed(
                    ("%s is empty, and this tracker's cluster is in the embedded store in %s; to move it, run this command"
                                    + " with --backup FILE and without the MongoDB URI, then with --restore FILE and the URI."
                                    + " For a new cluster, choose a new --data")
                            .formatted(store.label(), data.path()));
        Optional<String> known = LastStart.in(data).cluster();
        if (known.isPresent())
            throw StartFailure.failed(
                    ("%s is empty, but the data folder has served cluster %s; give the MongoDB URI of that cluster if it has one,"
                                    + " or restore a backup with --restore FILE. For a new cluster, which every machine must join again, delete %s")
                            .formatted(store.label(), known.get(), data.file(TrackerFile.LAST_START)));
    }
}
