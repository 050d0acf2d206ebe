package dev.fileswarm.agent.peer.transfer;

import dev.fileswarm.agent.base.time.Pacer;
import dev.fileswarm.agent.peer.transport.Lane;
import dev.fileswarm.agent.peer.wire.Blocks;
import dev.fileswarm.agent.peer.wire.Busy;
import dev.fileswarm.agent.peer.wire.FilesRequest;
import dev.fileswarm.agent.peer.wire.Frame;
import dev.fileswarm.agent.peer.wire.Hashes;
import dev.fileswarm.agent.peer.wire.HashesRequest;
import dev.fileswarm.agent.peer.wire.Have;
import dev.fileswarm.agent.peer.wire.Refuse;
import dev.fileswarm.agent.peer.wire.RefuseReason;
import dev.fileswarm.agent.peer.wire.Request;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers what other peers ask for, out of the contents that are held here. Thread-safe; called by links' writers. */
final class Uploads {
    private static final Logger log = LoggerFactory.getLogger(Uploads.class);

    private final ContentSources sources;
    private final Predicate<PeerName> isBlocked;
    private final UploadGate gate;
    private final UploadLedger ledger;

    /**
     * A frame that answers a job.
     *
     * @param isLast whether the job is done with it
     */
    record Answer(Frame frame, boolean isLast) {}

    /** @param sources returns null for a content that is not shared */
    Uploads(ContentSources sources, Predicate<PeerName> isBlocked, UploadGate gate, UploadLedger ledger) {
        this.sources = sources;
        this.isBlocked = isBlocked;
        this.gate = gate;
        this.ledger = ledger;
    }

    UploadGate gate() {
        return gate;
    }

    UploadLedger ledger() {
        return ledger;
    }

    Frame busy(ServeJob job) {
        return new Busy(job.request(), gate.busyMillis(job));
    }

    Optional<ContentSource> source(ContentId content, Scope scope) {
        return Optional.ofNullable(sources.find(content, scope));
    }

    /** Null if the peer may read nothing of the content. A file by id is whole, and so better than a download of it. */
    ContentSource source(ContentId content, Access access) {
        return Optional.ofNullable(access.artifact())
                .flatMap(artifact -> sources.filesOf(artifact, access.scope(), access.reader()))
                .<ContentSource>flatMap(files -> files.find(content))
                .orElseGet(() -> sources.find(content, access.scope()));
    }

    /** All that is held of a content now. */
    Have held(ContentId content, Access access) {
        ContentSource source = source(content, access);
        return new Have(content, source == null ? ChunkSet.none(content.layout().chunkCount()) : source.held());
    }

    /**
     * The next frame of the answer. May wait for the disk, or for a permit to use it.
     *
     * @param buffer for the blocks' bytes; used until the frame is sent
     * @param frameBytes the data that the frame had better not have more of
     */
    Answer answer(PeerName peer, Access access, ServeJob job, ByteBuffer buffer, int frameBytes)
            throws InterruptedException {
        Answer answer = find(peer, access, job, buffer, frameBytes);
        if (answer.frame() instanceof Refuse refused) ledger.refused(peer, job.content(), refused.reason());
        return answer;
    }

