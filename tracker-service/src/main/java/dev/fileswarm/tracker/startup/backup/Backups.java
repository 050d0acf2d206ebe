package dev.fileswarm.tracker.startup.backup;

import com.mongodb.MongoException;
import dev.fileswarm.protocol.TrackerFile;
import dev.fileswarm.tracker.audit.AuditLog;
import dev.fileswarm.tracker.backup.BackupFile;
import dev.fileswarm.tracker.backup.BackupFolder;
import dev.fileswarm.tracker.backup.BackupWriter;
import dev.fileswarm.tracker.backup.DatabaseDump;
import dev.fileswarm.tracker.backup.StoreIdentity;
import dev.fileswarm.tracker.backup.StoreRestore;
import dev.fileswarm.tracker.embedded.EmbeddedStore;
import dev.fileswarm.tracker.embedded.StoreFiles;
import dev.fileswarm.tracker.startup.data.DataFolder;
import dev.fileswarm.tracker.startup.data.LastStart;
import dev.fileswarm.tracker.startup.failure.StartFailure;
import dev.fileswarm.tracker.startup.failure.StartFailures;
import dev.fileswarm.tracker.startup.mongo.MongoUri;
import dev.fileswarm.tracker.startup.mongo.StoreAccess;
import dev.fileswarm.tracker.startup.options.TrackerOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Backs up and restores a tracker's store together with its data folder. */
public final class Backups {
    private static final Logger LOG = LoggerFactory.getLogger(Backups.class);
    private static final List<TrackerFile> SECRETS =
            List.of(TrackerFile.OPERATOR_TOKEN, TrackerFile.PRIVATE_KEY, TrackerFile.CERTIFICATE);

    private final DataFolder data;
    private final StoreFiles embedded;
    private final @Nullable MongoUri uri;

    public Backups(TrackerOptions options) {
        this.data = new DataFolder(options.data());
        this.embedded = new StoreFiles(data.store());
        this.uri = options.mongoUri();
    }

    /** Writes a backup to a file or into a folder, and returns the file. It only reads the store and the data folder. */
    public Path take(Path target, Instant now) {
        boolean isFolder = Files.isDirectory(target);
        if (Files.exists(data.path()) && !Files.isReadable(data.path()))
            throw StartFailure.failed(
                    "cannot read the data folder " + data.path() + "; run this under the tracker's account");
        try (BackupWriter backup = new BackupWriter(isFolder ? target : target.resolveSibling("."))) {
            copyStore(backup);
            String cluster = backup.cluster()
                    .orElseThrow(() -> StartFailure.failed((uri == null ? data.path() : "the database")
                            + " holds no cluster to back up; use the same --data and MongoDB URI as the tracker"));
            requireCluster(LastStart.in(data).cluster(), cluster, "use the same --data and MongoDB URI as the tracker");
            copyFiles(backup);
            Path file = isFolder ? new BackupFolder(target).fileFor(cluster, now) : target;
            backup.commit(file, now);
            return file;
        } catch (IOException | UncheckedIOException | MongoException e) {
            throw StartFailure.failed("cannot back up to " + target + ": " + reason(e), e);
        }
    }

    private void copyStore(BackupWriter backup) throws IOException {
        if (uri == null) {
            embedded.forEachDocument(MongoUri.DEFAULT_DATABASE, backup::addDocument);
            return;
        }
        try (StoreAccess store = StoreAccess.to(uri)) {
            DatabaseDump.write(store.client(), store.database(), backup);
        }
    }

    private void copyFiles(BackupWriter backup) {
        if (uri != null
                && data.readSecret(TrackerFile.OPERATOR_TOKEN) == null
                && LastStart.in(data).cluster().isEmpty())
            throw StartFailure.failed("no tracker has run in " + data.path()
                    + ", so the backup would lack its TLS key; name the tracker's folder with --data");
        for (TrackerFile name : Stream.concat(SECRETS.stream(), Stream.of(TrackerFile.LAST_START))
                .toList()) {
            String text = data.readSecret(name);
            if (text != null) backup.addFile(name.relativePath(), text);
        }
    }

