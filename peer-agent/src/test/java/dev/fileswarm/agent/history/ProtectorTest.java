package dev.fileswarm.agent.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.base.time.Clock;
import dev.fileswarm.agent.base.time.HandSetClock;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.store.DiskRoom;
import dev.fileswarm.agent.history.Protector.Need;
import dev.fileswarm.agent.history.store.HistorySize;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.history.store.OriginalStore;
import dev.fileswarm.agent.service.history.HomeUsage;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The budget has room for nine blocks beside the slack. */
class ProtectorTest {
    private static final ArtifactId DOCS = ArtifactId.parse("anna/docs");
    private static final int BLOCK_BYTES = 4_096;

    @TempDir
    Path folder;

    private final HandSetClock clock = new HandSetClock(Instant.now());
    private final Map<String, Protector.Wanted> files = new LinkedHashMap<>();
    private final Map<OriginalStore.Key, String> names = new HashMap<>();
    private OriginalStore originals;
    private Protector protector;
    private LongSupplier traffic = () -> 0;
    private long revision;
    private int rounds;
    private int sleeps;
    private boolean isOpen = true;

    private final Protector.Holder holder = new Protector.Holder() {
        @Override
        public ArtifactId artifact() {
            return DOCS;
        }

        @Override
        public Path folder() {
            return folder;
        }

        @Override
        public Object revision() {
            return revision;
        }

        @Override
        public void list(Consumer<Protector.Wanted> visitor) throws IOException {
            rounds++;
            if (!isOpen) throw new IOException("closed");
            files.values().forEach(visitor);
        }
    };

    @BeforeEach
    void open() {
        originals = new HistoryStore(
                        folder, HistorySize.of(10 * BLOCK_BYTES), DiskRoom.withoutReserve(), clock::now, List::of)
                .originals();
        protector = new Protector(originals, Stream::empty, () -> traffic.getAsLong(), clock, time -> {
            sleeps++;
            clock.advance(time);
        });
        protector.follow(holder);
    }

    /** Each file is newer than those before it. */
    private void add(String name, int blocks, Need need) throws IOException {
        Path file = Files.write(
                folder.resolve(name), Arrays.copyOf(name.getBytes(StandardCharsets.UTF_8), blocks * BLOCK_BYTES));
        Files.setLastModifiedTime(file, FileTime.fromMillis(++revision * 10_000));
        OriginalStore.Key key =
                new OriginalStore.Key(originals.folderOf(DOCS, Scope.PUBLIC), new StreamHasher().hash(file));
        names.put(key, name);
        files.put(
                name,
                new Protector.Wanted(key, need, OriginalStore.Source.at(file).orElseThrow()));
    }

    private void overwrite(String name) throws IOException {
        Files.writeString(folder.resolve(name), "oops");
        files.computeIfPresent(name, (_, file) -> new Protector.Wanted(file.key(), Need.OVERWRITTEN, file.source()));
        revision++;
    }

    private List<String> keptAfter(int seconds) throws Exception {
        for (int tick = 0; tick < seconds; tick++) protector.tick();
        return originals.keys().stream().map(names::get).toList();
    }

    @Test
    void the_only_copies_come_first_then_the_newest_and_a_file_that_does_not_fit_leaves_the_room_to_others()
            throws Exception {
        add("old", 1, Need.ONLY_HERE);
        add("older film", 5, Need.ONLY_HERE);
        add("film", 6, Need.ONLY_HERE);
        add("shared old", 2, Need.SHARED);
        add("shared", 2, Need.SHARED);

        assertThat(keptAfter(3)).as("the least needed first").containsExactly("shared", "old", "film");
        assertThat(protector.unprotected())
                .containsExactly(new HomeUsage.Unprotected(folder.toString(), 1, 5 * BLOCK_BYTES));
    }

