package dev.fileswarm.agent.gateway.mirror;

import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.gateway.cache.ContentReader;
import dev.fileswarm.agent.gateway.hub.HubFile;
import dev.fileswarm.agent.gateway.hub.HubRepository;
import dev.fileswarm.agent.gateway.hub.HubSource;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.tracker.MirrorRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** The files of one commit on the hub. Immutable. */
public final class MirroredCommit {
    static final int MAX_LISTING_BYTES = 128 << 20;

    private record Listing(List<HubFile> files) {
        Listing {
            files = List.copyOf(files);
        }
    }

    private final HubSource source;
    private final MirrorRecord record;
    private final byte[] listing;
    private final Map<String, HubFile> files = new HashMap<>();

    /** Parses a listing, which must be the content that the record names. */
    MirroredCommit(HubRepository repository, MirrorRecord record, byte[] listing) throws MirrorException {
        if (!Subjects.idOf(listing).toString().equals(record.value())) throw Protocol.malformed("listing");
        this.source = new HubSource(repository, record.name());
        this.record = record;
        this.listing = listing;
        Protocol.read(new String(listing, StandardCharsets.UTF_8), Listing.class)
                .files()
                .forEach(file -> files.put(file.path(), file));
    }

    /** Reads the listing from this machine or the swarm. */
    static MirroredCommit read(HubRepository repository, MirrorRecord record, ContentReader reader)
            throws AgentException, IOException, InterruptedException {
        ScopedContent content = Subjects.contentOf(record);
        byte[] listing = newListing(content);
        reader.copy(content, 0, listing.length, ByteBuffer.wrap(listing)::put);
        return new MirroredCommit(repository, record, listing);
    }

    static byte[] newListing(ScopedContent content) throws MirrorException {
        if (content.id().sizeBytes() > MAX_LISTING_BYTES) throw Protocol.malformed("listing");
        return new byte[(int) content.id().sizeBytes()];
    }

    /** The same files always give the same bytes. */
    static byte[] encode(List<HubFile> files) {
        Listing sorted = new Listing(
                files.stream().sorted(Comparator.comparing(HubFile::path)).toList());
        return Protocol.write(sorted).getBytes(StandardCharsets.UTF_8);
    }

    public String sha() {
        return source.revision();
    }

    /** When the mirror first listed the commit. */
    public Instant time() {
        return Instant.ofEpochMilli(record.time());
    }

    public Collection<HubFile> files() {
        return Collections.unmodifiableCollection(files.values());
    }

    public Optional<HubFile> file(String path) {
        return Optional.ofNullable(files.get(path));
    }

    public HubSource source() {
        return source;
    }

    MirrorRecord record() {
        return record;
    }

    ByteBuffer listingPart(long offset, int length) {
        int start = (int) Math.min(offset, listing.length);
        return ByteBuffer.wrap(listing, start, Math.min(length, listing.length - start));
    }

    /** Puts the listing into the cache as its most recent content. Without it, other gateways cannot use the cached files. */
    void seed(ContentReader reader) throws MirrorException {
        ScopedContent content = Subjects.contentOf(record);
        try {
            if (reader.holds(content)) reader.retain(content).close();
            else reader.incoming().store(listing);
        } catch (IOException e) {
            LoggerFactory.getLogger(MirroredCommit.class)
                    .warn("cannot cache the listing of {}: {}", source, e.getMessage());
        }
    }
}
