package dev.fileswarm.agent.content.tree.displaced;

import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.base.time.KeyedLock;
import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The journals of a home. There are none, unless an update is replacing files or was cut short at that. Thread-safe. */
public final class Journals {
    private final Path folder;
    private final KeyedLock<Path> locks = new KeyedLock<>();

    /** Judges the slots of an abandoned journal, and finishes it. */
    public interface Recovery {
        void run(Journal journal) throws IOException, InterruptedException;
    }

    public Journals(Path storeFolder) {
        this.folder = StoreFile.DISPLACED.in(storeFolder);
    }

    /** Begins the journal of an update of an existing target, given by its real path. */
    public Journal begin(Path target, boolean isSingleFile, Journal.Terms terms)
            throws IOException, InterruptedException {
        Journal.Header header = new Journal.Header(
                Journal.FORMAT,
                target.toString(),
                isSingleFile,
                FileIdentity.of(rootOf(target, isSingleFile)).inode(),
                terms);
        Path file = folder.resolve(
                HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt()));
        return new Journal(file, header, target, locks.acquire(file));
    }

    private static Path rootOf(Path target, boolean isSingleFile) {
        return isSingleFile ? Objects.requireNonNull(target.getParent()) : target;
    }

    /** Recovers the updates of a real path, and those in and around it. Waits for one that is still running. */
    public void recover(Path path, Recovery recovery) throws IOException, InterruptedException {
        for (Path file : list()) {
            try {
                recover(file, path, recovery);
            } catch (NoSuchFileException e) {
                if (Files.exists(file)) throw e; // otherwise its update has just finished
            }
        }
    }

    /** The targets of the updates that were cut short, and whose files history has yet to get. */
    public List<Path> abandonedTargets() throws IOException {
        return abandonedTargets(terms -> terms.artifact() != null);
    }

    /** Whether a former update of this real path has left slots. */
    public boolean hasAbandoned(Path target) throws IOException {
        return abandonedTargets(_ -> true).contains(target);
    }

    private List<Path> abandonedTargets(Predicate<Journal.Terms> isMeant) throws IOException {
        List<Path> targets = new ArrayList<>();
        for (Path file : list()) {
            try {
                Journal.Header header = locks.isHeld(file) ? null : Journal.headerOf(file);
                if (header != null && isMeant.test(header.terms())) targets.add(Path.of(header.target()));
            } catch (NoSuchFileException e) {
                // Its update has just finished.
            }
        }
        return targets;
    }

    private List<Path> list() throws IOException {
        if (!Files.isDirectory(folder)) return List.of();
        try (Stream<Path> children = Files.list(folder)) {
            return children.toList();
        }
    }

    private void recover(Path file, Path path, Recovery recovery) throws IOException, InterruptedException {
        boolean isRunning = locks.isHeld(file);
        Journal.Header header = Journal.headerOf(file);
        if (header == null && !isRunning) Files.delete(file);
        if (header == null || header.format() != Journal.FORMAT) return;
        Path target = Path.of(header.target());
        if (!header.isSingleFile() && Files.exists(path.resolve(Journal.hiddenName(file))))
            target = path; // it may have been moved
        else if (!(target.startsWith(path) || path.startsWith(target)) || !isPresent(header, file)) return;
        try (Journal journal = new Journal(file, header, target, locks.acquire(file))) {
            if (Files.exists(file)) recovery.run(journal);
        }
    }

    /** The journal of a missing disk has to wait for it. Inodes alone would not do, since some file systems renumber them. */
    private static boolean isPresent(Journal.Header header, Path file) throws IOException {
        Path root = rootOf(Path.of(header.target()), header.isSingleFile());
        return Files.exists(root.resolve(Journal.hiddenName(file)))
                || FileStatus.find(root)
                        .filter(status -> status.identity().inode() == header.rootInode())
                        .isPresent();
    }
}
