package dev.fileswarm.agent.cli.command.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.CommandLineRunner;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.content.store.SmallDisk;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.content.tree.displaced.StepProbe;
import dev.fileswarm.agent.huggingface.client.StandInHub;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.platform.files.FileIdentity;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** History keeps a replaced file whatever its size, on whatever disk, and still leaves room for downloads. */
@Tag("slow")
@Tag("history")
@Timeout(600)
class LargeFileHistoryTest extends TwoWritersFixture {
    /** More than is copied to a home on another disk. */
    private static final int FILM_BYTES = 17 << 20;

    private Path film(int seed, int sizeBytes) throws IOException {
        Path film = Files.write(annas.resolve("film"), TestTree.randomBytes(seed, sizeBytes));
        ok(push(anna, annas));
        return Files.copy(film, folder.resolve("film-" + seed));
    }

    private void emptyFilm() throws IOException {
        Files.write(annas.resolve("film"), new byte[0]);
        ok(push(anna, annas, "--allow", "deletion"));
    }

    private Path restore(CommandLineRunner home, String version) {
        Path target = folder.resolve("restored-" + version.replace('/', '-'));
        ok(home.run("get", "--history", artifact + ":" + version, "-o", target.toString(), "--force"));
        return target;
    }

    /** Quicker than AssertJ, which reads one byte at a time. */
    private static void assertSame(Path found, Path expected) throws IOException {
        assertThat(Files.mismatch(found, expected))
                .as("%s and %s", found, expected)
                .isEqualTo(-1);
    }

    private SmallDisk mount(int mib) throws Exception {
        return SmallDisk.mount(Files.createDirectory(folder.resolve("disk")), mib << 10);
    }

    private static List<Path> shelvesIn(Path parent) throws IOException {
        try (Stream<Path> children = Files.list(parent)) {
            return children.filter(path -> path.getFileName().toString().startsWith(".fileswarm-history."))
                    .toList();
        }
    }

    private static List<Long> inodesBelow(Path top) throws IOException {
        List<Long> inodes = new ArrayList<>();
        try (Stream<Path> paths = Files.walk(top)) {
            for (Path path : paths.filter(Files::isRegularFile).toList())
                inodes.add(FileIdentity.of(path).inode());
        }
        return inodes;
    }

    @Test
    void a_file_beyond_the_budget_is_kept_without_a_copy_and_evicts_no_document() throws IOException {
        CommandLineRunner dora = homes.registered("dora");
        Files.writeString(HomeFile.CONFIG.in(dora.home()), "history-size = \"1MiB\"\n", StandardOpenOption.APPEND);
        homes.start(dora, "dora");
        Path doras = folder.resolve("doras");
        for (String text : List.of("one", "two", "three", "four")) {
            Files.writeString(annas.resolve("plan"), text);
            ok(push(anna, annas));
            ok(get(dora, doras));
        }
        Path film = film(1, 2 << 20);
        ok(get(dora, doras));
        long inode = FileIdentity.of(doras.resolve("film")).inode();

        emptyFilm();
        assertThat(ok(get(dora, doras))).doesNotContain("warning");

        assertThat(inodesBelow(dora.home().resolve("store/history"))).contains(inode);
        assertSame(restore(dora, "v6/film"), film);
        assertThat(restore(dora, "v3/plan")).hasContent("two");

        for (int seed = 2; seed <= 4; seed++) {
            film(seed, 2 << 20);
            ok(get(dora, doras));
        }
        assertThat(dora.run("versions", artifact + "/film").out())
                .containsPattern("v9 .* yes")
                .containsPattern("v8 .* no: out of room")
                .containsPattern("v6 .* yes");
        assertThat(failed(dora.run("get", "--history", artifact + ":v8"))).contains("\"film\" (gone for want of room)");
        homes.stop(dora);
        assertThat(dora.run("status").out()).contains("history: 4.", "of 1.0 MiB");
    }

    @Test
    void a_file_that_its_user_has_overwritten_is_not_blamed_on_room() throws Exception {
        CommandLineRunner erin = homes.onlineWithoutPushCache("erin");
        Path erins = Files.createDirectory(folder.resolve("erins"));
        for (String text : List.of("one", "two")) {
            Files.writeString(erins.resolve("plan"), text);
            ok(erin.run("push", erins.toString()));
        }

        assertThat(failed(erin.run("get", "--history", "erin/erins:v1")))
                .contains("lacks files of erin/erins:v1: \"plan\"")
                .doesNotContain("room", "space", " age");
        assertThat(erin.run("versions", "erin/erins/plan").out()).doesNotContain("room");
        assertThat(ok(erin.run("versions", "erin/erins/plan"))).contains("run this command there");
    }

