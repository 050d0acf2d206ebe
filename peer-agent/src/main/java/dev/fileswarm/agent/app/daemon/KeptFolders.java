package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.artifact.WatchStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.agent.sync.Syncs;
import dev.fileswarm.agent.sync.disk.SyncTiming;
import dev.fileswarm.agent.sync.store.SyncRecord;
import dev.fileswarm.agent.sync.store.SyncStore;
import dev.fileswarm.agent.watch.WatchTiming;
import dev.fileswarm.agent.watch.Watches;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The folders that an agent keeps current: its watches and its syncs. Users see them as one list. Thread-safe. */
@NullMarked
public record KeptFolders(Watches watches, Syncs syncs) {
    /** The paths of those in a home whose agent need not be running. */
    public static List<String> storedPaths(Path storeFolder) throws IOException {
        return Stream.concat(Watches.storedPaths(storeFolder).stream(), syncedPaths(storeFolder).stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** The same without the watches. */
    public static List<String> syncedPaths(Path storeFolder) throws IOException {
        return new SyncStore(storeFolder)
                .load(_ -> {}).stream().map(SyncRecord::path).toList();
    }

    /** Returns the words of {@code withdraw} that name none in such a home. */
    public static List<String> namingNoneStored(Path storeFolder, List<String> words) throws IOException {
        List<SyncRecord> synced = new SyncStore(storeFolder).load(_ -> {});
        return Watches.namingNoStoredWatch(storeFolder, words).stream()
                .filter(word -> synced.stream().noneMatch(sync -> sync.isNamedBy(word)))
                .toList();
    }

    /** Does nothing the second time. */
    public void start(WatchTiming timing) {
        watches.start(timing);
        syncs.start(new SyncTiming(timing.quiet()));
    }

    public List<WatchStatus> list() {
        return Stream.concat(watches.list().stream(), syncs.list().stream())
                .sorted(Comparator.comparing(WatchStatus::path).thenComparing(WatchStatus::artifact))
                .toList();
    }

    PushReport push(PushRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        if (request.watchKeep() != null) syncs.requireNone(request.target());
        if (syncs.owns(request)) return syncs.push(request, listener);
        PushReport report = watches.push(request, listener);
        syncs.checkTags();
        return report;
    }

    /** A sync takes the place of the folder's watch of that tag. */
    WatchStatus sync(SyncRequest request, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        return syncs.sync(request, list(), () -> watches.end(request.target()), listener);
    }

    void checkTags() {
        watches.checkTags();
        syncs.checkTags();
    }

    boolean has(String word) {
        return watches.has(word) || syncs.has(word);
    }

    List<Share> namedBy(List<String> words) {
        return Stream.concat(watches.namedBy(words).stream(), syncs.namedBy(words).stream())
                .toList();
    }

    List<Share> withdraw(List<String> words) throws IOException {
        return Stream.concat(watches.withdraw(words).stream(), syncs.withdraw(words).stream())
                .toList();
    }
}
