package dev.fileswarm.agent.service.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.base.time.Carriers;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TextPatchTest {
    @TempDir
    Path folder;

    @Test
    void an_interrupt_ends_a_comparison() {
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> TextPatch.hunks(digits(1, 5_000), digits(2, 5_000)))
                    .isInstanceOf(InterruptedException.class);
        } finally {
            Thread.interrupted();
        }
    }

    @Test
    void a_comparison_lets_other_threads_run() throws Exception {
        String before = digits(1, 3_000);
        String after = digits(2, 3_000);
        Carriers.assertSharedBy(() -> TextPatch.hunks(before, after));
    }

    private static String digits(int seed, int lines) {
        return new Random(seed)
                .ints(lines, 0, 10)
                .mapToObj(digit -> digit + "\n")
                .collect(Collectors.joining());
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void git_applies_random_changes_and_a_reordering_beyond_the_limit() throws Exception {
        Random random = new Random(1);
        Map<String, String> expected = new TreeMap<>();
        ByteArrayOutputStream patch = new ByteArrayOutputStream();
        for (int number = 0; number < 300; number++) {
            int lines = number == 0 ? 100_000 : random.nextInt(40);
            List<String> text = random.ints(lines, 0, 1 + lines / 4)
                    .mapToObj(line -> line == 0 ? "" : "line " + line)
                    .collect(Collectors.toCollection(ArrayList::new));
            String before = String.join("\n", text);
            for (int edit = 0; edit < 1 + lines / 8; edit++) text.add(random.nextInt(text.size() + 1), "line " + edit);
            text.removeIf(_ -> random.nextInt(10) == 0);
            String after = String.join("\n", text);
            TreeEntry.File file = new TreeEntry.File("f" + number, false, new StreamHasher().finish(), 0, 0);
            Files.writeString(folder.resolve(file.path()), before);
            expected.put(file.path(), after);
            if (!before.equals(after))
                patch.writeBytes(TextPatch.of(
                        new EntryPair(file, file),
                        before.getBytes(StandardCharsets.UTF_8),
                        after.getBytes(StandardCharsets.UTF_8)));
        }
        Files.write(folder.resolve("patch"), patch.toByteArray());

        Process git = new ProcessBuilder("sh", "-ec", "git init -q; git apply --whitespace=nowarn patch")
                .directory(folder.toFile())
                .start();
        assertThat(git.getErrorStream()).hasContent("");
        assertThat(git.waitFor()).isZero();
        expected.forEach(
                (name, text) -> assertThat(folder.resolve(name)).content().isEqualTo(text));
    }
}
