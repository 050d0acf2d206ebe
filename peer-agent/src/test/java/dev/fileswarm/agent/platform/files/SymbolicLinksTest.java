package dev.fileswarm.agent.platform.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.OnEveryPlatform;
import dev.fileswarm.agent.platform.Platform;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@OnEveryPlatform
@Needs(Ability.SYMBOLIC_LINKS)
class SymbolicLinksTest {
    private final SymbolicLinks links;

    @TempDir
    Path folder;

    SymbolicLinksTest(Platform platform) {
        this.links = SymbolicLinks.of(platform);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lib", "lib/", "a//é", "./a/.", "-f/", "$HOME/ '*\"\n/"})
    void a_link_gets_its_target_byte_for_byte(String target) throws IOException {
        Path link = folder.resolve("link");

        links.create(link, target);

        assertThat(Files.readSymbolicLink(link)).hasToString(target);
        assertThatThrownBy(() -> links.create(link, target)).isInstanceOf(FileAlreadyExistsException.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lib", "lib/"})
    void nothing_is_replaced_and_no_link_is_made_inside_a_folder(String target) throws IOException {
        Path file = Files.writeString(folder.resolve("file"), "text");
        Path inner = Files.createDirectory(folder.resolve("inner"));
        Path toInner = Files.createSymbolicLink(folder.resolve("to-inner"), inner);

        for (Path taken : List.of(file, inner, toInner))
            assertThatThrownBy(() -> links.create(taken, target)).isInstanceOf(FileAlreadyExistsException.class);
        assertThatThrownBy(() -> links.create(folder.resolve("missing/link"), target))
                .isInstanceOf(NoSuchFileException.class);

        assertThat(file).hasContent("text");
        assertThat(inner).isEmptyDirectory();
    }

    @Test
    void an_interrupt_does_not_end_the_call_and_stays_set() throws IOException {
        Thread.currentThread().interrupt();
        try {
            links.create(folder.resolve("link"), "lib/");
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }

        assertThat(Files.readSymbolicLink(folder.resolve("link"))).hasToString("lib/");
    }
}
