import static java.util.stream.Collectors.joining;

import com.google.errorprone.scanner.BuiltInCheckerSuppliers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Writes the options with which {@code mvn -Dlint} runs Error Prone in every compilation: {@code WriteLintOptions ROOT OUTPUT}. */
@NullMarked
final class WriteLintOptions {
    private WriteLintOptions() {}

    public static void main(String[] args) throws IOException {
        List<String> exempt = Exemptions.of(Path.of(args[0]).toRealPath()).exempt().stream()
                .filter(file -> file.endsWith(".java"))
                .toList();
        List<String> options = new ArrayList<>(warningsAsErrors());
        options.add("-Xep:DefaultPackage:OFF"); // the build's own programs run from source
        options.add("-XepExcludedPaths:" + exempt.stream().map(Pattern::quote).collect(joining("|", ".*/(", ")")));
        options.addAll(nullAwayOptions(exempt));
        Path output = Path.of(args[1]).toAbsolutePath();
        Files.createDirectories(output.resolveSibling(""));
        Files.write(output, options);
    }

    /** Error Prone goes on after an error of its own. Under {@code -Werror}, it would stop after the first file with a warning. */
    private static List<String> warningsAsErrors() {
        return BuiltInCheckerSuppliers.ENABLED_WARNINGS.stream()
                .map(check -> "-Xep:" + check.canonicalName() + ":ERROR")
                .toList();
    }

    /**
     * Every class of the project is null-checked, with or without {@code @NullMarked}. Exempt classes do not declare
     * nullness, so they count as unannotated even inside a null-marked package. They are named as "subpackages" because
     * that option matches whole names, whereas {@code UnannotatedClasses} matches prefixes.
     */
    private static List<String> nullAwayOptions(List<String> exempt) {
        String unannotated = exempt.stream()
                .filter(file -> file.contains("/src/main/java/"))
                .map(file ->
                        file.replaceFirst(".*/src/main/java/(.*)\\.java", "$1").replace('/', '.'))
                .collect(joining(","));
        return List.of(
                "-XepOpt:NullAway:JSpecifyMode=true",
                "-XepOpt:NullAway:AnnotatedPackages=dev.fileswarm",
                "-XepOpt:NullAway:UnannotatedSubPackages=" + unannotated);
    }
}