    @Test
    void a_newer_file_takes_the_room_of_an_older_one_but_not_of_one_that_is_overwritten() throws Exception {
        add("first", 4, Need.ONLY_HERE);
        add("second", 4, Need.ONLY_HERE);
        assertThat(keptAfter(3)).hasSize(2);

        overwrite("first");
        add("third", 4, Need.ONLY_HERE);
        assertThat(keptAfter(3)).containsExactly("third", "first");
        assertThat(protector.unprotected()).singleElement().matches(found -> found.files() == 1);
    }

    @Test
    void a_file_that_was_overwritten_before_its_copy_takes_no_room() throws Exception {
        add("old", 5, Need.SHARED);
        add("lost", 5, Need.ONLY_HERE);
        overwrite("lost");

        assertThat(keptAfter(3)).containsExactly("old");
    }

    @Test
    void an_original_goes_once_no_holder_names_it_but_not_while_one_cannot_tell() throws Exception {
        add("video", 1, Need.SHARED);
        add("notes", 1, Need.SHARED);
        assertThat(keptAfter(3)).hasSize(2);

        files.remove("video");
        revision++;
        assertThat(keptAfter(3)).as("a save may be about to name it").hasSize(2);
        clock.advance(Duration.ofDays(1));
        isOpen = false;
        assertThat(keptAfter(3)).hasSize(2);

        isOpen = true;
        revision++;
        assertThat(keptAfter(3)).containsExactly("notes");
        protector.stopFollowing(holder);
        assertThat(keptAfter(3)).isEmpty();
    }

    @Test
    void an_agent_that_ends_keeps_only_the_originals_that_have_a_holder() throws Exception {
        add("notes", 1, Need.SHARED);
        keptAfter(3);
        protector.close();
        assertThat(keptAfter(0)).hasSize(1);

        protector.stopFollowing(holder);
        protector.close();
        assertThat(originals.folderOf(DOCS)).doesNotExist();
    }

    @Test
    void a_folder_at_rest_is_not_listed_again_unless_some_files_have_no_room() throws Exception {
        add("notes", 1, Need.ONLY_HERE);
        keptAfter(3);
        rounds = 0;
        keptAfter(400);
        assertThat(rounds).isZero();

        add("film", 10, Need.ONLY_HERE);
        keptAfter(3);
        files.computeIfPresent("film", (_, file) -> new Protector.Wanted(file.key(), Need.SHARED, file.source()));
        keptAfter(400);
        assertThat(protector.unprotected()).isEmpty();
    }

    @Test
    void a_folder_that_keeps_changing_waits_only_once() throws Exception {
        for (int tick = 0; tick < 20; tick++) {
            revision++;
            protector.tick();
        }
        add("notes", 1, Need.ONLY_HERE);

        assertThat(keptAfter(1)).containsExactly("notes");
    }

    @Test
    void a_transfer_delays_the_copies_for_a_while_and_then_makes_them_pause() throws Exception {
        for (String name : List.of("a", "b", "c")) add(name, 1, Need.ONLY_HERE);
        AtomicLong bytes = new AtomicLong();
        traffic = () -> bytes.addAndGet(1 << 20);
        assertThat(keptAfter(19)).isEmpty();

        protector = new Protector(originals, () -> Stream.of(holder), traffic, slowClock(), _ -> sleeps++);
        sleeps = 0;
        assertThat(keptAfter(20)).hasSize(3);
        assertThat(sleeps).isEqualTo(20 + 3);
    }

    @Test
    void the_copies_also_pause_in_a_short_lull_of_a_transfer() throws Exception {
        for (String name : List.of("a", "b", "c")) add(name, 1, Need.ONLY_HERE);
        protector = new Protector(originals, () -> Stream.of(holder), () -> 1 << 20, slowClock(), _ -> sleeps++);
        sleeps = 0;

        assertThat(keptAfter(2)).hasSize(3);
        assertThat(sleeps).isEqualTo(2 + 3);
    }

    /** Each look at this clock takes a slice of work. */
    private Clock slowClock() {
        return new Clock() {
            @Override
            public long nanos() {
                clock.advance(Duration.ofMillis(50));
                return clock.nanos();
            }

            @Override
            public Instant now() {
                return clock.now();
            }
        };
    }
}