    @Test
    void on_another_disk_it_is_renamed_to_a_private_folder_that_is_never_shared_and_goes_with_its_history()
            throws Exception {
        Path film = film(1, FILM_BYTES);
        try (SmallDisk _ = mount(100)) {
            Path parent = Files.createDirectory(folder.resolve("disk/projects"));
            ok(get(ben, parent.resolve("copy")));
            long inode = FileIdentity.of(parent.resolve("copy/film")).inode();
            emptyFilm();
            ok(get(ben, parent.resolve("copy")));

            Path shelf = shelvesIn(parent).getFirst();
            assertThat(inodesBelow(shelf)).containsExactly(inode);
            assertThat(FileAccess.current().isOpenToOthers(shelf)).isFalse();
            assertThat(ben.run("status").out()).contains("17.0 MiB of it in " + shelf);
            assertSame(restore(ben, "v2/film"), film);
            assertThat(ben.run("push", parent.toString(), "--dry-run").out())
                    .contains("copy/plan")
                    .doesNotContain("fileswarm-history");
            try (Stream<Path> kept = Files.walk(shelf)) {
                Path file = kept.filter(Files::isRegularFile).findFirst().orElseThrow();
                failed(ben.run("offer", file.toString(), "--allow", file.toString()));
            }
            failed(ben.run("push", shelf.toString(), "leak"));

            Path moved = Files.move(parent, folder.resolve("disk/archive"));
            assertThat(failed(ben.run("get", "--history", artifact + ":v2/film")))
                    .contains("history has files in " + shelf + ", which is missing")
                    .doesNotContain("room");
            ok(get(ben, moved.resolve("copy")));
            assertSame(restore(ben, "v2/film"), film);

            ok(ben.run("withdraw", "--forget", artifact + ":v2"));
            assertThat(moved.toFile().list()).containsExactly("copy");
        }
    }

    @Test
    void a_folder_that_is_a_mount_point_has_it_inside() throws Exception {
        Path film = film(1, FILM_BYTES);
        try (SmallDisk _ = mount(100)) {
            Path copy = folder.resolve("disk");
            ok(get(ben, copy));
            Files.writeString(copy.resolve("film"), "edit", StandardOpenOption.APPEND);
            Path edit = Files.copy(copy.resolve("film"), folder.resolve("edit"));

            Matcher advice = Pattern.compile("get --history (\\w+) -o my-film").matcher(ok(get(ben, copy, "--force")));

            assertThat(advice.find()).isTrue();
            assertSame(copy.resolve("film"), film);
            assertThat(shelvesIn(copy)).hasSize(1);
            ok(ben.run("get", "--history", advice.group(1), "-o", folder + "/mine"));
            assertSame(folder.resolve("mine"), edit);
            ok(push(ben, copy));
            assertThat(latest()).isEqualTo(2);
            ok(ben.run("withdraw", "--forget", artifact));
            assertThat(shelvesIn(copy)).isEmpty();
        }
    }

    @Test
    void an_update_that_is_cut_short_at_any_step_still_keeps_it() throws Exception {
        Path film = Files.write(folder.resolve("film"), TestTree.randomBytes(1, FILM_BYTES));
        Files.copy(film, annas.resolve("film"));
        ok(push(anna, annas, "--snapshot"));
        emptyFilm();
        try (SmallDisk _ = mount(100)) {
            Path copy = folder.resolve("disk/copy");
            for (int last = 1; ; last++) {
                ok(ben.run("withdraw", "--forget", artifact));
                Folders.deleteRecursively(copy);
                ok(ben.run("get", artifact + ":v2", "-o", copy.toString()));
                AtomicInteger left = new AtomicInteger(last);
                try (Closeable _ = StepProbe.listen(copy, _ -> {
                    if (left.decrementAndGet() <= 0) throw new IllegalStateException("killed");
                })) {
                    get(ben, copy);
                }

                // History needs no further update to restore or erase what that one has displaced.
                assertSame(restore(ben, "v2/film"), film);
                assertThat(copy.toFile().list()).noneMatch(name -> name.startsWith(".displaced"));
                ok(get(ben, copy));

                assertThat(copy.toFile().list()).containsExactlyInAnyOrder("film", "notes", "plan", "test", "train");
                assertThat(ben.run("versions", artifact + "/film").out()).containsPattern("v2 .* yes");
                if (left.get() > 0) break;
            }
        }
    }

