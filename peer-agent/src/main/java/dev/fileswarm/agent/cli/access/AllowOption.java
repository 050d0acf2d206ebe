package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.content.store.Umask;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.service.review.Finding;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** The option {@code --allow} of every command that shares files. */
@NullMarked
public final class AllowOption {
    private static final int READ_BY_GROUP_AND_OTHERS = 0b000_100_100;

    @Option(
            names = "--allow",
            paramLabel = "PATH|KIND",
            description =
                    "Go on although the review objects to this path, or to this kind, such as secret (repeatable).")
    List<String> words = new ArrayList<>();

    /** The words as they were typed. */
    public List<String> words() {
        return words;
    }

    /** The allowances of a request. A path may start at the working folder, or at one of the shared folders. */
    public List<String> allowed(Surroundings surroundings, List<Path> shared) {
        List<String> allowed = new ArrayList<>(words);
        for (String word : words) {
            if (Finding.Kind.isWord(word)) continue;
            try {
                List<Path> meant = shared.stream()
                        .map(folder -> folder.resolve(word))
                        .filter(Files::exists)
                        .toList();
                for (Path path : meant.isEmpty() ? List.of(surroundings.resolve(Path.of(word))) : meant) {
                    allowed.add(path.normalize().toString());
                    allowed.add(RealPaths.ofOrSame(path).toString());
                }
            } catch (InvalidPathException e) {
                // It may still be a pattern.
            }
        }
        // Under such a umask, a file's mode says nothing about the file. The agent may have another umask.
        if (Umask.ofProcess()
                .filter(umask -> (umask.bits() & READ_BY_GROUP_AND_OTHERS) == READ_BY_GROUP_AND_OTHERS)
                .isPresent()) allowed.add(Finding.Kind.RESTRICTED.word());
        return allowed;
    }
}
