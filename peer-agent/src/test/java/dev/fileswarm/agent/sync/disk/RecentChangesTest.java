package dev.fileswarm.agent.sync.disk;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.platform.files.FileIdentity;
import dev.fileswarm.agent.platform.files.FileStatus;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.NullSource;

@NullMarked
class RecentChangesTest {
    private static final FileStatus LINKED = fileOf(0644, new FileIdentity(5, 10, 21, 7));

    private final RecentChanges changes = new RecentChanges(SyncTiming.STANDARD);

    private static FileStatus fileOf(int mode, FileIdentity identity) {
        return new FileStatus(FileStatus.Kind.FILE, 0100000 | mode, 1, 1, identity);
    }

    @BeforeEach
    void placeAFile() {
        changes.expectOwn("a", new FileIdentity(5, 10, 20, 7), 0644);
    }

    @Test
    void only_the_first_event_of_a_placed_file_is_the_own_one() {
        assertThat(changes.isOwn("b", LINKED)).isFalse();
        assertThat(changes.isOwn("a", LINKED)).isTrue();
        assertThat(changes.isOwn("a", LINKED)).isFalse();
    }

    static Stream<FileStatus> changedFiles() {
        return Stream.of(
                fileOf(0755, LINKED.identity()),
                fileOf(0644, new FileIdentity(6, 10, 21, 7)),
                fileOf(0644, new FileIdentity(5, 11, 21, 7)),
                fileOf(0644, new FileIdentity(5, 10, 21, 8)));
    }

    @ParameterizedTest
    @MethodSource("changedFiles")
    @NullSource
    void a_change_that_shares_the_event_of_a_placed_file_is_looked_at(@Nullable FileStatus found) {
        assertThat(changes.isOwn("a", found)).isFalse();
        assertThat(changes.isOwn("a", LINKED)).isFalse();
    }

    @Test
    void a_folder_is_filling_while_paths_arrive_in_it_or_beside_it_for_a_minute_at_most() {
        long step = TimeUnit.MILLISECONDS.toNanos(400);
        changes.add("app/modules/x", 0);
        changes.add("app/src/y", step);
        changes.add("app/src/y", 2 * step);
        assertThat(changes.isFilling("app/modules", 2 * step)).isTrue();
        assertThat(changes.isFilling("other", 2 * step)).isFalse();
        assertThat(changes.isFilling("app", 3 * step))
                .as("while one file goes on changing")
                .isFalse();

        for (int frame = 10; frame <= 160; frame++) {
            changes.add("job/" + frame, frame * step);
            assertThat(changes.isFilling("job", frame * step)).isEqualTo(frame < 160);
        }
    }
}
