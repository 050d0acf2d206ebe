package dev.fileswarm.tracker.startup.data;

import dev.fileswarm.protocol.SavedText;
import dev.fileswarm.protocol.TrackerFile;
import dev.fileswarm.tracker.platform.FileAccess;
import dev.fileswarm.tracker.shared.DurableFiles;
import dev.fileswarm.tracker.startup.failure.StartFailure;
import dev.fileswarm.tracker.startup.failure.StartFailures;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** The folder of a tracker, and files in it that nobody else may read. */
public record DataFolder(Path path) {
    private static final FileAccess ACCESS = FileAccess.current();

    public static DataFolder open(Path path) {
        try {
            create(path);
            undoFsGroup(path);
            refuseIfOthersCanWrite(path);
            if (Files.isWritable(path)) return new DataFolder(path);
            throw StartFailure.failed("the data folder " + path + " is not writable; choose another with --data");
        } catch (FileAlreadyExistsException e) {
            throw StartFailure.failed(path + " is a file, not a folder; choose another data folder with --data");
        } catch (IOException e) {
            throw StartFailure.failed("cannot create the data folder " + path + ": " + StartFailures.reason(e)
                    + "; choose another with --data");
        }
    }

    /** For this user alone; the folders above it are as the system makes them. */
    private static void create(Path path) throws IOException {
        if (Files.isDirectory(path)) return;
        if (path.getParent() != null) Files.createDirectories(path.getParent());
        ACCESS.keepPrivate(Files.createDirectory(path, ACCESS.privateFolder()));
    }

    /** Whenever Kubernetes mounts a volume for a pod with fsGroup, it gives each folder setgid and all rights for that group. */
    private static void undoFsGroup(Path path) throws IOException {
        if (!ACCESS.isGroupFolder(path) || !hasOwnData(path)) return;
        try {
            ACCESS.makeFolderPrivate(path);
        } catch (FileSystemException e) {
            // The folder is another account's, and is refused next.
        }
    }

    /** Whether the folder's owner has run a tracker or a store in it. Any other folder may be shared on purpose. */
    private static boolean hasOwnData(Path path) throws IOException {
        Path token = TrackerFile.OPERATOR_TOKEN.in(path);
        Path kept = Files.exists(token) ? token : new DataFolder(path).store();
        return Files.exists(kept)
                && Files.getOwner(kept, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(path));
    }

    /** Whoever may write to a folder may put files of their own in place of those that are in it. */
    private static void refuseIfOthersCanWrite(Path path) throws IOException {
        if (ACCESS.isWritableByOthers(path))
            throw StartFailure.failed("other users can write to the data folder " + path
                    + " and could replace its keys; " + ACCESS.howToMakePrivate()
                    + ", or choose a new folder, such as --data "
                    + path.resolve("tracker"));
    }

    public Path file(TrackerFile name) {
        return name.in(path);
    }

    /** Of the embedded store. */
    public Path store() {
        return file(TrackerFile.STORE);
    }

    /** Null when there is no such file. */
    public String readSecret(TrackerFile name) {
        try {
            Path file = file(name);
            return Files.exists(file)
                    ? new SavedText(
                                    SavedText.read(Files.newInputStream(file), SavedText.MAX_BYTES),
                                    StandardCharsets.UTF_8)
                            .lenient()
                            .strip()
                    : null;
        } catch (IOException e) {
            throw StartFailure.failed("cannot read " + file(name) + ": " + StartFailures.reason(e));
        }
    }

    /** Whole or not at all, and readable by this user alone from its first moment. */
    public void writeSecret(TrackerFile name, String text) {
        write(file(name), text);
    }

    /** Keeps a secret that is about to be replaced. */
    public void writeFormerSecret(TrackerFile name, String text) {
        write(Path.of(file(name) + TrackerFile.FORMER_SUFFIX), text);
    }

    private static void write(Path file, String text) {
        try {
            DurableFiles.writePrivate(file, text);
        } catch (IOException e) {
            throw StartFailure.failed("cannot write " + file + ": " + StartFailures.reason(e), e);
        }
    }
}
