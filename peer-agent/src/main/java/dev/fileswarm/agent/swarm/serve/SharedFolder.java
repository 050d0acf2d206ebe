package dev.fileswarm.agent.swarm.serve;

import dev.fileswarm.agent.base.time.WorkBudget;
import dev.fileswarm.agent.content.hash.FileStamp;
import dev.fileswarm.agent.content.store.SharedEntry;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.swarm.serve.SharedFilesListener.Reason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Keeps the library to what lies in a folder, for as long as it is open. */
public final class SharedFolder implements AutoCloseable {
    private static final Duration LOOK_AGAIN = Duration.ofMinutes(5);

    /** Hears of files that cannot be shared, on the watch's thread. */
    public interface Listener {
        /** A file came or changed, and is about to be shared. An exception prevents that. */
        default void check(Path file) throws IOException, InterruptedException {}

        /** A file came or changed, and is shared now. */
        default void shared(SharedEntry entry) {}

        /** Said once for each reason; the file is tried again whenever everything is looked at. */
        void cannotShare(Path file, IOException why);

        /** See {@link FolderWatch.Listener#polling}. */
        default void polling(String reason, Duration interval) {}
    }

    private final FolderWatch watch;

    private SharedFolder(FolderWatch watch) {
        this.watch = watch;
    }

    /** @param quiet for how long a file must not change before it is shared */
    public static SharedFolder open(
            SharedFiles sharedFiles, WorkBudget work, Path folder, Duration quiet, Listener listener)
            throws IOException {
        return open(sharedFiles, work, folder, quiet, LOOK_AGAIN, listener);
    }

    /** @param lookAgain how often all that is there is compared with the library */
    static SharedFolder open(
            SharedFiles sharedFiles,
            WorkBudget work,
            Path folder,
            Duration quiet,
            Duration lookAgain,
            Listener listener)
            throws IOException {
        Path root = RealPaths.of(folder);
        Follower follower = new Follower(sharedFiles, root, listener);
        return new SharedFolder(FolderWatch.start(work, root, follower::known, quiet, lookAgain, follower));
    }

    /** For the watch's thread alone. */
    private static final class Follower implements FolderWatch.Listener {
        private final SharedFiles sharedFiles;
        private final Path root;
        private final Listener listener;

        /** Why files could not be shared, as it was told last. */
        private final Map<Path, String> refusals = new HashMap<>();

        Follower(SharedFiles sharedFiles, Path root, Listener listener) {
            this.sharedFiles = sharedFiles;
            this.root = root;
            this.listener = listener;
        }

        /** What is offered of this folder, and what people withdrew. */
        Map<Path, FileStamp> known() {
            Map<Path, FileStamp> known = new HashMap<>();
            sharedFiles.list().stream()
                    .filter(SharedEntry::isOffered)
                    .forEach(entry -> known.put(entry.path(), entry.stamp()));
            known.putAll(
                    sharedFiles.withdrawnByHand()); // read last, so that what is withdrawn meanwhile is in one of them
            known.keySet().removeIf(file -> !file.startsWith(root) || FolderScan.isHidden(root, file));
            refusals.keySet().removeIf(file -> Files.notExists(file, LinkOption.NOFOLLOW_LINKS));
            return known;
        }

        @Override
        public void settled(Path file) {
            try {
                listener.check(file);
                SharedEntry entry = sharedFiles.add(file);
                refusals.remove(file);
                listener.shared(entry);
            } catch (IOException e) {
                refuse(file, e);
            } catch (UncheckedIOException e) {
                refuse(file, e.getCause());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void unfinished(Path file, String reason) {
            refuse(file, SharedPath.refused(file, reason + "; waiting until it is finished"));
        }

        private void refuse(Path file, IOException why) {
            String former = refusals.put(file, why.toString());
            if (!why.toString().equals(former)) listener.cannotShare(file, why);
        }

        @Override
        public void deleted(Path file) {
            sharedFiles.withdraw(file, Reason.DELETED);
        }

        @Override
        public void polling(String reason, Duration interval) {
            listener.polling(reason, interval);
        }
    }

    @Override
    public void close() throws IOException {
        watch.close();
    }
}