    @Test
    void a_model_that_is_updated_again_and_again_gives_way_and_the_last_of_the_day_only_on_request() throws Exception {
        try (SmallDisk _ = mount(76)) {
            Path copy = folder.resolve("disk/copy");
            List<Path> films = new ArrayList<>();
            for (int seed = 2; seed <= 7; seed++) {
                films.add(film(seed, FILM_BYTES));
                ok(get(ben, copy));
            }
            assertSame(restore(ben, "v2/film"), films.getFirst());
            assertSame(restore(ben, "v6/film"), films.get(4));

            Files.write(folder.resolve("disk/other"), new byte[7 << 20]);
            Path larger = film(8, FILM_BYTES + (2 << 20));
            assertThat(get(ben, copy, "--json").err())
                    .contains("history-in-the-way", artifact + "/film", "--allow history");
            failed(get(typing(ben, ""), copy));
            assertSame(copy.resolve("film"), films.getLast());
            assertSame(restore(ben, "v2/film"), films.getFirst());

            assertThat(ok(get(typing(ben, "y"), copy))).contains("Go on?");
            assertSame(copy.resolve("film"), larger);
            assertThat(ben.run("versions", artifact + "/film").out())
                    .containsPattern("v7 .* yes")
                    .containsPattern("v2 .* no: out of room");

            film(9, 2 * FILM_BYTES);
            failed(get(ben, copy));
            ok(get(ben, copy, "--allow", "history"));
            ok(ben.run("withdraw", "--forget", artifact));
        }
    }

    @Test
    void a_snapshot_and_an_import_get_the_room_of_older_files() throws Exception {
        ok(anna.run("offer", Files.writeString(folder.resolve("tiny"), "new").toString()));
        try (SmallDisk _ = mount(32);
                StandInHub hub = new StandInHub()) {
            CommandLineRunner gus = new CommandLineRunner(folder.resolve("disk"))
                    .with("FILESWARM_TRACKER", homes.tracker().url())
                    .with("HF_ENDPOINT", hub.url());
            ok(gus.run("register", "gus"));
            homes.start(gus, "gus");
            try {
                for (int seed = 1; seed <= 6; seed++) {
                    Path target = Files.write(folder.resolve("disk/data"), TestTree.randomBytes(seed, 4 << 20));
                    ok(gus.run("get", "tiny", "-o", target.toString(), "--force"));
                }
                hub.commit("org/model", "main", Map.of("weights.txt", "w".repeat(9 << 20)));

                ok(gus.run("import", "hf://org/model"));
                Path data = Files.write(folder.resolve("data"), TestTree.randomBytes(7, 9 << 20));
                ok(gus.run("push", data.toString(), "--snapshot"));

                Files.write(data, TestTree.randomBytes(8, 9 << 20));
                assertThat(failed(gus.run("push", data.toString(), "--snapshot")))
                        .contains("only if history gives up", "gus/overwritten-files/data");
            } finally {
                homes.stop(gus);
            }
        }
    }

    @Test
    void a_renamed_folder_comes_back_from_its_new_place_and_is_not_stored_twice() throws Exception {
        Files.createDirectories(annas.resolve("train/empty"));
        Path film = Files.write(folder.resolve("film"), TestTree.randomBytes(1, 2 << 20));
        CommandLineRunner fred = homes.onlineWithoutPushCache("fred");
        ok(anna.run("writers", artifact, "add", "fred"));
        Files.copy(film, annas.resolve("train/film"));
        ok(push(anna, annas));
        Path freds = folder.resolve("freds");
        ok(get(fred, freds));
        ok(get(ben, bens));
        Map<?, ?> before = TestTree.describe(annas);

        Files.move(freds.resolve("train"), freds.resolve("training"));
        assertSame(restore(fred, "v2/train/film"), film);
        ok(push(fred, freds));
        ok(get(ben, bens));

        for (CommandLineRunner home : List.of(fred, ben)) {
            Path restored = restore(home, "v2");
            assertThat(TestTree.describe(restored)).isEqualTo(before);
            assertThat(restored.resolve("train/empty")).isEmptyDirectory();
            Folders.deleteRecursively(restored);
        }
        try (Stream<Path> kept = Files.list(ben.home().resolve("store/history/" + artifact.replace('/', '+')))) {
            assertThat(kept).noneMatch(file -> file.toFile().length() == 2 << 20);
        }
    }

