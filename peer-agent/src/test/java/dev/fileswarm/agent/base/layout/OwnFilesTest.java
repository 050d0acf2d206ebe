package dev.fileswarm.agent.base.layout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnFilesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            key config.toml key.1f0c .session.json4711.tmp          | history.txt keys .notes4711.tmp join-link
            key cluster.json imports/model/weights                  | as/ben/report.pdf
            store/catalogue.mv config.toml subscriptions.json       | store.csv
            .fileswarm/config.toml                                  | config.toml session.json cluster.json log/a store/b
            operator-token operator-token.former join-link.new      | key notes.new
            last-start addresses private-key.pem                    | other/addresses other/certificate.pem
            store.journal store.journal.new store.lock              | README
            """)
    void own_files_are_told_from_the_users_beside_them(String own, String others, @TempDir Path folder)
            throws IOException {
        for (String path : (own + " " + others).split(" ", -1)) {
            Files.createDirectories(folder.resolve(path).getParent());
            Files.createFile(folder.resolve(path));
        }

        assertThat(own.split(" ", -1)).allMatch(path -> OwnFiles.hold(folder.resolve(path)));
        assertThat(others.split(" ", -1)).noneMatch(path -> OwnFiles.hold(folder.resolve(path)));
    }

    @Test
    void the_manual_describes_every_file_of_a_home() throws IOException {
        String page = Files.readString(Path.of("../docs/reference/settings.md"));
        String section = page.substring(page.indexOf("## Home folder")).replace("/`", "`");

        assertThat(HomeFile.values())
                .allMatch(file ->
                        section.contains("`" + Path.of(file.relativePath()).getFileName() + "`"));
    }
}
