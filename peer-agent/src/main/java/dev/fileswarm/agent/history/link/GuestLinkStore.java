package dev.fileswarm.agent.history.link;

import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.RecordFolder;
import dev.fileswarm.agent.history.store.Pin;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.gateway.GuestLink;
import dev.fileswarm.protocol.content.Digest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the links that this home has given to guests, one file each. Thread-safe.
 *
 * <p>A link is live until it expires, is revoked, or ends because its subject was removed. The gateway opens only live links, and only
 * those {@linkplain #pins pin} files in history. A pin is part of its link's record, and is stored nowhere else.
 *
 * <p>The constructor reads all records, and lookups then use memory and take no lock. A new link or a revocation is on the disk when its
 * call returns, and a write that fails throws. A damaged record is logged, and its link opens nothing. Only the agent may write.
 */
public final class GuestLinkStore {
    private static final Logger log = LoggerFactory.getLogger(GuestLinkStore.class);

    /** For so long, a guest is told that a link has expired, and not that it is invalid. */
    private static final Duration KEEP_EXPIRED = Duration.ofDays(7);

    private final RecordFolder<GuestLinkRecord> files;
    private final InstantSource time;

    /** By the hashes of their ids, so that neither a lookup's duration nor a file's name reveals one. */
    private final Map<String, GuestLinkRecord> links = new ConcurrentHashMap<>();

    /** Only reads, so an agent may be running. */
    public GuestLinkStore(Path storeFolder, InstantSource time) throws IOException {
        this.files = RecordFolder.lenient(StoreFile.LINKS.in(storeFolder), GuestLinkRecord.class);
        this.time = time;
        for (GuestLinkRecord link : files.list()) links.put(keyOf(link.id()), link);
    }

    /** Also finds one that has expired. */
    public Optional<GuestLinkRecord> find(String id) {
        return Optional.ofNullable(links.get(keyOf(id)));
    }

    /** The time by which links expire. */
    public Instant now() {
        return time.instant();
    }

    public boolean isLive(GuestLinkRecord link) {
        return time.instant().isBefore(link.expires())
                && find(link.id()).filter(stored -> !stored.hasEnded()).isPresent();
    }

    /** The first to expire comes first. */
    public List<GuestLinkRecord> live() {
        return links.values().stream()
                .filter(this::isLive)
                .sorted(Comparator.comparing(GuestLinkRecord::expires))
                .toList();
    }

    public synchronized void save(GuestLinkRecord link) throws IOException {
        files.write(keyOf(link.id()), link);
        links.put(keyOf(link.id()), link);
    }

    /** Records the version to which a link has followed its tag. If that fails, the link keeps its former one and asks again. */
    synchronized void advance(GuestLinkRecord link, ArtifactVersion version) {
        try {
            if (isLive(link)) save(link.advancedTo(version));
        } catch (IOException e) {
            log.warn("cannot record the version of {}: {}", link.name(), e.toString());
        }
    }

    /** Ends a link for good. A disk that has no room for the new record loses the old one instead. */
    synchronized void end(GuestLinkRecord link) {
        if (!isLive(link)) return;
        GuestLinkRecord ended = link.ended();
        links.put(keyOf(link.id()), ended);
        log.info("{} has ended, because {} was removed", link.name(), link.subject());
        try {
            save(ended);
        } catch (IOException e) {
            if (!files.fileOf(keyOf(link.id())).toFile().delete())
                log.warn("cannot record the end of {}: {}", link.name(), e.toString());
        }
    }

    /** Deletes links durably, and returns them. */
    public synchronized List<GuestLinkRecord> revoke(Predicate<GuestLinkRecord> condition) throws IOException {
        List<GuestLinkRecord> revoked =
                links.values().stream().filter(condition).toList();
        for (GuestLinkRecord link : revoked) {
            files.delete(keyOf(link.id()));
            links.remove(keyOf(link.id()));
            Files.deleteIfExists(usesOf(link));
        }
        revoked.stream().filter(link -> link.drop() != null).forEach(this::deleteUploads);
        return revoked;
    }

    private void deleteUploads(GuestLinkRecord link) {
        try {
            Files.deleteIfExists(receiptsOf(link));
            Folders.deleteRecursively(link.partsFolder());
        } catch (IOException e) {
            log.warn("cannot delete {}: {}", link.partsFolder(), e.toString());
        }
    }

    /** The links that take uploads, or did until they expired. */
    public List<GuestLinkRecord> drops() {
        return links.values().stream().filter(link -> link.drop() != null).toList();
    }

    /** The file that lists what such a link has taken. */
    public Path receiptsOf(GuestLinkRecord link) {
        String key = keyOf(link.id());
        return files.fileOf(key).resolveSibling(key + ".receipts");
    }

    public List<GuestLink> describeLive() {
        return describeLive(_ -> true);
    }

    public List<GuestLink> describeLive(Predicate<GuestLinkRecord> condition) {
        return live().stream()
                .filter(condition)
                .map(link -> link.describe(usesOf(link).toFile().length()))
                .toList();
    }

    /**
     * Counts a file that a guest has downloaded or uploaded. A power cut may lose the last counts.
     *
     * @return whether it is the link's first
     */
    public synchronized boolean countUse(GuestLinkRecord link) {
        if (!isLive(link)) return false;
        try {
            Files.write(usesOf(link), new byte[] {'\n'}, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            return Files.size(usesOf(link)) == 1;
        } catch (IOException e) {
            log.info("cannot count a use of {}: {}", link.name(), e.toString());
            return false;
        }
    }

    /** Has a byte for each use, which costs a download no write of the record and no flush. */
    private Path usesOf(GuestLinkRecord link) {
        String key = keyOf(link.id());
        return files.fileOf(key).resolveSibling(key + ".uses");
    }

    public void deleteExpired() throws IOException {
        revoke(link -> link.expires().plus(KEEP_EXPIRED).isBefore(time.instant()));
    }

    /** Whether a link pins its files now, which may have changed since its record was read. */
    public boolean stillPins(GuestLinkRecord link) {
        return find(link.id())
                .filter(this::isLive)
                .flatMap(GuestLinkRecord::pin)
                .isPresent();
    }

    public List<Pin> pins() {
        return live().stream().flatMap(link -> link.pin().stream()).toList();
    }

    private static String keyOf(String id) {
        return Digest.sha256(id).toString();
    }
}
