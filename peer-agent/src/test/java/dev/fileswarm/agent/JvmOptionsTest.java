package dev.fileswarm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class JvmOptionsTest {
    /** The JVM ignores a pattern that matches nothing, so a renamed method would only become slow. */
    @Test
    void the_methods_that_the_launcher_compiles_early_exist() throws Exception {
        String options = Files.readString(Path.of("../packaging/lib/jvm/transfer.args"));
        List<MatchResult> patterns = Pattern.compile("(dev\\.fileswarm[\\w.]+)::(\\w+|\\*)")
                .matcher(options)
                .results()
                .toList();

        assertThat(patterns).isNotEmpty();
        for (MatchResult pattern : patterns) {
            Class<?> type = Class.forName(pattern.group(1), false, getClass().getClassLoader());
            if (!pattern.group(2).equals("*"))
                assertThat(type.getDeclaredMethods())
                        .extracting(Method::getName)
                        .contains(pattern.group(2));
        }
    }
}