    /** Restores a backup, and returns a line that says so. The file is verified before anything is created. */
    public String restore(Path file) {
        try (BackupFile backup = BackupFile.open(file)) {
            backup.requireKnownFormat();
            refuseRootInAnothersFolder();
            DataFolder.open(data.path());
            try (EmbeddedStore own = uri == null ? EmbeddedStore.openInProcess(data.store()) : null;
                    StoreAccess store =
                            uri == null ? StoreAccess.to(Objects.requireNonNull(own)) : StoreAccess.to(uri)) {
                return restore(backup, store);
            }
        } catch (IOException | MongoException e) {
            throw StartFailure.failed(
                    "cannot restore " + file + ": " + reason(e) + "; fix that, and repeat the restore");
        }
    }

    String restore(BackupFile backup, StoreAccess store) throws IOException {
        Optional<String> migrated = store.isEmbedded() ? Optional.empty() : embeddedCluster();
        Optional<String> known = LastStart.in(data).cluster().or(() -> migrated);
        requireCluster(
                known,
                backup.cluster(),
                "check the file; if it is the right one, move that whole folder away, or choose a new --data");
        if (!StoreRestore.canFill(store.database()))
            throw StartFailure.failed(store.label() + " is not empty, and a restore overwrites nothing; "
                    + (store.isEmbedded()
                            ? "move " + data.store() + " away, or choose a new --data"
                            : "name a new database in the URI"));

        if (migrated.isPresent()) embedded.requireStopped();

        StoreRestore restore = StoreRestore.begin(store.database(), backup);
        restoreFiles(backup, known.isPresent());
        // Otherwise a start or a backup without the URI would use outdated data.
        if (migrated.isPresent()) {
            Path former = embedded.setAside();
            LOG.info("The embedded store is no longer used. Its data is kept in {}.", former);
        }
        AuditLog.recordRestore(store.database(), backup.cluster(), backup.takenAt(), Instant.now());
        restore.commit();
        return "restored cluster %s, as of %s, into %s; repeat later bans and changes of readers"
                .formatted(backup.cluster(), backup.takenAt(), store.label());
    }

    /** A folder of the same cluster keeps its secrets, since they may have been replaced after the backup. */
    private void restoreFiles(BackupFile backup, boolean isSameCluster) {
        for (TrackerFile name : SECRETS) {
            String present = data.readSecret(name);
            String saved = backup.file(name.relativePath()).orElse(null);
            if (saved == null || saved.equals(present) || (present != null && isSameCluster)) continue;
            if (present != null) data.writeFormerSecret(name, present + "\n");
            data.writeSecret(name, saved + "\n");
        }
        if (LastStart.in(data).cluster().isPresent()) return;
        Optional<String> tlsKey = backup.file(TrackerFile.LAST_START.relativePath())
                .map(LastStart::parse)
                .flatMap(LastStart::tlsKey);
        new LastStart(Optional.of(backup.cluster()), tlsKey, Optional.empty()).writeTo(data);
    }

    /** The cluster in the data folder's embedded store, whichever store the tracker uses. */
    Optional<String> embeddedCluster() throws IOException {
        List<String> found = new ArrayList<>();
        embedded.forEachDocument(MongoUri.DEFAULT_DATABASE, (collection, document) -> {
            if (StoreIdentity.isIdentity(collection, document))
                StoreIdentity.of(document).cluster().ifPresent(found::add);
        });
        return found.stream().findFirst();
    }

    private void requireCluster(Optional<String> known, String cluster, String advice) {
        if (known.isPresent() && !known.get().equals(cluster))
            throw StartFailure.failed("the data folder %s belongs to cluster %s, not to %s; %s"
                    .formatted(data.path(), known.get(), cluster, advice));
    }

    private void refuseRootInAnothersFolder() throws IOException {
        if (!"root".equals(System.getProperty("user.name")) || !Files.exists(data.path())) return;
        String owner = Files.getOwner(data.path()).getName();
        if (!owner.equals("root"))
            throw StartFailure.failed(
                    "%s belongs to %s, who could not read files that root restores; run this with sudo -u %s"
                            .formatted(data.path(), owner, owner));
    }

    private static String reason(Throwable failure) {
        Throwable cause = failure instanceof UncheckedIOException ? failure.getCause() : failure;
        return cause instanceof IOException io ? StartFailures.reason(io) : StartFailures.firstLine(failure);
    }
}
