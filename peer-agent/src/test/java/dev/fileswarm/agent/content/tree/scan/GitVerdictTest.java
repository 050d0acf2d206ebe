package dev.fileswarm.agent.content.tree.scan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.Seeds;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the rules with {@code git check-ignore}. */
@Needs(Ability.POSIX_PROGRAMS)
class GitVerdictTest {
    private static final List<String> NAMES =
            List.of("a", "b", "ab", "a.c", "a b", "a ", "#a", "!a", "-", "]", "[a]", "a\r", "*", "7", "a\\b");

    /** Git reads two stars in the middle of a name differently from release to release, so they stand alone. */
    private static final List<String> PIECES = List.of(
            "a",
            "a",
            "b",
            "b",
            ".",
            "c",
            " ",
            "\\ ",
            "\\#",
            "#",
            "!",
            "\\!",
            "?",
            "-",
            "\r",
            "\\",
            "[",
            "]",
            "[ab]",
            "[!a]",
            "[^/]",
            "[a/]",
            "[a-c]",
            "[c-a]",
            "[]-]",
            "[\r]",
            "[[:digit:]]",
            "[[:a]",
            "[[:no:]]",
            "\\[a]",
            "\\*",
            "\\/",
            "a*",
            "?*");

    @TempDir
    Path root;

    private final List<String> paths = new ArrayList<>();

    @ParameterizedTest
    @Seeds(20)
    void random_gitignore_files_get_the_verdicts_of_git(long seed) throws Exception {
        Random random = new Random(seed);
        write(".fileswarmignore", "#gitignore: yes\n");
        for (int project = 0; project < 60; project++) {
            List<String> folders = List.of("p" + project, "p" + project + "/a", "p" + project + "/a/b");
            for (String folder : folders) {
                write(folder + "/.gitignore", randomLines(random));
                for (int count = 0; count < 4; count++) add(folder + "/" + any(random, NAMES), folders);
            }
        }
        assertVerdictsOfGit();
    }

    private void add(String path, List<String> folders) throws IOException {
        if (!folders.contains(path)) write(path, "");
    }

    private static String randomLines(Random random) {
        StringBuilder text = new StringBuilder();
        for (int lines = random.nextInt(7); lines > 0; lines--) {
            text.append(any(random, List.of("", "", "", "", "!", "!", "/", "!/", "./")));
            text.append(Stream.generate(() -> randomName(random))
                    .limit(any(random, List.of(1, 1, 1, 2, 2, 3)))
                    .collect(Collectors.joining("/")));
            text.append(any(random, List.of("\n", "\n", "\n", "\r\n", "/\n", "  \n", "/ \r\n")));
        }
        return text.toString();
    }

    private static String randomName(Random random) {
        return switch (random.nextInt(6)) {
            case 0 -> any(random, List.of("*", "**", "***", ""));
            case 1 -> any(random, NAMES);
            case 2, 3 -> any(random, PIECES);
            default -> any(random, PIECES) + any(random, PIECES);
        };
    }

    private static <T> T any(Random random, List<T> options) {
        return options.get(random.nextInt(options.size()));
    }

    @ParameterizedTest
    @ValueSource(strings = {".gitignore", ".fileswarmignore"})
    void the_odd_lines_of_templates_get_the_verdicts_of_git(String name) throws Exception {
        String lines = """
            # Finder's icon ends in a carriage return.
            Icon[\r]
            Thumb\r\r
            \\#*\\#
            .\\#*
            [Oo]ut/
            *.py[cod]
            *$py.class
            [._]*.s[a-v][a-z]
            **/[Pp]acks/*
            !**/[Pp]acks/keep/
            /logs/[^/]*.txt
            Saved\\ Files/
            *.tmp   # no comment
             indented
            data/
            """;
        write(".gitignore", lines);
        write(".fileswarmignore", name.equals(".gitignore") ? "#gitignore: yes\n" : lines);
        for (String path : List.of(
                "Icon\r",
                "Icon",
                "Thumb\r",
                "Thumb",
                "#a#",
                ".#a",
                "x/Out/a",
                "out",
                "a.pyc",
                "a$py.class",
                "_a.sap",
                "x/packs/a",
                "x/packs/keep/a",
                "logs/a.txt",
                "logs/x/a.txt",
                "Saved Files/a",
                "a.tmp",
                " indented",
                "indented",
                "data/a")) write(path, "");

        assertVerdictsOfGit();
    }

    private void write(String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        Files.writeString(root.resolve(path), text);
        if (!path.endsWith("ignore") && !paths.contains(path)) paths.add(path);
    }

    private void assertVerdictsOfGit() throws Exception {
        git("init", "--quiet", "--template=");
        Files.writeString(root.resolve(".git/paths"), String.join("\0", paths) + "\0");
        List<String> ignored = List.of(git("check-ignore", "-z", "--stdin").split("\0"));
        IgnoreRules rules = new IgnoreRules(root, ScanOptions.DEFAULT);

        assertThat(ignored).hasSizeBetween(paths.size() / 10, paths.size() * 9 / 10);
        for (String path : paths)
            assertThat(rules.reasonIfNew(path, /* isFolder= */ false).isPresent())
                    .as(() -> TreePaths.quote(path) + " under " + linesAbove(path))
                    .isEqualTo(ignored.contains(path));
    }

    private List<String> linesAbove(String path) {
        return Stream.iterate(root.resolve(path).getParent(), folder -> folder.startsWith(root), Path::getParent)
                .map(folder -> folder.resolve(".gitignore"))
                .filter(Files::exists)
                .map(file -> TreePaths.quote(Assertions.contentOf(file.toFile())))
                .toList();
    }

    private String git(String... arguments) throws Exception {
        ProcessBuilder git = new ProcessBuilder(
                        "git", "-c", "core.ignoreCase=false", "-c", "core.excludesFile=/dev/null")
                .directory(root.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        git.command().addAll(List.of(arguments));
        git.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        if (Files.exists(root.resolve(".git/paths")))
            git.redirectInput(root.resolve(".git/paths").toFile());
        Process process = git.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        return output;
    }
}
