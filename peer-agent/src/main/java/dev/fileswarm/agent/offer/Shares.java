package dev.fileswarm.agent.offer;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.base.time.WorkBudget;
import dev.fileswarm.agent.content.hash.FileStamp;
import dev.fileswarm.agent.content.hash.HashProgress;
import dev.fileswarm.agent.content.store.SharedEntry;
import dev.fileswarm.agent.content.tree.scan.IncompleteFiles;
import dev.fileswarm.agent.people.AgentLog;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.offer.OfferReport;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.agent.service.review.Refusal;
import dev.fileswarm.agent.swarm.serve.FolderScan;
import dev.fileswarm.agent.swarm.serve.SharedFiles;
import dev.fileswarm.agent.swarm.serve.SharedFilesListener.Reason;
import dev.fileswarm.agent.swarm.serve.SharedFolder;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.protocol.content.ChunkLayout;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Offers files and folders, and takes offers back. Thread-safe. */
public final class Shares implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Shares.class);

    /** Hashing takes long enough for others to wait. */
    private static final long BIG_BYTES = 16 << 20;

    private static final String NOTHING_IN =
            "nothing to offer (links, pipes, dot files and Fileswarm's own files are skipped) in ";

    /** Outlasts the short pauses of a writer that {@link IncompleteFiles} cannot see, such as one on another machine. */
    private static final Duration QUIET = Duration.ofMillis(2_500);

    /** Refuses files that must not be offered. */
    public interface Screen {
        Screen NONE = _ -> {};

        /** @param filesByOperand the files, by the file or folder that the user has named */
        void check(Map<Path, List<Path>> filesByOperand) throws AgentException, IOException, InterruptedException;
    }

    private final SharedFiles sharedFiles;
    private final OfferSync offers;
    private final Standing standing;
    private final WorkBudget work;
    private final AgentLog people;
    private final List<Map.Entry<Path, SharedFolder>> watched = new CopyOnWriteArrayList<>();
    private final List<Seed> seeds = new CopyOnWriteArrayList<>();

    public Shares(SharedFiles sharedFiles, OfferSync offers, Standing standing, WorkBudget work, AgentLog people) {
        this.sharedFiles = sharedFiles;
        this.offers = offers;
        this.standing = standing;
        this.work = work;
        this.people = people;
    }

    public List<Share> list() {
        return sharedFiles.list().stream()
                .filter(SharedEntry::isOffered)
                .map(Shares::share)
                .sorted(Comparator.comparing(Share::name).thenComparing(Share::path))
                .toList();
    }

    /** Returns the downloaded files that are served without being offered. */
    public List<Share> seeded() {
        return sharedFiles.list().stream()
                .filter(entry -> !entry.isOffered())
                .map(Shares::share)
                .toList();
    }

    /**
     * Screens all files, and then hashes and offers them one after the other; what cannot be offered is told and left out. When the caller is interrupted, what
     * was not told as offered is not.
     */
    public OfferReport offer(OfferRequest request, Screen screen, AgentListener listener)
            throws InterruptedException, AgentException, IOException {
        OfferBatch batch = new OfferBatch(sharedFiles, offers, standing, listener);
        Map<Path, List<Path>> found = new LinkedHashMap<>();
        Map<Path, List<Path>> unoffered = new LinkedHashMap<>();
        for (String path : request.paths()) {
            List<Path> files = files(Path.of(path), batch);
            found.put(Path.of(path), files);
            List<Path> fresh =
                    files.stream().filter(file -> !isOfferedAsItIs(file)).toList();
            if (files.isEmpty() || !fresh.isEmpty()) unoffered.put(Path.of(path), fresh);
        }
        screen.check(unoffered);
        try {
            for (String path : request.paths()) {
                List<Path> files = found.get(Path.of(path));
                for (Path file : request.watch() ? finished(files) : files) {
                    add(file, request, batch);
                    batch.sendIfDue();
                    requireUninterrupted();
                }
            }
            batch.send();
            requireUninterrupted();
        } catch (InterruptedException e) {
            batch.takeBack();
            throw e;
        }
        if (request.watch()) {
            for (String path : request.paths()) watch(Path.of(path), screen);
        }
        return batch.report();
    }

    private boolean isOfferedAsItIs(Path file) {
        try {
            Optional<SharedEntry> offered = sharedFiles.shared(file).filter(SharedEntry::isOffered);
            return offered.isPresent() && offered.get().stamp().equals(FileStamp.of(file));
        } catch (IOException e) {
            return false; // hashing tells why
        }
    }

    private static void requireUninterrupted() throws InterruptedException {
        if (Thread.interrupted()) throw new InterruptedException("offering");
    }

    /** Stops serving offered and downloaded files: each word is a path, a name, or a content id or its beginning. */
    public List<Share> withdraw(List<String> words) throws AgentException {
        return new OfferWords(sharedFiles.listWithAway())
                .find(words).stream()
                        .map(entry -> sharedFiles.withdraw(entry.path(), Reason.WITHDRAWN))
                        .flatMap(Optional::stream)
                        .map(Shares::share)
                        .toList();
    }

    /** The files that {@link #withdraw} would end. */
    public List<Share> namedBy(List<String> words) throws AgentException {
        return new OfferWords(sharedFiles.listWithAway())
                .find(words).stream().map(Shares::share).toList();
    }

    /** Whether a word of {@link #withdraw} means an offer. */
    public boolean has(String word) {
        return !new OfferWords(sharedFiles.listWithAway())
                .meantByAnySpelling(word)
                .isEmpty();
    }

    private static List<Path> files(Path path, OfferBatch batch) throws AgentException {
        if (!Files.isDirectory(path)) return List.of(path);
        try {
            List<Path> files = FolderScan.files(path);
            if (files.isEmpty()) batch.tell(new AgentEvent.Note(NOTHING_IN + path));
            return files;
        } catch (IOException e) {
            batch.refuse(path, ErrorCode.FOLDER_UNREADABLE, why(e));
            return List.of();
        }
    }

    /** Waits for at most one quiet period. The watch offers the other files later. */
    private static List<Path> finished(List<Path> files) throws InterruptedException {
        long newestMillis = files.stream()
                .mapToLong(file -> file.toFile().lastModified())
                .max()
                .orElse(0);
        Thread.sleep(Math.clamp(newestMillis + QUIET.toMillis() - System.currentTimeMillis(), 0, QUIET.toMillis()));
        IncompleteFiles incomplete = new IncompleteFiles();
        return files.stream()
                .filter(file -> file.toFile().lastModified() <= newestMillis
                        && incomplete.reasonFor(file).isEmpty())
                .toList();
    }

    private void add(Path file, OfferRequest request, OfferBatch batch) throws InterruptedException {
        String name = file.getFileName().toString();
        try {
            HashProgress progress = (done, total) -> batch.tell(new AgentEvent.Hashing(name, done, total));
            Optional<SharedEntry> former = sharedFiles.shared(file);
            if (Files.size(file) >= BIG_BYTES) batch.send(); // the files before it do not wait for its end
            // A seeded folder is offered at every start, and its mapped files wait.
            batch.add(
                    sharedFiles.prepare(
                            file,
                            name,
                            layoutOf(request),
                            request.sha1(),
                            /* trustsStamp= */ request.watch(),
                            progress),
                    former);
        } catch (IOException | IllegalArgumentException e) {
            batch.refuse(file, ErrorCode.FILE_REFUSED, why(e));
        }
    }

    /** Why a file is refused that is named beside it. */
    private static String why(Exception refusal) {
        return switch (refusal) {
            case AccessDeniedException _ -> "permission denied";
            case NoSuchFileException _ -> "no such file";
            case FileSystemException refused when refused.getReason() != null -> refused.getReason();
            default -> refusal.getMessage();
        };
    }

    private static LongFunction<ChunkLayout> layoutOf(OfferRequest request) {
        if (request.chunks() != null) return size -> ChunkLayout.ofChunkCount(size, request.chunks());
        if (request.chunkSize() != null) return size -> ChunkLayout.ofChunkSize(size, request.chunkSize());
        return ChunkLayout::standard;
    }

    static Share share(SharedEntry entry) {
        return new Share(
                entry.name(),
                entry.content().toString(),
                entry.content().sizeBytes(),
                entry.content().layout().chunkCount(),
                entry.path().toString());
    }

    /** Offers what comes into the folder from now on, and withdraws what goes. */
    private void watch(Path folder, Screen screen) throws AgentException {
        try {
            watched.add(Map.entry(
                    folder, SharedFolder.open(sharedFiles, work, folder, QUIET, new SharedFolder.Listener() {
                        @Override
                        public void check(Path file) throws IOException, InterruptedException {
                            try {
                                screen.check(Map.of(folder, List.of(file)));
                            } catch (AgentException e) {
                                throw new IOException(e.getMessage(), e);
                            }
                        }

                        @Override
                        public void shared(SharedEntry entry) {
                            offerQuietly(entry);
                        }

                        @Override
                        public void cannotShare(Path file, IOException refusal) {
                            Advice reason = refusal.getCause() instanceof Refusal found
                                    ? Advice.of(String.join("; ", found.texts()) + "; to offer it anyway: ")
                                            .command("offer " + ShellWord.of(file) + " " + found.options())
                                    : Advice.of(why(refusal));
                            people.say(Advice.of(file + " is not offered: ").and(reason));
                        }

                        @Override
                        public void polling(String reason, Duration interval) {
                            log.warn(
                                    "cannot watch {} ({}); scanning it every {} s instead. On Linux, raise fs.inotify.max_user_watches and max_user_instances",
                                    folder,
                                    reason,
                                    interval.toSeconds());
                        }
                    })));
        } catch (IOException e) {
            throw ErrorCode.FOLDER_NOT_WATCHED.exception(
                    "cannot watch " + folder + ": " + e.getMessage(), "check that it exists and is readable");
        }
    }

    private void offerQuietly(SharedEntry entry) {
        try {
            people.say("offering " + entry.name());
            offers.offer(List.of(entry));
        } catch (TrackerException e) {
            log.info("will list {} when the tracker is back: {}", entry.name(), e.getMessage());
        }
    }

    /** The folders whose new files are offered. */
    public List<Path> watchedFolders() {
        return watched.stream().map(Map.Entry::getKey).toList();
    }

    /** The folders of a running {@code seed}, and the offers that were there before it. */
    public record Seed(List<Path> folders, Set<Path> formerOffers) {}

    /** Call it before the seed offers anything. */
    public synchronized Seed beginSeed(List<Path> folders) {
        seeds.add(new Seed(folders, unwatchedOffers()));
        return seeds.getLast();
    }

    /** Withdraws what a seed has offered, except what a watch still covers. Does nothing if {@link #close} has done that. */
    public synchronized void endSeed(Seed seed, boolean isStopping) {
        if (!seeds.remove(seed)) return;
        List<Path> files = unwatchedOffers().stream()
                .filter(file -> seed.folders().stream().anyMatch(file::startsWith)
                        && !seed.formerOffers().contains(file))
                .toList();
        if (!files.isEmpty()) sharedFiles.withdrawKeepingHashes(files, /* tells= */ !isStopping);
    }

    /** The offered files that lie in no watched folder. */
    private Set<Path> unwatchedOffers() {
        List<Path> folders = watchedFolders();
        return sharedFiles.listWithAway().stream()
                .filter(SharedEntry::isOffered)
                .map(SharedEntry::path)
                .filter(file -> folders.stream().noneMatch(file::startsWith))
                .collect(Collectors.toSet());
    }

    /** Ends the last watch of a folder. Its files stay offered. */
    public synchronized void unwatch(Path folder) {
        watched.reversed().stream()
                .filter(watch -> watch.getKey().equals(folder))
                .findFirst()
                .ifPresent(this::end);
    }

    @Override
    public synchronized void close() {
        watched.forEach(this::end);
        // The thread of a seed beside this agent may get there only after the catalogue is closed.
        seeds.forEach(seed -> endSeed(seed, /* isStopping= */ true));
    }

    private void end(Map.Entry<Path, SharedFolder> watch) {
        watched.remove(watch);
        try {
            watch.getValue().close();
        } catch (IOException e) {
            log.info("a watch did not end cleanly: {}", e.getMessage());
        }
    }
}
