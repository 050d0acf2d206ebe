package dev.fileswarm.agent.peer.wire;

import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Writes type and body of frames. */
final class FrameWriter {
    private final ByteBuffer out;

    FrameWriter(ByteBuffer out) {
        this.out = out;
    }

    void write(Frame frame) {
        switch (frame) {
            case Hello hello -> hello(hello);
            case Follow follow -> {
                type(FrameType.FOLLOW).content(follow.content());
                out.put((byte) follow.wish().ordinal());
            }
            case Have have -> have(have);
            case HaveMore more -> {
                type(FrameType.HAVE_MORE).content(more.content());
                out.putShort((short) more.chunks().size());
                more.chunks().forEach(chunk -> out.putInt(chunk.value()));
            }
            case Suggest suggest -> {
                type(FrameType.SUGGEST).content(suggest.content());
                out.putShort((short) suggest.chunks().size());
                suggest.chunks().forEach(chunk -> out.putInt(chunk.value()));
            }
            case HashesRequest request -> hashesRequest(request);
            case Hashes hashes -> {
                type(FrameType.HASHES);
                out.putInt(hashes.request()).putInt(hashes.first()).putInt(hashes.count());
                out.put(hashes.hashes());
            }
            case Request request -> {
                type(request.base().isPresent() ? FrameType.DELTA_REQUEST : FrameType.REQUEST);
                request(request);
            }
            case LaneRequest(Route lane, Request request)
            when lane.isTcpLane() -> {
                type(request.base().isPresent() ? FrameType.DELTA_TCP_LANE_REQUEST : FrameType.TCP_LANE_REQUEST);
                out.putLong(lane.id());
                request(request);
            }
            case LaneRequest(Route _, Request request) -> {
                type(request.base().isPresent() ? FrameType.DELTA_LANE_REQUEST : FrameType.LANE_REQUEST);
                request(request);
            }
            case FilesRequest request -> filesRequest(request);
            case Within(ContentId file, ContentId artifact) -> {
                type(FrameType.WITHIN).content(file);
                content(artifact);
            }
            case LaneOffer offer -> {
                type(FrameType.LANE_OFFER).out.putInt(offer.number()).putShort((short) offer.port());
                out.put(offer.random());
            }
            case LaneControl(LaneControl.Step step, Route lane) ->
                type(FrameType.TCP_LANE).out.put((byte) step.code).putLong(lane.id());
            case LaneEnd end -> type(FrameType.LANE_END).out.putInt(end.number());
            case Blocks _ -> throw new IllegalArgumentException("the codec writes BLOCKS itself");
            case CompressedBlocks blocks -> {
                type(FrameType.COMPRESSED_BLOCKS).out.putInt(blocks.request()).putInt(blocks.firstBlock());
                out.putInt(blocks.sizeBytes()).put(blocks.data().duplicate());
            }
            case DeltaBlocks blocks -> {
                type(FrameType.DELTA_BLOCKS).out.putInt(blocks.request()).putInt(blocks.firstBlock());
                out.putInt(blocks.sizeBytes()).put((byte) blocks.method().code);
                out.putInt(blocks.baseChecksum()).put(blocks.data().duplicate());
            }
            case AcceptCompression accept ->
                type(FrameType.ACCEPT_COMPRESSION).out.put((byte) accept.codecs());
            case PresentGrant presented -> {
                type(FrameType.GRANT).content(presented.content());
                text(presented.grant());
            }
            case Cancel cancel -> type(FrameType.CANCEL).out.putInt(cancel.request());
            case Busy busy -> type(FrameType.BUSY).out.putInt(busy.request()).putInt(busy.retryAfterMillis());
            case Refuse refuse -> {
                type(FrameType.REFUSE).out.putInt(refuse.request()).put((byte)
                        refuse.reason().code());
                text(refuse.why());
            }
            case PrivateText said -> {
                type(FrameType.PRIVATE_TEXT)
                        .out
                        .put((byte) said.kind().ordinal())
                        .putInt(said.number());
                text(said.text());
            }
            case MirrorFrame.Query query -> {
                type(FrameType.MIRROR_QUERY).out.putInt(query.number());
                text(query.text());
            }
            case MirrorFrame.Answer answer -> {
                type(FrameType.MIRROR_ANSWER).out.putInt(answer.number());
                text(answer.text());
                out.put(answer.data().duplicate());
            }
            case Goodbye goodbye -> {
                type(FrameType.GOODBYE).out.put((byte) goodbye.reason().code());
                text(goodbye.why());
            }
            case Ping ping -> type(FrameType.PING).out.putLong(ping.value());
            case Pong pong -> type(FrameType.PONG).out.putLong(pong.value());
        }
    }

    private void hello(Hello hello) {
        type(FrameType.HELLO).out.putInt(Hello.MAGIC);
        out.putShort((short) hello.lowestVersion()).putShort((short) hello.highestVersion());
        text(hello.trackerId());
        text(hello.name().value());
        text(hello.credential());
        out.put(hello.random());
        text(hello.software());
    }

    private void have(Have have) {
        type(FrameType.HAVE).content(have.content());
        if (have.held().isEmpty()) {
            out.put((byte) 0);
        } else if (have.held().isComplete()) {
            out.put((byte) 1);
        } else {
            out.put((byte) 2).put(have.held().toMap());
        }
    }

    private void hashesRequest(HashesRequest request) {
        type(FrameType.HASHES_REQUEST).out.putInt(request.request());
        content(request.content());
        out.put((byte) request.level().ordinal()).putInt(request.chunk().value());
        out.putInt(request.first()).putInt(request.count());
    }

    private void request(Request request) {
        out.putInt(request.request());
        content(request.content());
        out.putInt(request.run().chunk().value())
                .putInt(request.run().firstBlock())
                .putInt(request.run().blockCount());
        request.base().ifPresent(this::base);
    }

    private void filesRequest(FilesRequest request) {
        type(FrameType.FILES_REQUEST)
                .out
                .putInt(request.request())
                .putLong(request.route().id());
        content(request.artifact());
        out.put((byte) request.kind().ordinal())
                .putShort((short) request.files().size());
        for (ContentId file : request.files()) {
            file.root().writeTo(out);
            out.putLong(file.sizeBytes());
        }
    }

    private void base(DeltaBase base) {
        content(base.content());
        out.put((byte) base.marginBlocks()).putShort((short) base.matches().size());
        for (DeltaBase.Match match : base.matches()) {
            out.putInt(match.offset()).putInt(match.lengthBytes()).putLong(match.baseOffset());
        }
    }

    private FrameWriter type(FrameType type) {
        out.put(type.code());
        return this;
    }

    private void content(ContentId content) {
        content.root().writeTo(out);
        ChunkLayout layout = content.layout();
        out.putLong(layout.sizeBytes()).put((byte) layout.kind().ordinal()).putLong(layout.parameter());
    }

    private void text(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.putShort((short) bytes.length).put(bytes);
    }
}
