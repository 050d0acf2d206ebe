import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Fails unless the exemption list names only files of the first release that still exist, and has only ever shrunk:
 * {@code CheckExemptions ROOT OUTPUT}. Writes the files that are not exempt to OUTPUT, one per line.
 */
@NullMarked
final class CheckExemptions {
    private static final String RELEASE = "8ed057a2";

    /** Lower than Git's default: in a short file, a move changes the package, the imports and the modifiers. */
    private static final String RENAME_THRESHOLD = "20%";

    private final Path root;
    private final Exemptions exemptions;

    private CheckExemptions(Path root) throws IOException {
        this.root = root;
        this.exemptions = Exemptions.of(root);
    }

    public static void main(String[] args) throws IOException, InterruptedException {
        CheckExemptions check = new CheckExemptions(Path.of(args[0]).toRealPath());
        List<String> problems = check.problems();
        problems.forEach(problem -> System.err.println(Exemptions.LIST + ": " + problem));
        if (!problems.isEmpty()) System.exit(1);
        Path output = Path.of(args[1]).toAbsolutePath();
        Files.createDirectories(output.resolveSibling(""));
        Files.write(output, check.exemptions.checked());
    }

    private List<String> problems() throws IOException, InterruptedException {
        List<String> problems = new ArrayList<>(exemptions.problems());
        if (hasHistory()) {
            problems.addAll(addedEntries());
            problems.addAll(falseMoves());
        } else {
            System.err.println(Exemptions.LIST + ": not compared with its history, which needs commit " + RELEASE);
        }
        return problems;
    }

    private boolean hasHistory() throws IOException, InterruptedException {
        return Files.exists(root.resolve(".git"))
                && !git("rev-parse", "--revs-only", RELEASE + "^{commit}").isEmpty();
    }

    private List<String> addedEntries() throws IOException, InterruptedException {
        Set<String> allowed = new HashSet<>(git("ls-tree", "-r", "--name-only", RELEASE));
        for (String line : git("log", "--format=", "--patch", "--no-color", "--", Exemptions.LIST)) {
            if (line.startsWith("-")) allowed.remove(line.substring(1));
        }
        return exemptions.entries().stream()
                .filter(entry -> !allowed.contains(entry))
                .map(entry -> entry + " was added, but the list only shrinks; remove the entry and fix the findings")
                .toList();
    }

    /** Finds new files that took over the exemption of a deleted file with the same name. */
    private List<String> falseMoves() throws IOException, InterruptedException {
        Set<String> inherited = pathsOfListedFiles();
        return exemptions.exempt().stream()
                .filter(file -> !inherited.contains(file))
                .map(file -> file + " has the name of a deleted file, but Git does not see a move;"
                        + " stage it if it was moved, or else remove the deleted file's entry")
                .toList();
    }

    /** Every path that a listed file has had. It is followed commit by commit, because its edits add up. */
    private Set<String> pathsOfListedFiles() throws IOException, InterruptedException {
        List<String> renames = new ArrayList<>(renames("log", "--format=", "--reverse", RELEASE + ".."));
        renames.addAll(renames("diff", "HEAD"));
        renames.addAll(renames("diff", RELEASE)); // a file that was copied first and deleted later
        Set<String> paths = new HashSet<>(exemptions.entries());
        for (String rename : renames) {
            String[] statusFromTo = rename.split("\t", -1);
            if (paths.contains(statusFromTo[1])) paths.add(statusFromTo[2]);
        }
        return paths;
    }

    private List<String> renames(String... command) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of(command));
        arguments.addAll(List.of("--name-status", "--diff-filter=R", "--find-renames=" + RENAME_THRESHOLD, "-l0"));
        return git(arguments.toArray(String[]::new));
    }

    private List<String> git(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("git", "-C", root.toString()));
        command.addAll(List.of(arguments));
        Process git = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (git.waitFor() != 0) throw new IOException("command failed: " + String.join(" ", command));
        return output.lines().toList();
    }
}