    @Test
    void a_deleted_folder_comes_back_with_its_empty_folders() throws Exception {
        shell("cd annas; mkdir -p train/out/logs inbox");
        ok(push(anna, annas));
        shell("cd annas; rm -r train inbox");
        ok(push(anna, annas));

        ok(anna.run("get", "--history", annas + "/train"));
        assertThat(annas.resolve("train/c")).hasContent("c");
        assertThat(annas.resolve("train/out/logs")).isEmptyDirectory();
        assertThat(annas.resolve("inbox")).doesNotExist();

        ok(anna.run("get", "--history", annas + "/inbox"));
        assertThat(annas.resolve("inbox")).isEmptyDirectory();
        assertThat(failed(anna.run("get", "--history", annas + "/inbox"))).contains("no deleted file");
    }

    @Test
    void an_offered_file_that_force_overwrites_is_kept_too() throws Exception {
        ok(anna.run("offer", Files.writeString(folder.resolve("cut.mp4"), "new").toString()));
        try (SmallDisk _ = mount(40)) {
            for (Path parent : List.of(folder.resolve("parent"), folder.resolve("disk"))) {
                byte[] former = TestTree.randomBytes(parent.hashCode(), FILM_BYTES);
                Path target = Files.write(parent.resolve("cut.mp4"), former);
                Files.setPosixFilePermissions(target, PosixFilePermissions.fromString("rw-r-----"));

                String notes = ok(ben.run("get", "cut.mp4", "-o", target.toString(), "--force"));

                assertThat(target).hasContent("new");
                assertThat(FileAccess.current().permissionsOf(target)).isEqualTo(0640);
                Matcher advice = Pattern.compile("get --history (\\w+)").matcher(notes);
                assertThat(advice.find()).as(notes).isTrue();
                ok(ben.run("get", "--history", advice.group(1), "-o", folder + "/back", "--force"));
                assertThat(Arrays.mismatch(Files.readAllBytes(folder.resolve("back")), former))
                        .isEqualTo(-1);
            }
            ok(ben.run("withdraw", "--forget", "ben/overwritten-files"));
            assertThat(folder.resolve("disk").toFile().list()).containsExactly("cut.mp4");
        }
    }

    @Test
    void a_file_that_a_program_opens_during_the_download_is_not_overwritten() throws Exception {
        ok(anna.run("offer", Files.writeString(folder.resolve("late.db"), "new").toString()));
        Path target = Files.writeString(folder.resolve("parent/late.db"), "mine");
        List<Process> writers = new CopyOnWriteArrayList<>();
        homes.tracker().beforeAnswering = request -> {
            boolean hasBegun = target.getParent().toFile().list((_, name) -> name.endsWith(".part")).length > 0;
            if (hasBegun && writers.isEmpty())
                writers.add(assertDoesNotThrow(() -> new ProcessBuilder("cat")
                        .redirectOutput(ProcessBuilder.Redirect.appendTo(target.toFile()))
                        .start()));
        };
        try {
            assertThat(failed(ben.run("get", "late.db", "-o", target.toString(), "--force")))
                    .contains("a program has " + target);
        } finally {
            homes.tracker().beforeAnswering = _ -> {};
            writers.forEach(Process::destroy);
        }
        assertThat(target).hasContent("mine");
    }

    @Test
    void a_file_that_history_cannot_take_stays_in_its_folder() throws IOException {
        Files.writeString(annas.resolve("plan"), "second");
        ok(push(anna, annas));
        Path log = ben.home().resolve("store/history/" + artifact.replace('/', '+') + "/log");
        Files.delete(log);
        Files.createDirectory(log);

        String notes = ok(get(ben, bens));

        Files.delete(log);
        assertThat(notes).contains("history cannot take the former data", "plan (conflict, ben)");
        assertThat(bens.resolve("plan")).hasContent("second");
        assertThat(bens.resolve("plan (conflict, ben)")).hasContent("plan");
    }
}
