package dev.fileswarm.agent.content.tree;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ModesTest {
    @Test
    void a_few_unusual_paths_and_a_folder_full_of_them_are_exact() {
        Modes.Builder builder = new Modes.Builder();
        for (int number = 0; number < 5_000; number++) {
            builder.addFile("open" + number % 10 + "/" + number, number % 2 == 0 ? 0644 : 0755);
            builder.addFile("keys/" + number, 0600);
        }
        builder.addFile("open1/shared", 0664);

        Modes.Table files = builder.build(true).files();
        assertThat(files).isEqualTo(new Modes.Table(0755, Map.of("keys/", 0700, "open1/shared", 0775)));
        assertThat(files.of("keys/7")).isEqualTo(0700);
    }

    @Test
    void the_record_stays_small_and_never_adds_a_permission() {
        int[] choices = {0700, 0750, 0755, 0775, 0705, 0555};
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            Map<String, Integer> actual = new HashMap<>();
            for (int mode : choices) {
                int folders = 1 << random.nextInt(11);
                for (int count = 1 << random.nextInt(11); count > 0; count--)
                    actual.put(random.nextInt(folders) + "/" + actual.size(), mode);
            }
            Modes.Builder builder = new Modes.Builder();
            actual.keySet().stream()
                    .filter(_ -> random.nextInt(8) == 0)
                    .forEach(changed -> builder.addFile(changed, choices[random.nextInt(choices.length)]));
            actual.forEach(builder::addFile);

            Modes modes = builder.build(random.nextBoolean());
            assertThat(modes.files().others()).hasSizeLessThanOrEqualTo(choices.length * Modes.MAX_NAMED);
            for (Modes.Table files :
                    List.of(modes.files(), modes.and(modes.exceptions()).files()))
                assertThat(actual.entrySet()).allMatch(file -> (files.of(file.getKey()) & ~file.getValue()) == 0);
        }
    }
}
