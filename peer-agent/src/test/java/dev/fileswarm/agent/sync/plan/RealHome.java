package dev.fileswarm.agent.sync.plan;

import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.tree.displaced.Journal;
import dev.fileswarm.agent.content.tree.displaced.Journals;
import dev.fileswarm.agent.content.tree.scan.LeftOutReason;
import dev.fileswarm.agent.folder.served.SharedTrees;
import dev.fileswarm.agent.folder.working.PrivateFolders;
import dev.fileswarm.agent.history.HistoryRecorder;
import dev.fileswarm.agent.history.Recoveries;
import dev.fileswarm.agent.history.store.HistorySize;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.history.store.KeptFile;
import dev.fileswarm.agent.history.store.OriginalStore;
import dev.fileswarm.agent.swarm.library.FileHashes;
import dev.fileswarm.agent.sync.disk.DiskFolder;
import dev.fileswarm.agent.sync.disk.PathReview;
import dev.fileswarm.agent.sync.store.StoredTable;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The home of a {@link RealMachine}: its table and its history. */
final class RealHome {
    static final ArtifactId ARTIFACT = ArtifactId.parse("anna/docs");

    private static final String TABLE = "table.mv";

    StoredTable file;

    HistoryRecorder recorder;

    private final Path path;
    private final PeerName machine;
    private final InstantSource time;

    RealHome(Path path, String machine, InstantSource time) {
        this.path = path;
        this.machine = new PeerName(machine);
        this.time = time;
    }

    /** Reads all from the disk, as a new process does. The parts that would reach other machines are missing. */
    void open() {
        RealDisk.unchecked(() -> {
            file = StoredTable.open(Files.createDirectories(path).resolve(TABLE));

            recorder = new HistoryRecorder(
                    new HistoryStore(path, HistorySize.DEFAULT, DiskRoom.withoutReserve(), time, List::of),
                    new SharedTrees(path, null, null, null, null),
                    null,
                    new Journals(path),
                    new Recoveries(),
                    machine);
            recorder.store().tidy();
        });
    }

    OriginalStore originals() {
        return recorder.store().originals();
    }

    OriginalStore.Key keyOf(ContentId content) {
        return new OriginalStore.Key(originals().folderOf(ARTIFACT, Scope.PUBLIC), content);
    }

    PathReview reviewOf(Path root) {
        return new PathReview(
                root,
                ARTIFACT,
                new PrivateFolders(
                        machine,
                        recorder.trees().workingCopies(),
                        List::of,
                        _ -> false,
                        _ -> true,
                        _ -> Optional.empty()));
    }

    FileHashes hashes() {
        return new FileHashes(path.resolve("hashes"));
    }

    Stream<KeptFile> keptFiles() {
        try {
            return recorder.store().records(ARTIFACT).files().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Path backUpTo(Path backup) {
        RealDisk.unchecked(() -> Files.copy(path.resolve(TABLE), backup.resolve(TABLE)));
        return backup;
    }

    /** The journals stay, since a file that is displaced would be lost with them. */
    void restoreFrom(Path backup) {
        RealDisk.unchecked(() -> {
            for (String name : path.toFile().list()) {
                if (!path.resolve(name).equals(StoreFile.DISPLACED.in(path)))
                    Folders.deleteRecursively(path.resolve(name));
            }
            for (String name : backup.toFile().list()) Files.copy(backup.resolve(name), path.resolve(name));
        });
    }

    /** Stands for the session of a machine. */
    record Owner(SimulatedMachine user) implements DiskFolder.Owner {
        @Override
        public Journal.Terms terms() {
            return new Journal.Terms(ARTIFACT, 0, /* isPrivate= */ true, /* force= */ false, user.name, user.isWriter);
        }

        @Override
        public Collection<String> mounts() {
            return List.of();
        }

        @Override
        public void leftOut(String path, LeftOutReason reason) {}

        @Override
        public void placed(List<Folder.Placement> placements) {}
    }
}
