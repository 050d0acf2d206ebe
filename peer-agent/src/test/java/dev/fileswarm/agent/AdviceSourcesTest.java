package dev.fileswarm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command in a plain string would be printed without the reader's home and tracker. */
class AdviceSourcesTest {
    private static final Pattern COMMAND = Pattern.compile("(?<![\\w/.])fileswarm ");
    private static final Pattern REPETITION = Pattern.compile("(repeat|run) the (same )?command");

    /** A file with neither word, other than in the name of a package, has no advice and is not parsed. */
    private static final Pattern WORDS = Pattern.compile("fileswarm(?!\\.)|(?<!\\.)command");

    /** Classes that handle the program's name itself, or write help, files or the hub gateway's answers. */
    private static final Set<String> VERBATIM_CLASSES = Set.of(
            "Advice",
            "WordWrap",
            "CompletionScript",
            "HelpJson",
            "HelpTopic",
            "LauncherWord",
            "Overview",
            "Synopsis",
            "FailureLog",
            "SystemdUnit",
            "NotFoundException");

    /** The starts of other strings that are printed as written: versions, file headers, and fixed lines of answers. */
    private static final List<String> VERBATIM_STRINGS = List.of(
            "Main: \"fileswarm \"",
            "OwnAgent: \"fileswarm \"",
            "VersionCommand: \"fileswarm \"",
            "Config: \"# Fileswarm settings",
            "FolderGrant: \"# Written by",
            "LaunchAgent: \"<?xml",
            "LoginScript: \"@rem Written by",
            "SyncInvitation: \"shared a folder with you",
            "Examination: \" is not there yet",
            "ImportCommand: \"on other machines",
            "PublicAccess: \"a trusted machine",
            "OfferSummary: \"fileswarm get \"",
            "PushLines: \"fileswarm get \"",
            "Shell: \"\" cannot run inside the shell",
            "UnusableFileException: \"remove or rename it");

    @Test
    void no_advice_is_written_as_a_plain_string() throws IOException {
        assertThat(plainAdvice(Path.of("src/main/java")))
                .as("strings that need Advice.command, commandForOthers or toRepeat")
                .filteredOn(found -> VERBATIM_STRINGS.stream().noneMatch(found::startsWith))
                .isEmpty();
    }

    @Test
    void the_check_tells_plain_advice_from_typed_advice_and_help(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("Sample.java"), """
                @Command(footer = "fileswarm list")
                class Sample {
                    Object typed = Advice.toRepeat("repeat the command, or: ").command("stop");
                    Object command = Advice.toRepeat("first: fileswarm stop");
                    Object repetition = Advice.of("repeat the command");
                }
                """);

        assertThat(plainAdvice(folder))
                .containsExactly("Sample: \"first: fileswarm stop\"", "Sample: \"repeat the command\"");
    }

    private static List<String> plainAdvice(Path folder) throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<String> found = new ArrayList<>();
        try (Stream<Path> paths = Files.walk(folder);
                StandardJavaFileManager files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            List<Path> sources = new ArrayList<>();
            for (Path path :
                    paths.filter(file -> file.toString().endsWith(".java")).toList())
                if (WORDS.matcher(Files.readString(path)).find()) sources.add(path);
            JavacTask task = (JavacTask) compiler.getTask(
                    null, files, null, List.of("-proc:none"), null, files.getJavaFileObjectsFromPaths(sources));
            for (CompilationUnitTree unit : task.parse()) {
                String name = files.asPath(unit.getSourceFile())
                        .getFileName()
                        .toString()
                        .replace(".java", "");
                if (!VERBATIM_CLASSES.contains(name)) scan(unit, name, found);
            }
        }
        return found;
    }

    private static void scan(CompilationUnitTree unit, String name, List<String> found) {
        new TreeScanner<Void, Boolean>() {
            @Override
            public Void visitAnnotation(AnnotationTree help, Boolean mayRepeat) {
                return null;
            }

            @Override
            public Void visitMethodInvocation(MethodInvocationTree call, Boolean mayRepeat) {
                scan(call.getMethodSelect(), false);
                return scan(
                        call.getArguments(), call.getMethodSelect().toString().equals("Advice.toRepeat"));
            }

            @Override
            public Void visitLiteral(LiteralTree literal, Boolean mayRepeat) {
                if (literal.getValue() instanceof String text
                        && (COMMAND.matcher(text).find()
                                || (!mayRepeat && REPETITION.matcher(text).find())))
                    found.add(name + ": \"" + text + "\"");
                return null;
            }
        }.scan(unit, false);
    }
}
