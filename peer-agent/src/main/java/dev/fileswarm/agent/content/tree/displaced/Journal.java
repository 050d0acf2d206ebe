package dev.fileswarm.agent.content.tree.displaced;

import dev.fileswarm.agent.base.time.KeyedLock;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.platform.disk.Disk;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;

/**
 * Lists the slots of one update, in a file of the home. A line is durable before the update uses what it names, so the journal finds every
 * displaced file after a crash. An update that displaces nothing writes no file. Not thread-safe.
 *
 * <p>The file has one JSON object on each line: the {@link Header}, and then a {@link Line} for each holder and each slot. A <em>holder</em>
 * is a folder of the target that has the update's hidden folder. There is one for each mount, because a file is never copied to its slot.
 */
public final class Journal implements Closeable {
    static final int FORMAT = 1;

    /**
     * The update that a journal belongs to.
     *
     * @param target its real path
     * @param rootInode that of the target, or of a single file's folder; tells it from an empty mount point
     */
    record Header(int format, String target, boolean isSingleFile, long rootInode, Terms terms) {}

    /**
     * What becomes of the displaced files.
     *
     * @param artifact the one whose history gets them; null if they go to none
     * @param version the base of the target; 0 if that is unknown
     * @param force whether edits are discarded
     * @param label the user's name in conflict copies
     * @param sharesCopies whether those get names that a push takes
     */
    public record Terms(
            @Nullable ArtifactId artifact,
            long version,
            boolean isPrivate,
            boolean force,
            String label,
            boolean sharesCopies) {}

    /** Without an expectation, it names only a holder. */
    private record Line(String holder, int number, @Nullable Expectation expected) {}

    /**
     * The place for what was at a path. It may be empty, or still have the new file.
     *
     * @param file its name if the path has got its successor in the same step
     * @param aside its name if the path was vacated first
     */
    public record Slot(Expectation expected, Path origin, Path file, Path aside) {
        /** Its name once history has a copy, while a program that this account cannot see may still write it. */
        public Path watched() {
            return file.resolveSibling(file.getFileName() + ".watched");
        }
    }

    /** Hears of the slots in the order of their lines. */
    public interface SlotVisitor {
        void visit(Slot slot) throws IOException, InterruptedException;
    }

    private final Path file;
    private final Header header;
    private final Path target;
    private final KeyedLock.Held lock;
    private final Set<String> holders = new HashSet<>();
    private @Nullable Writer writer;

    /** The target differs from the header's if the folder was moved after a crash. */
    Journal(Path file, Header header, Path target, KeyedLock.Held lock) {
        this.file = file;
        this.header = header;
        this.target = target;
        this.lock = lock;
    }

    public Terms terms() {
        return header.terms();
    }

    /** The folder that holders are relative to. */
    public Path root() {
        return header.isSingleFile() ? Objects.requireNonNull(target.getParent()) : target;
    }

    public Path target() {
        return target;
    }

    Path locate(Expectation expected) {
        return header.isSingleFile() ? target : PathNames.current().locate(target, expected.path());
    }

    /** It is named like an unfinished download, so that no push publishes it. */
    static String hiddenName(Path journalFile) {
        return ".displaced." + journalFile.getFileName() + ".part";
    }

    Path hiddenFolderIn(Path holder) {
        return holder.resolve(hiddenName(file));
    }

    Slot slot(Path holder, int number, Expectation expected) {
        Path folder = hiddenFolderIn(holder);
        return new Slot(
                expected,
                locate(expected),
                folder.resolve(Integer.toString(number)),
                folder.resolve(number + ".aside"));
    }

    /** The line counts only after {@link #sync}. */
    void add(Path holder, int number, @Nullable Expectation expected) throws IOException {
        if (writer == null) {
            DurableFiles.createFolder(Objects.requireNonNull(file.getParent()));
            writer = Files.newBufferedWriter(file, StandardOpenOption.CREATE_NEW);
            writer.write(StoredJson.line(header));
        }
        writer.write(StoredJson.line(new Line(PathNames.current().treePath(root(), holder), number, expected)));
    }

    void sync() throws IOException {
        if (writer == null) return;
        writer.flush();
        SteadyFile.sync(file);
        DurableFiles.syncFolder(Objects.requireNonNull(file.getParent()));
    }

    /** Reads the slots from the file. */
    public void forEachSlot(SlotVisitor visitor) throws IOException, InterruptedException {
        if (!Files.exists(file)) return;
        try (BufferedReader lines = open(file)) {
            lines.readLine(); // the header
            for (Line line = next(lines, Line.class); line != null; line = next(lines, Line.class)) {
                holders.add(line.holder());
                if (line.expected() != null)
                    visitor.visit(
                            slot(PathNames.current().locate(root(), line.holder()), line.number(), line.expected()));
            }
        }
    }

    /** Null if a crash has cut the file short before its first sync. */
    static @Nullable Header headerOf(Path file) throws IOException {
        try (BufferedReader lines = open(file)) {
            return next(lines, Header.class);
        }
    }

    /** Unlike the reader of {@link Files}, it accepts half a character at the end. */
    private static BufferedReader open(Path file) throws IOException {
        return new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8));
    }

    /** A torn line ends the journal. It was never synced, so nothing has relied on it. */
    private static <T> @Nullable T next(BufferedReader lines, Class<T> type) throws IOException {
        String line = lines.readLine();
        try {
            return line == null ? null : StoredJson.parse(line, type);
        } catch (JacksonException e) {
            return null;
        }
    }

    /** Deletes the hidden folders, and then the journal. Call it after {@link #forEachSlot}, once all that must stay has left the slots. */
    public void finish() throws IOException {
        for (String name : holders) {
            Path holder = PathNames.current().locate(root(), name);
            StepProbe.step(target);
            Folders.deleteRecursively(hiddenFolderIn(holder));
            DurableFiles.syncFolder(holder);
        }
        StepProbe.step(target);
        closeWriter();
        Files.deleteIfExists(file);
    }

    /** Empties the slots but for their {@linkplain Slot#watched watched} files, and leaves those to {@link Journals#recover}. */
    public void keepWatched() throws IOException, InterruptedException {
        forEachSlot(slot -> {
            Disk.current().delete(slot.file());
            Disk.current().delete(slot.aside());
        });
    }

    /** How long ago the update has listed its last slot. */
    public Duration age() throws IOException {
        return Duration.between(Files.getLastModifiedTime(file).toInstant(), Instant.now());
    }

    private void closeWriter() {
        try {
            if (writer != null) writer.close();
        } catch (IOException e) {
            // Only lines that were never synced are lost.
        }
    }

    /** Leaves an unfinished journal to {@link Journals#recover}. */
    @Override
    public void close() {
        closeWriter();
        lock.close();
    }
}
