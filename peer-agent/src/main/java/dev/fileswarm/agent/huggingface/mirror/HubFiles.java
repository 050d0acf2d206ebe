package dev.fileswarm.agent.huggingface.mirror;

import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.store.PlainFiles;
import dev.fileswarm.agent.download.reader.ContentReader;
import dev.fileswarm.agent.huggingface.client.HubClient;
import dev.fileswarm.agent.huggingface.client.Obstacle;
import dev.fileswarm.agent.huggingface.client.PartialFile;
import dev.fileswarm.agent.huggingface.mirror.MirrorException.Reason;
import dev.fileswarm.agent.huggingface.mirror.Protocol.Answer;
import dev.fileswarm.agent.huggingface.mirror.Protocol.Status;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.MirrorRecord;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.offer.Holders;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A mirror's files. Each is downloaded from the hub once, and again only when no machine can supply it. Thread-safe. */
final class HubFiles implements AutoCloseable {
    private static final Duration READ_WAIT = Duration.ofSeconds(1);

    private final HubClient hub;
    private final PublicAccess access;
    private final FileHeaders headers;
    private final OwnRecords records;
    private final ContentReader reader;
    private final Downloads downloads;
    private final TrackerClient tracker;

    HubFiles(HubClient hub, OwnRecords records, ContentReader reader, Downloads downloads, TrackerClient tracker) {
        this.hub = hub;
        this.access = new PublicAccess(hub);
        this.headers = new FileHeaders(hub, access);
        this.records = records;
        this.reader = reader;
        this.downloads = downloads;
        this.tracker = tracker;
    }

    Answer locate(CommitFile file) throws AgentException, IOException, InterruptedException {
        MirrorRecord record = records.find(file.subject()).orElse(null);
        if (record != null && !downloads.isUnfinished(file.name()) && isOnlyElsewhere(file.contentOf(record))) {
            return new Answer(new Status(null, Obstacle.NONE, List.of(record), 0, discardedAt(file)));
        }
        return read(file, 0, 0);
    }

    /** The tracker learns of this machine's evictions with a delay, so its own holding proves nothing. */
    private boolean isOnlyElsewhere(ScopedContent content) {
        if (reader.holds(content)) return false;
        try {
            Holders holders = tracker.holders(content.id(), List.of(), 2);
            return holders.available()
                    && !holders.holders().stream().allMatch(holder -> records.isOwnName(holder.name()));
        } catch (TrackerException e) {
            return false;
        }
    }

    Answer read(CommitFile file, long offset, int length) throws AgentException, IOException, InterruptedException {
        if (file.headerOnly()
                && FileHeaders.covers(file, offset)
                && downloads.find(file.name()).isEmpty()
                && !isHeld(file)) return readHeader(file, offset, length);
        Download download = downloadUnlessHeld(file).orElse(null);
        if (download != null) {
            Download.ReadResult result = download.await(offset, length, READ_WAIT);
            if (result.content() == null) {
                return new Answer(
                        new Status(null, download.note(), List.of(), result.availableBytes(), result.discardedAt()),
                        result.data());
            }
        }
        MirrorRecord record = records.find(file.subject()).orElseThrow(() -> MirrorException.stalled(Obstacle.NONE));
        ByteBuffer data = ByteBuffer.allocate((int) Math.min(length, file.sizeBytes() - offset));
        reader.copy(file.contentOf(record), offset, data.capacity(), data::put);
        return new Answer(
                new Status(null, Obstacle.NONE, List.of(record), file.sizeBytes(), discardedAt(file)), data.flip());
    }

    private Answer readHeader(CommitFile file, long offset, int length) throws MirrorException, InterruptedException {
        try {
            return new Answer(
                    new Status(null, Obstacle.NONE, List.of(), 0, discardedAt(file)),
                    headers.read(file, offset, length));
        } catch (MirrorException e) {
            if (e.reason() != Reason.PENDING) throw e;
            return new Answer(new Status(null, e.obstacle(), List.of(), 0, discardedAt(file)));
        }
    }

    private boolean isHeld(CommitFile file) throws MirrorException, IOException {
        if (downloads.isUnfinished(file.name())) return false;
        Optional<MirrorRecord> record = records.find(file.subject());
        return record.isPresent() && reader.holds(file.contentOf(record.get()));
    }

    /** A download writes its record before it ends, so in this order a file is never missed. */
    private synchronized Optional<Download> downloadUnlessHeld(CommitFile file)
            throws AgentException, IOException, InterruptedException {
        Optional<Download> running = downloads.find(file.name());
        if (running.isPresent()) return running;
        if (isHeld(file)) return Optional.empty();
        return Optional.of(
                downloads.start(file.name(), file.file(), new FromHub(file)).orElseThrow(() -> noRoom(file)));
    }

    private MirrorException noRoom(CommitFile file) {
        if (downloads.isBusy(file.file())) {
            return new MirrorException(
                    Reason.UNAVAILABLE,
                    Downloads.MAX_RUNNING + " downloads are running already; repeat the request when one has ended");
        }
        String capacity = PlainFiles.size(reader.incoming().capacityBytes());
        if (reader.incoming().canEverHold(file.sizeBytes())) {
            return new MirrorException(
                    Reason.UNAVAILABLE,
                    "other downloads leave no room for " + file + " in its cache of " + capacity
                            + "; repeat the request, or raise its --cache-size");
        }
        return new MirrorException(
                Reason.NO_SPACE,
                file + " has " + PlainFiles.size(file.sizeBytes()) + ", but the cache can hold only " + capacity
                        + "; raise the mirror's --cache-size, free space on its disk, or lower its reserved-space");
    }

    private long discardedAt(CommitFile file) {
        return reader.incoming().discardedAtMillis(file.name());
    }

    @Override
    public void close() {
        headers.close();
        access.close();
    }

    private final class FromHub implements Downloads.Source {
        private final CommitFile file;

        FromHub(CommitFile file) {
            this.file = file;
        }

        @Override
        public void fill(PartialFile copy, Consumer<Obstacle> notes)
                throws AgentException, IOException, InterruptedException {
            access.confirm(file.commit().source(), notes);
            hub.withNotes(notes).download(file.repository(), file.commit().sha(), file.file(), copy);
        }

        @Override
        public void stored(ContentId content) throws AgentException, IOException, InterruptedException {
            if (headers.contradicts(file, content, reader)) reader.incoming().abandon(file.name());
            records.put(file.subject(), content.toString(), file.file().path(), discardedAt(file));
            file.commit().seed();
        }
    }
}
