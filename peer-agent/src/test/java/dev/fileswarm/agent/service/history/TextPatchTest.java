package dev.fileswarm.agent.service.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.TreeEntry;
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
    void git_applies_random_changes_and_a_reordering_beyond_the_limit() throws Exception {
        Random random = new Random(1);
        Map<String, String> expected = new TreeMap<>();
        StringBuilder patch = new StringBuilder();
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
            if (!before.equals(after)) patch.append(TextPatch.of(new EntryPair(file, file), before, after));
        }
        Files.writeString(folder.resolve("patch"), patch);

        Process git = new ProcessBuilder("sh", "-ec", "git init -q; git apply --whitespace=nowarn patch")
                .directory(folder.toFile())
                .start();
        assertThat(git.getErrorStream()).hasContent("");
        assertThat(git.waitFor()).isZero();
        expected.forEach(
                (name, text) -> assertThat(folder.resolve(name)).content().isEqualTo(text));
    }
}
