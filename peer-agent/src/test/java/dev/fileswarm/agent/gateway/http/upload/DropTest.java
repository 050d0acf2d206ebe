package dev.fileswarm.agent.gateway.http.upload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.history.link.GuestLinkRecord;
import dev.fileswarm.agent.history.link.GuestLinkStore;
import dev.fileswarm.agent.service.gateway.GuestLinkRequest;
import dev.fileswarm.protocol.name.PeerName;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An idle upload gives way to one that needs its room, and only then. */
class DropTest implements UploadHost {
    private static final String HELD = "unfinished uploads hold";

    @TempDir
    private Path folder;

    private Instant now = Instant.now();
    private long diskBytes = Long.MAX_VALUE;
    private GuestLinkStore links;
    private GuestLinkRecord link;
    private Drop drop;

    private void open(long maxBytes, long maxFiles) throws Exception {
        Path incoming = Files.createDirectory(folder.resolve("in")).toRealPath();
        GuestLinkRecord.Drop target = new GuestLinkRecord.Drop(
                new GuestLinkRequest.Upload(incoming.toString(), maxBytes, maxFiles, /* offer= */ false), List.of());
        link = new GuestLinkRecord(
                "id", "", now.plus(Duration.ofDays(7)), "", "", List.of("upload"), null, target, /* hasEnded= */ false);
        links = new GuestLinkStore(folder, () -> now);
        links.save(link);
        restart();
    }

    private void restart() throws Exception {
        drop = new Drop(link, links, this, () -> now);
    }

    /** Starts a resumable upload, whose key is also its name. */
    private PendingUpload begin(String key, long length, int sentBytes) throws Exception {
        GuestPath path = GuestPath.parse(key);
        return send(drop.begin(key, path, length, Creation.of("", path)).orElseThrow(), sentBytes);
    }

    private static PendingUpload send(PendingUpload upload, int bytes) throws Exception {
        upload.receive(new ByteArrayInputStream(new byte[bytes]), upload.offset());
        upload.settle();
        return upload;
    }

    private List<String> unfinished() {
        return Stream.of(link.partsFolder().toFile().list((_, name) -> !name.contains(".")))
                .sorted()
                .toList();
    }

    @Test
    void a_slow_or_briefly_absent_guest_keeps_the_room_also_through_a_restart() throws Exception {
        open(100, 10);
        PendingUpload slow = begin("a", 80, 1);
        for (int round = 0; round < 3; round++) {
            now = now.plus(PendingUpload.IDLE.minusSeconds(1));
            assertThatThrownBy(() -> begin("b", 30, 0)).hasMessageContaining(HELD);
            send(slow, 1);
        }
        now = now.plus(Duration.ofHours(1));
        restart();
        assertThatThrownBy(() -> begin("b", 30, 0)).hasMessageContaining(HELD);

        now = now.plus(PendingUpload.IDLE);
        begin("b", 30, 0);
        assertThat(unfinished()).containsExactly("b");
    }

    @Test
    void only_the_needed_uploads_go_and_those_with_most_bytes_stay() throws Exception {
        open(100, 10);
        begin("a", 40, 30);
        begin("b", 40, 20);
        begin("c", 5, 1);
        now = now.plus(PendingUpload.IDLE);

        begin("d", 15, 15);
        assertThatThrownBy(() -> begin("e", 86, 0)).hasMessageContaining("has 85 B left");
        assertThat(unfinished()).containsExactly("a", "b", "c");
        begin("e", 30, 0);
        assertThat(unfinished()).containsExactly("a", "c", "e");
    }

    @Test
    void an_idle_upload_gives_up_its_place_among_the_files() throws Exception {
        open(100, 1);
        PendingUpload idle = begin("a", 2, 1);
        assertThatThrownBy(() -> begin("b", 1, 1)).hasMessageContaining(HELD);
        now = now.plus(PendingUpload.IDLE);

        begin("b", 1, 1);
        assertThatThrownBy(() -> send(idle, 1)).hasMessageContaining("not at byte");
        assertThatThrownBy(() -> begin("a", 2, 0)).hasMessageContaining("would exceed");
    }

    @Test
    void an_idle_upload_gives_up_its_room_on_the_disk() throws Exception {
        open(1000, 10);
        diskBytes = 100;
        begin("a", 90, 80);
        assertThatThrownBy(() -> begin("b", 30, 0)).hasMessageContaining("is full");
        now = now.plus(PendingUpload.IDLE);

        assertThatThrownBy(() -> begin("b", 101, 0)).hasMessageContaining("is full");
        assertThat(unfinished()).containsExactly("a");
        begin("b", 30, 0);
        assertThat(unfinished()).containsExactly("b");
    }

    @Test
    void a_pipe_makes_room_as_it_grows() throws Exception {
        open(10 << 20, 10);
        diskBytes = 3 << 20;
        begin("a", 3 << 20, (5 << 20) / 2);
        begin("b", 10, 1);
        now = now.plus(PendingUpload.IDLE);

        send(drop.begin(GuestPath.parse("pipe"), PendingUpload.UNKNOWN_LENGTH), 2 << 20);
        assertThat(unfinished()).containsExactly("b");
    }

    @Override
    public PeerName name() {
        return new PeerName("anna");
    }

    @Override
    public long spareBytesIn(Path incoming) {
        File[] parts = link.partsFolder().toFile().listFiles((_, name) -> !name.contains("."));
        return diskBytes
                - (parts == null ? 0 : Stream.of(parts).mapToLong(File::length).sum());
    }

    @Override
    public Optional<String> findObjection(Path incoming, boolean mayPublish) {
        return Optional.empty();
    }

    @Override
    public void publish(Path file) {}

    @Override
    public void tellOwner(String text) {}

    @Override
    public void tellNews(String text) {
        tellOwner(text);
    }
}
