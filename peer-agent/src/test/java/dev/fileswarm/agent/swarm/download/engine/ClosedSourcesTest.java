package dev.fileswarm.agent.swarm.download.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.model.PeerAddress;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ClosedSourcesTest {
    private static final long SECOND = 1_000_000_000L;

    private final ContentId content = ContentId.parse("ab".repeat(32) + "-8388608");
    private final ChunkSet nothing = ChunkSet.none(content.layout().chunkCount());
    private final Download download = new Download(DownloadPlan.whole(content, 1), nothing, null, 0);

    @Test
    void dials_to_closed_machines_do_not_keep_a_download_from_the_bridge() {
        Source bridge = holder("bridge", false);
        Stream<Source> closed = IntStream.range(0, 8).mapToObj(i -> holder("closed" + i, true));
        download.on(
                new DownloadEvent.SourcesFound(
                        Stream.concat(closed, Stream.of(bridge)).toList()),
                0);
        download.act(0);

        assertThat(download.act(SECOND))
                .filteredOn(DownloadAction.Dial.class::isInstance)
                .containsExactly(new DownloadAction.Dial(bridge));
    }

    @Test
    void a_missing_path_is_reported_although_an_empty_neighbor_is_linked() {
        Source laptop = holder("laptop", true);
        PeerName neighbor = new PeerName("neighbor");
        download.on(new DownloadEvent.SourcesFound(List.of(laptop)), 0);
        download.act(0);
        download.on(new DownloadEvent.Linked(neighbor), 0);
        download.on(new DownloadEvent.Holds(neighbor, nothing), 0);
        download.on(
                new DownloadEvent.DialFailed(laptop.name(), DialFailedException.Kind.UNREACHABLE, "no path"), SECOND);
        download.act(SECOND);

        assertThat(download.progress(SECOND).waiting())
                .startsWith("no source can be reached")
                .contains("no path");
    }

    private static Source holder(String name, boolean closed) {
        return new Source(
                new PeerName(name),
                PeerKey.of(new byte[PeerKey.BYTES]),
                List.of(new PeerAddress("192.0.2.1", 7400, 0, closed)));
    }
}
