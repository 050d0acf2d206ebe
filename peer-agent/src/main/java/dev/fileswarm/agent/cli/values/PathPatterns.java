package dev.fileswarm.agent.cli.values;

import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.TreeProblems;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** The options that select a part of an artifact. */
@NullMarked
public final class PathPatterns {
    @Option(
            names = "--include",
            paramLabel = "GLOB",
            description = "Select only matching paths of an artifact (.gitignore syntax, repeatable).")
    List<String> include = new ArrayList<>();

    @Option(names = "--exclude", paramLabel = "GLOB", description = "Skip matching paths of an artifact (repeatable).")
    List<String> exclude = new ArrayList<>();

    public List<String> include() {
        return include;
    }

    public List<String> exclude() {
        return exclude;
    }

    /** Fails if a pattern is malformed. */
    public PathFilter filter() throws AgentException {
        try {
            return PathFilter.of(include, exclude);
        } catch (IllegalArgumentException e) {
            throw TreeProblems.badPattern(e);
        }
    }
}
