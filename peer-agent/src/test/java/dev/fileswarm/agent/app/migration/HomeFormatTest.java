package dev.fileswarm.agent.app.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.type.ByteArrayDataType;
import org.h2.mvstore.type.StringDataType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HomeFormatTest {
    private static final int CURRENT = Migration.values().length;

    @TempDir
    Path home;

    @Test
    void a_new_home_gets_only_its_number() throws Exception {
        HomeFormat.migrate(home);

        assertThat(home.toFile().list()).containsExactly("home-format");
        assertThat(HomeFile.FORMAT.in(home)).hasContent("" + CURRENT);
        assertThat(HomeFormat.isOutdated(home)).isFalse();
    }

    @Test
    void a_migration_runs_once() throws Exception {
        HomeFormat.migrate(home);
        Path former = writeFormerLease("one");

        HomeFormat.migrate(home);

        assertThat(former).exists();
    }

    /** Nothing is undone after a failure, so an obstacle leaves what a kill at that step would. */
    @Test
    void a_migration_that_stops_is_not_counted_and_goes_on_later() throws Exception {
        List<Path> leases = List.of(writeFormerLease("one"), writeFormerLease("two"));
        Path obstacle = leases.getLast().resolveSibling("active.json");
        Files.createDirectories(obstacle.resolve("child"));

        assertThatIOException().isThrownBy(() -> HomeFormat.migrate(home));
        assertThat(HomeFile.FORMAT.in(home)).hasContent("2");

        Folders.deleteRecursively(obstacle);
        HomeFormat.migrate(home);
        for (Path former : leases) {
            assertThat(former).doesNotExist();
            assertThat(former.resolveSibling("active.json")).hasContent("lease");
        }
    }

    @Test
    void a_migration_that_was_killed_before_its_number_was_written_can_run_again() throws Exception {
        Path former = writeFormerLease("one");
        try (Catalogue catalogue = Catalogue.open(HomeFile.STORE.in(home))) {
            catalogue.value("key", "value");
        }

        for (Migration migration : Migration.values()) {
            migration.run(home);
            migration.run(home);
        }

        assertThat(former.resolveSibling("active.json")).hasContent("lease");
        try (Catalogue catalogue = Catalogue.open(HomeFile.STORE.in(home))) {
            assertThat(catalogue.value("key")).contains("value");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-1", "two", "99999999999", "\u00ff"})
    void a_damaged_number_is_not_taken_for_an_old_one(String text) throws IOException {
        Files.writeString(HomeFile.FORMAT.in(home), text);

        assertThatThrownBy(() -> HomeFormat.migrate(home))
                .matches(e -> e instanceof AgentException failure && failure.is(ErrorCode.BAD_FILE))
                .hasMessageContaining("home-format is damaged");
    }

    @Test
    void the_next_number_is_refused() throws IOException {
        Files.writeString(HomeFile.FORMAT.in(home), "" + (CURRENT + 1));

        assertThatThrownBy(() -> HomeFormat.migrate(home))
                .matches(e -> e instanceof AgentException failure && failure.is(ErrorCode.HOME_TOO_NEW));
        assertThat(HomeFile.FORMAT.in(home)).hasContent("" + (CURRENT + 1));
    }

    @Test
    void a_new_catalogue_and_a_migrated_one_bar_earlier_releases() throws Exception {
        Catalogue.open(HomeFile.STORE.in(home)).close();
        assertBarred();

        withSharedFiles(MVMap::clear);
        HomeFormat.migrate(home);
        assertBarred();
    }

    /** An earlier release makes a path of each key as it opens the catalogue. */
    private void assertBarred() throws IOException {
        withSharedFiles(shared -> assertThatThrownBy(
                        () -> shared.keySet().stream().map(home::resolve).toList())
                .isInstanceOf(InvalidPathException.class)
                .hasMessageContaining("needs Fileswarm 0.10.0"));
        try (Catalogue catalogue = Catalogue.open(HomeFile.STORE.in(home))) {
            assertThat(catalogue.shared()).isEmpty();
        }
    }

    private void withSharedFiles(Consumer<MVMap<String, byte[]>> action) {
        try (MVStore store =
                MVStore.open(StoreFile.CATALOGUE.in(HomeFile.STORE.in(home)).toString())) {
            action.accept(store.openMap(
                    "shared",
                    new MVMap.Builder<String, byte[]>()
                            .keyType(StringDataType.INSTANCE)
                            .valueType(ByteArrayDataType.INSTANCE)));
        }
    }

    private Path writeFormerLease(String name) throws IOException {
        Path lease = Files.createDirectories(HomeFile.SUPERVISED.in(home).resolve(name));
        return Files.writeString(lease.resolve("part.json"), "lease");
    }
}
