package dev.fileswarm.agent.cli.command.share;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.CommandLineRunner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every way out of history gives back no more permissions than there were. The tests assume a umask of 022. */
@Tag("slow")
@Tag("history")
class RestoredModesTest extends TwoWritersFixture {
    private static final String[] PATHS = {"key", "run", "frozen", "vault", "vault/in", "vault/in/memo", "void", "plan"
    };
    private static final String MODES = "600 700 444 700 755 644 750 644";

    /** Makes v2, which has the {@link #PATHS}. */
    private void pushRestrictedFiles() throws Exception {
        shell("""
        cd annas; mkdir -p vault/in void; for name in key run frozen vault/in/memo; do echo $name > $name; done
        chmod 600 key; chmod 700 run vault; chmod 444 frozen; chmod 750 void""");
        ok(push(anna, annas, "--allow", "restricted"));
    }

    /** Also makes v3, which lacks them. */
    private void pushAndDeleteRestrictedFiles() throws Exception {
        pushRestrictedFiles();
        shell("cd annas; rm -rf key run frozen vault void");
        ok(push(anna, annas));
    }

    private static String modes(Path root, String... paths) throws IOException {
        StringBuilder modes = new StringBuilder();
        for (String path : paths)
            modes.append(" %o".formatted((int) Files.getAttribute(root.resolve(path), "unix:mode") & 0777));
        return modes.toString().strip();
    }

    private String restore(CommandLineRunner home, String source, Path target, String... options) {
        return ok(run(home, options, "get", artifact + ":" + source, "-o", target.toString()));
    }

    @Test
    void deleted_files_and_folders_come_back_with_their_modes() throws Exception {
        pushAndDeleteRestrictedFiles();

        restore(anna, "v2", folder.resolve("unserved"), "--history");
        assertThat(modes(folder.resolve("unserved"), PATHS)).isEqualTo(MODES);
        restore(anna, "v2", folder.resolve("whole"));
        assertThat(modes(folder.resolve("whole"), PATHS)).isEqualTo(MODES);
        for (String path : new String[] {"key", "run", "frozen", "vault", "void"})
            restore(anna, "v2/" + path, annas.resolve(path));
        assertThat(modes(annas, PATHS)).isEqualTo(MODES);
    }

    @Test
    void an_earlier_version_has_them_even_if_another_machine_serves_it() throws Exception {
        pushRestrictedFiles();
        ok(get(ben, bens));
        shell("cd annas; rm -rf key run frozen vault void");
        ok(push(anna, annas));

        restore(anna, "v2", folder.resolve("whole"));
        assertThat(modes(folder.resolve("whole"), PATHS)).isEqualTo(MODES);
        restore(anna, "v2", annas, "--force");
        assertThat(modes(annas, PATHS)).isEqualTo(MODES);
    }

    @Test
    void a_tar_stream_has_them() throws Exception {
        pushAndDeleteRestrictedFiles();

        Files.writeString(
                folder.resolve("old.tar"),
                anna.run("get", "--history", artifact + ":v2", "-o", "-").out());
        shell("mkdir old; tar xpf old.tar -C old --strip-components=1");
        assertThat(modes(folder.resolve("old"), PATHS)).isEqualTo(MODES);
    }

    @Test
    void a_file_of_a_private_folder_stays_private_wherever_it_goes() throws Exception {
        pushAndDeleteRestrictedFiles();

        restore(anna, "v2/vault/in/memo", annas.resolve("vault/in/memo"));
        assertThat(modes(annas, "vault", "vault/in", "vault/in/memo")).isEqualTo("700 755 644");
        restore(anna, "v2/vault/in/memo", annas.resolve("test/new/memo"), "--history");
        assertThat(modes(annas, "test", "test/new", "test/new/memo")).isEqualTo("755 755 600");
    }

    @Test
    void over_an_existing_file_the_stricter_mode_counts() throws Exception {
        pushRestrictedFiles();
        shell("cd annas; echo other | tee key run plan; chmod 644 key run; chmod 600 plan");
        ok(push(anna, annas, "--allow", "plan"));
        shell("cd annas; echo mine > key; chmod 640 key");

        restore(anna, "v2/key", annas.resolve("key"), "--keep-both");
        for (String path : new String[] {"run", "plan"}) restore(anna, "v2/" + path, annas.resolve(path), "--force");
        assertThat(modes(annas, "key", "key (conflict, anna)", "run", "plan")).isEqualTo("600 640 700 600");
    }

    @Test
    void an_update_records_the_modes_of_what_it_removes_and_discards() throws Exception {
        shell("cd parent/bens; chmod 600 notes; chmod 700 train; echo mine > plan; chmod 640 plan");
        shell("rm -r annas/train annas/notes");
        ok(push(anna, annas));
        Matcher id = Pattern.compile("get --history (\\p{XDigit}{12}) ").matcher(ok(get(ben, bens, "--force")));
        assertThat(id.find()).isTrue();

        ok(ben.run("get", "--history", id.group(1), "-o", folder.resolve("edit").toString()));
        restore(ben, "v1", folder.resolve("old"), "--history");
        assertThat(modes(folder, "edit", "old/notes", "old/train", "old/test/a"))
                .isEqualTo("640 600 700 644");
    }

    @Test
    void a_download_restores_a_deleted_private_file_but_copies_the_last_version_as_usual() throws Exception {
        pushRestrictedFiles();
        ok(get(ben, bens));
        Files.writeString(bens.resolve("plan"), "by ben");
        ok(push(ben, bens));
        Files.delete(annas.resolve("key"));

        ok(get(anna, annas, "--force"));
        ok(get(anna, folder.resolve("copy")));
        assertThat(modes(folder, "annas/key", "copy/key")).isEqualTo("600 644");
    }

    @Test
    void a_mode_that_became_stricter_later_counts() throws Exception {
        shell("chmod 600 annas/plan; echo more >> annas/notes");
        ok(push(anna, annas));
        Files.delete(annas.resolve("plan"));

        restore(anna, "v1/plan", annas.resolve("plan"));
        assertThat(modes(annas, "plan")).isEqualTo("600");
    }

    @Test
    void history_without_modes_gives_new_files_to_their_owner_alone() throws Exception {
        pushAndDeleteRestrictedFiles();
        homes.stop(anna);
        Path log = anna.home().resolve("store/history", artifact.replace('/', '+'), "log");
        Files.writeString(log, asReleased(log));
        homes.start(anna, "anna");
        Files.writeString(annas.resolve("plan"), "edited");

        assertThat(restore(anna, "v2", folder.resolve("old"), "--history")).contains("no record of the permissions");
        assertThat(modes(folder.resolve("old"), PATHS)).isEqualTo("600 700 600 700 700 600 700 600");
        assertThat(modes(log.getParent(), ".", "..")).isEqualTo("700 700");
        restore(anna, "v2/notes", annas.resolve("plan"), "--force");
        assertThat(modes(annas, "plan")).isEqualTo("644");
    }

    /** Returns the log without what release 0.8.0 did not write. */
    private static String asReleased(Path log) throws IOException {
        try (Stream<String> lines = Files.lines(log)) {
            return lines.filter(line -> line.contains("\"step\":") || line.contains("\"file\":"))
                    .map(line -> line.substring(line.indexOf(' ') + 1).replaceAll(",\"mode\":\\d+", ""))
                    .map(json -> {
                        CRC32C crc = new CRC32C();
                        crc.update(json.getBytes(StandardCharsets.UTF_8));
                        return "%08x %s\n".formatted(crc.getValue(), json);
                    })
                    .collect(Collectors.joining());
        }
    }
}
