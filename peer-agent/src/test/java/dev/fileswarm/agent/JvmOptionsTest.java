package dev.fileswarm.agent;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the names that no compiler sees. The JVM ignores a pattern that matches nothing, so a renamed method would only become slow. */
class JvmOptionsTest {
    private static final List<Path> CLASS_FOLDERS =
            List.of(Path.of("target/classes"), Path.of("target/test-classes"), Path.of(URI.create("jrt:/java.base")));

    static Stream<String> methodPatterns() throws IOException {
        return find("-XX:CompileCommand=\\w+,([^,\\s]+)", Path.of("../packaging/lib/jvm")).stream()
                .distinct();
    }

    @ParameterizedTest
    @MethodSource("methodPatterns")
    void each_compile_command_matches_a_method(String pattern) throws IOException {
        String[] classAndMethod = pattern.split("::", 2);
        List<String> methods = new ArrayList<>();
        for (Path file : classFiles(classAndMethod[0]))
            ClassFile.of()
                    .parse(file)
                    .methods()
                    .forEach(method -> methods.add(method.methodName().stringValue()));

        assertThat(methods).as(pattern).anyMatch(name -> matches(classAndMethod[1], name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"pom.xml", "src/main/resources", "../packaging", "../benchmarks"})
    void the_classes_named_in_scripts_and_settings_exist(Path place) throws IOException {
        List<String> names = find("(dev\\.fileswarm\\.agent[a-z.]*\\.[A-Z]\\w*)", place);

        assertThat(names).isNotEmpty();
        for (String name : names) assertThat(classFiles(name)).as(name).isNotEmpty();
    }

    /** Returns the first group of each match in a file, or in the files below a folder. */
    private static List<String> find(String regex, Path place) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        List<String> found = new ArrayList<>();
        for (Path file : filesIn(place))
            pattern.matcher(Files.readString(file, ISO_8859_1)).results().forEach(match -> found.add(match.group(1)));
        return found;
    }

    private static List<Path> classFiles(String pattern) throws IOException {
        String path = pattern.replace('.', '/');
        List<Path> found = new ArrayList<>();
        for (Path root : CLASS_FOLDERS) {
            for (Path file : filesIn(root.resolve(path.substring(0, path.lastIndexOf('/'))))) {
                if (matches(path + ".class", root.relativize(file).toString().replace('\\', '/'))) found.add(file);
            }
        }
        return found;
    }

    private static List<Path> filesIn(Path place) throws IOException {
        if (!Files.exists(place)) return List.of();
        try (Stream<Path> paths = Files.walk(place)) {
            return paths.filter(Files::isRegularFile).toList();
        }
    }

    private static boolean matches(String glob, String name) {
        return name.matches(Pattern.quote(glob).replace("*", "\\E.*\\Q"));
    }
}