    private Answer find(PeerName peer, Access access, ServeJob job, ByteBuffer buffer, int frameBytes)
            throws InterruptedException {
        if (isBlocked.test(peer)) return refuse(job, RefuseReason.BLOCKED, "blocked here");
        FilesById files = job instanceof ServeJob.OfFiles
                ? sources.filesOf(job.content(), access.scope(), access.reader())
                        .orElse(null)
                : null;
        ContentSource source = job instanceof ServeJob.OfFiles ? null : source(job.content(), access);
        if (source == null && files == null) return refuse(job, RefuseReason.UNKNOWN_CONTENT, "not shared here");
        if (job instanceof ServeJob.OfBlocks asked && !source.prepare(asked.next(frameBytes)))
            return new Answer(busy(job), true);
        if (!gate.beginRead(job)) return new Answer(busy(job), true);
        try {
            return switch (job) {
                case ServeJob.OfBlocks blocks -> blocks(blocks, source, buffer, frameBytes);
                case ServeJob.OfFiles(FilesRequest _, FilesAnswer answer) ->
                    new Answer(answer.next(files, buffer, frameBytes), answer.hasEnded());
                case ServeJob.OfHashes hashes -> hashes(hashes, source);
            };
        } catch (FileChangedException e) {
            return refuse(job, RefuseReason.FILE_CHANGED, e.getMessage());
        } catch (ChunkWithdrawnException e) {
            return notHeld(job);
        } catch (FileInDoubtException e) {
            return new Answer(busy(job), true);
        } catch (IOException | RuntimeException e) {
            // A download that is given up closes its files under its readers.
            if (files == null && source(job.content(), access) == null)
                return refuse(job, RefuseReason.UNKNOWN_CONTENT, "not shared here");
            log.warn("Cannot read {} for {}: {}", job.content().shortForm(), peer, e.toString());
            return refuse(job, RefuseReason.READ_FAILED, "cannot read it");
        } finally {
            gate.endRead(job);
        }
    }

    /**
     * Counts blocks that are about to be sent, and not those that were read for somebody who has gone meanwhile.
     *
     * @param lane what they are sent on; null for the link
     */
    void sending(PeerName peer, ContentId content, int bytes, Lane lane) {
        ledger.sent(peer, content, bytes, lane);
    }

    /** Somebody says that what came from here was bad: whoever holds the content has a look at it. */
    void doubted(PeerName peer, ContentId content, Access access) {
        log.info("{} reported corrupt data in {}", peer, content.shortForm());
        ContentSource source = source(content, access);
        if (source != null) source.doubted();
        sources.filesOf(content, access.scope(), access.reader()).ifPresent(FilesById::doubted);
    }

    private Answer blocks(ServeJob.OfBlocks job, ContentSource source, ByteBuffer buffer, int frameBytes)
            throws IOException {
        BlockRun run = job.next(frameBytes);
        if (!job.isBegun() && !source.held().contains(run.chunk())) return notHeld(job);
        int length = Math.toIntExact(job.content().layout().lengthOf(run));
        buffer.clear().limit(length);
        source.read(run, buffer);
        buffer.flip();
        if (buffer.remaining() != length) throw new IOException("the source gave " + buffer.remaining() + " bytes");
        return new Answer(new Blocks(job.request(), run.firstBlock(), buffer), job.sent(run));
    }

    private Answer hashes(ServeJob.OfHashes job, ContentSource source) throws IOException {
        HashesRequest asked = job.asked();
        byte[] hashes = switch (asked.level()) {
            case CHUNKS -> source.chunkHashes(asked.first(), asked.count());
            case BLOCKS -> blockHashes(source, asked);
        };
        return hashes == null ? notHeld(job) : new Answer(new Hashes(asked.request(), asked.first(), hashes), true);
    }

    /** Others have the processor now and then, which a virtual thread keeps while it hashes. */
    private byte[] blockHashes(ContentSource source, HashesRequest asked) throws IOException {
        if (!source.held().contains(asked.chunk())) return null;
        ByteBuffer hashes = ByteBuffer.allocate(asked.count() * Digest.BYTES);
        Pacer pacer = new Pacer();
        for (int done = 0; done < asked.count(); done += Request.MAX_BLOCKS) {
            int count = Math.min(Request.MAX_BLOCKS, asked.count() - done);
            hashes.put(source.blockHashes(asked.chunk(), asked.first() + done, count));
            pacer.advance((long) count * ChunkLayout.BLOCK_BYTES);
        }
        return hashes.array();
    }

    private static Answer notHeld(ServeJob job) {
        return refuse(job, RefuseReason.NOT_HELD, "not held here");
    }

    private static Answer refuse(ServeJob job, RefuseReason reason, String why) {
        return new Answer(new Refuse(job.request(), reason, why), true);
    }
}
