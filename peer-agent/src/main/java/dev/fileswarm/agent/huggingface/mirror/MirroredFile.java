package dev.fileswarm.agent.huggingface.mirror;

import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.download.reader.ContentReader;
import dev.fileswarm.agent.download.reader.IncomingFiles;
import dev.fileswarm.agent.huggingface.client.Obstacle;
import dev.fileswarm.agent.huggingface.client.PartialFile;
import dev.fileswarm.agent.huggingface.mirror.MirrorException.Reason;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.artifact.MirrorRecord;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A mirrored file, for the time of one request to a gateway. Not thread-safe. */
public final class MirroredFile {
    private static final Duration RECONNECT_PAUSE = Duration.ofMillis(500);

    private final CommitFile file;
    private final TrustedMirrors mirrors;
    private final Records records;
    private final ContentReader reader;
    private final Downloads downloads;
    private final ClientDownloads copies;

    /** Read before the response begins, so that every later discard ends this request. */
    private long discardedHereAt;

    private final @Nullable MirrorRecord stored;
    private @Nullable Location location;

    MirroredFile(
            CommitFile file,
            TrustedMirrors mirrors,
            Records records,
            ContentReader reader,
            Downloads downloads,
            ClientDownloads copies)
            throws IOException {
        this.file = file;
        this.mirrors = mirrors;
        this.records = records;
        this.reader = reader;
        this.downloads = downloads;
        this.copies = copies;
        this.discardedHereAt = reader.incoming().discardedAtMillis(file.name());
        this.stored = storedRecord();
    }

    private @Nullable MirrorRecord storedRecord() throws IOException {
        for (PeerName mirror : mirrors.names()) {
            Optional<MirrorRecord> record = records.stored(mirror, file.subject());
            if (record.isPresent()) return record.get();
        }
        return null;
    }

    /** Finds the bytes before a response begins, which may start a download from the hub. A HEAD request does without. */
    public void locate() throws AgentException, IOException, InterruptedException {
        if (file.sizeBytes() == 0 || heldContent().isPresent()) return;
        location = Location.find(file, mirrors, records);
        copies.located(file.name(), location.mirror().name());
        discardedHereAt = reader.incoming().discardedAtMillis(file.name());
    }

    /** False while a client may have the first bytes of a download that was discarded. */
    public boolean isResumable() {
        return discardedAt() < System.currentTimeMillis() - IncomingFiles.DISCARD_MEMORY.toMillis();
    }

    /** Whether a range of a file that is not resumable cannot be added to discarded bytes. Call it once for a request. */
    public boolean admits(String client, long start, long end) throws InterruptedException {
        return (start > 0 && file.headerOnly()) || copies.extend(client, file.name(), discardedAt(), start, end);
    }

    private long discardedAt() {
        long atMirror =
                Math.max(location == null ? 0 : location.discardedAt(), stored == null ? 0 : stored.discardedAt());
        return Math.max(discardedHereAt, atMirror);
    }

    /** Passes a range to the sink. The file's last byte is passed only if all of its bytes match the hub's hash. */
    public void copy(long offset, long lengthBytes, ContentReader.Sink sink)
            throws AgentException, IOException, InterruptedException {
        if (lengthBytes == 0) return;
        Optional<ScopedContent> held = heldContent();
        requireNoDiscard(reader.incoming().discardedAtMillis(file.name()));
        if (held.isPresent()) reader.copy(held.get(), offset, lengthBytes, sink);
        else
            fetch(
                    location != null ? location : Location.find(file, mirrors, records),
                    offset,
                    offset + lengthBytes,
                    sink);
        file.commit().seed();
    }

    /** An unfinished download is completed even if the content is at hand, because that verifies the bytes which clients have. */
    private Optional<ScopedContent> heldContent() throws MirrorException, IOException {
        if (downloads.isUnfinished(file.name())) return Optional.empty();
        MirrorRecord record = storedRecord();
        return record == null
                ? Optional.empty()
                : Optional.of(file.contentOf(record)).filter(reader::holds);
    }

