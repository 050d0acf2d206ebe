import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.partitioningBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.NullMarked;

/**
 * Runs Error Prone on the Java files of one module that are not exempt, and NullAway on those that are not tests:
 * {@code LintJava ROOT MODULE}. The class path holds both tools and the module's compiled test class path.
 *
 * <p>This is a compilation of its own for two reasons. Maven does not recompile up-to-date classes, so a check inside
 * the regular compilation would be skipped after a build without it. And only the checked files are compiled again.
 */
@NullMarked
final class LintJava {
    private static final List<String> JAVAC_OPTIONS = List.of(
            "-Xlint:none",
            "-Xlint:-incubating",
            "--add-modules=jdk.incubator.vector",
            "-parameters",
            "-proc:none",
            "-implicit:none",
            "-XDcompilePolicy=simple",
            "--should-stop=ifError=FLOW");

    /** The build's own programs are run from source, in the default package. */
    private static final String ERROR_PRONE = "-Xplugin:ErrorProne -Xep:DefaultPackage:OFF";

    private static final String TEST_CHECKS = "-Xep:NullAway:OFF -Xep:RequireExplicitNullMarking:OFF";
    private static final String MAIN_CHECKS = "-Xep:NullAway:WARN -Xep:RequireExplicitNullMarking:WARN";

    private LintJava() {}

    public static void main(String[] args) throws IOException, InterruptedException, ExecutionException {
        Path root = Path.of(args[0]).toRealPath();
        Path module = Path.of(args[1]).toRealPath();
        Exemptions exemptions = Exemptions.of(root);
        Map<Boolean, List<Path>> byIsTest = javaFiles(root, module, exemptions.checked()).stream()
                .collect(partitioningBy(file -> file.startsWith(module.resolve("src/test"))));
        List<Path> tests = byIsTest.getOrDefault(true, List.of());
        List<Path> main = byIsTest.getOrDefault(false, List.of());

        Path output = Files.createDirectories(module.resolve("target/lint-classes"));
        String nullAway = nullAwayOptions(javaFiles(root, module, exemptions.exempt()));
        // A compilation uses one processor, and neither reads the output of the other.
        FutureTask<Boolean> testsPass = new FutureTask<>(() -> compile(tests, TEST_CHECKS + " " + nullAway, output));
        Thread.ofPlatform().start(testsPass);
        boolean mainPasses = compile(main, MAIN_CHECKS + " " + nullAway, output);
        if (!testsPass.get() || !mainPasses) System.exit(1);
        System.out.printf("No findings in %d main and %d test files%n", main.size(), tests.size());
    }

    private static List<Path> javaFiles(Path root, Path module, Collection<String> files) {
        return files.stream()
                .filter(file -> file.endsWith(".java"))
                .map(root::resolve)
                .filter(file -> file.startsWith(module))
                .toList();
    }

    /**
     * Every class of the project is null-checked, with or without {@code @NullMarked}. Exempt classes do not declare
     * nullness, so they count as unannotated even inside a null-marked package. They are named as "subpackages" because
     * that option matches whole names, whereas {@code UnannotatedClasses} matches prefixes.
     */
    private static String nullAwayOptions(List<Path> exempt) {
        String unannotated = exempt.stream()
                .map(file -> file.toString().replace('\\', '/'))
                .filter(file -> file.contains("/src/main/java/"))
                .map(file ->
                        file.replaceFirst(".*/src/main/java/(.*)\\.java", "$1").replace('/', '.'))
                .collect(joining(","));
        return "-XepOpt:NullAway:JSpecifyMode=true -XepOpt:NullAway:AnnotatedPackages=dev.fileswarm"
                + (unannotated.isEmpty() ? "" : " -XepOpt:NullAway:UnannotatedSubPackages=" + unannotated);
    }

    /** Any warning fails. With {@code -Werror}, Error Prone would stop after the first file that has one. */
    private static boolean compile(List<Path> sources, String checks, Path output) throws IOException {
        if (sources.isEmpty()) return true;
        List<String> arguments = new ArrayList<>(JAVAC_OPTIONS);
        arguments.addAll(List.of(ERROR_PRONE + " " + checks, "-d", output.toString()));
        // Error Prone looks for plug-ins such as NullAway on the processor path only.
        arguments.addAll(List.of("-processorpath", System.getProperty("java.class.path")));
        JavaCompiler javac = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        try (StandardJavaFileManager files = javac.getStandardFileManager(diagnostics, null, StandardCharsets.UTF_8)) {
            boolean compiled = javac.getTask(
                            null, files, diagnostics, arguments, null, files.getJavaFileObjectsFromPaths(sources))
                    .call();
            List<Diagnostic<? extends JavaFileObject>> findings = diagnostics.getDiagnostics().stream()
                    .filter(diagnostic -> diagnostic.getKind() != Diagnostic.Kind.NOTE)
                    .toList();
            findings.forEach(System.err::println);
            return compiled && findings.isEmpty();
        }
    }
}