    private void fetch(Location from, long start, long end, ContentReader.Sink sink)
            throws AgentException, IOException, InterruptedException {
        MirroredRange direct = new MirroredRange(file, from, records, reader, _ -> {});
        if (file.headerOnly()
                || from.mirror() instanceof MirrorConnection.Own
                || (from.contentFrom(0).isPresent() && !downloads.isUnfinished(file.name()))) {
            direct.copy(start, end, sink);
            return;
        }
        Optional<Download> download = downloads.start(file.name(), file.file(), new FromMirror(from));
        if (download.isPresent()) follow(download.get(), start, end, sink);
        else passThrough(from, direct, start, end, sink);
    }

    /** Without room in the cache, only the mirror can verify the bytes. */
    private void passThrough(Location from, MirroredRange direct, long start, long end, ContentReader.Sink sink)
            throws AgentException, IOException, InterruptedException {
        if (reader.incoming().isInterrupted(file.name())) {
            reader.incoming().abandon(file.name());
            if (start > 0) throw MirrorException.restarted();
        }
        try {
            direct.copy(start, end, sink);
        } catch (MirrorException e) {
            if (e.reason() == Reason.MIRROR_OFFLINE && from.content() == null)
                copies.lost(file.name(), from.mirror().name());
            if (e.reason() == Reason.RESTARTED || e.reason() == Reason.MISMATCH)
                reader.incoming().abandon(file.name());
            throw e;
        }
    }

    private void follow(Download download, long start, long end, ContentReader.Sink sink)
            throws AgentException, IOException, InterruptedException {
        long position = start;
        while (position < end) {
            Duration timeout = position == start
                    ? reader.timeouts().firstByte()
                    : reader.timeouts().stall();
            Download.ReadResult result =
                    download.await(position, (int) Math.min(Protocol.MAX_READ_BYTES, end - position), timeout);
            requireNoDiscard(result.discardedAt());
            if (result.content() != null) {
                reader.copy(result.content(), position, end - position, sink);
                return;
            }
            if (!result.data().hasRemaining()) throw MirrorException.stalled(download.note());
            position += result.data().remaining();
            reader.countMiss(result.data().remaining());
            sink.write(result.data());
        }
    }

    private void requireNoDiscard(long discardedAt) throws MirrorException {
        if (discardedAt != discardedHereAt) throw MirrorException.restarted();
    }

    /** The gateway checks the hub's hash itself, so a download can continue after a mirror's restart, or at another mirror. */
    private final class FromMirror implements Downloads.Source {
        private final Location first;

        FromMirror(Location first) {
            this.first = first;
        }

        @Override
        public void fill(PartialFile copy, Consumer<Obstacle> notes)
                throws AgentException, IOException, InterruptedException {
            boolean isFromOneSource = copy.sizeBytes() == 0;
            Location from = first;
            while (copy.sizeBytes() < file.sizeBytes()) {
                try {
                    new MirroredRange(file, from, records, reader, notes)
                            .copy(copy.sizeBytes(), file.sizeBytes(), copy::append);
                } catch (MirrorException e) {
                    if (e.reason() == Reason.RESTARTED || e.reason() == Reason.MISMATCH) copy.clear();
                    boolean hasLostLink = e.reason() == Reason.MIRROR_OFFLINE
                            && (from.content() == null || from.availableBytes() > 0);
                    if (!hasLostLink && e.reason() != Reason.RESTARTED) throw e;
                    isFromOneSource = copy.sizeBytes() == 0;
                    from = locateAgain(notes);
                    // This agent's mirror would wait for this very download. It resumes the file at the next request.
                    if (from.mirror() instanceof MirrorConnection.Own) throw e;
                }
            }
            if (copy.verify()) return;
            if (!isFromOneSource) throw MirrorException.restarted();
            throw new MirrorException(
                    Reason.MISMATCH,
                    "the mirror " + from.mirror().name() + " sent a " + file + " that does not match the hub's hash");
        }

        /** Waits for a mirror that can continue, for as long as readers wait. */
        private Location locateAgain(Consumer<Obstacle> notes)
                throws AgentException, IOException, InterruptedException {
            long deadlineNanos = System.nanoTime() + reader.timeouts().stall().toNanos();
            while (true) {
                try {
                    return Location.find(file, mirrors, records);
                } catch (MirrorException e) {
                    if (e.reason() != Reason.MIRROR_OFFLINE || deadlineNanos - System.nanoTime() <= 0) throw e;
                    notes.accept(e.obstacle());
                }
                Thread.sleep(RECONNECT_PAUSE);
            }
        }

        @Override
        public void stored(ContentId content) {
            file.commit().seed();
        }
    }
}
