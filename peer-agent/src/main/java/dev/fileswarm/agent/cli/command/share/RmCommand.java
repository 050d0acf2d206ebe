package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.access.FetchingAgent;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.Advice;
import dev.fileswarm.agent.cli.process.Answers;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.model.Reference;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ArtifactTag;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes a version or a whole artifact. */
@NullMarked
@CommandLine.Command(
        name = "rm",
        description = "Remove one of your versions, or a whole artifact, from the tracker",
        footer = {
            "",
            "Pushed and downloaded files stay where they are; snapshots are deleted. A number is never used again.",
            "To stop serving an artifact without removing it, use withdraw.",
            "",
            "Examples:",
            "  fileswarm rm model:v3",
            "  fileswarm rm model --yes"
        })
public final class RmCommand extends Command {
    private static final Set<String> YES = Set.of("y", "yes");

    @Parameters(index = "0", paramLabel = "REF", description = "NAME:VERSION for one version, or NAME for all.")
    String reference = "";

    @Option(names = "--force", description = "Remove a version even if it is tagged, together with its tags.")
    boolean force;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation on a terminal.")
    boolean yes;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        Reference parsed = ArtifactLookup.parse(reference);
        boolean isVersion = parsed.selector() instanceof Reference.Version;
        if (!isVersion && reference.contains(":")) {
            throw CommandFailure.usage(
                    reference + " names a tag, not a version",
                    "remove the tag with fileswarm untag " + Advice.quoted(reference)
                            + ", or name the version by its number");
        }
        String extent = isVersion ? "" : " and all its versions";
        List<String> tags = isVersion ? tagsOf(parsed) : List.of();
        boolean willBeRefused = !tags.isEmpty() && !force;
        if (!willBeRefused) requireConfirmation("Remove " + parsed + extent + "? This cannot be undone. [y/N] ");
        String removed =
                FetchingAgent.lookUp(invocation(), agent -> agent.trees().remove(parsed.toString(), force));
        if (!tags.isEmpty()) {
            output().note("also removed its tags: " + String.join(", ", tags) + "; to set one again: fileswarm tag "
                    + Advice.quoted(parsed.name().value()) + ":VERSION " + tags.getFirst());
        }
        output().done("removed " + removed + extent);
        output().result(Map.of("removed", removed));
        return ExitStatus.OK;
    }

    private List<String> tagsOf(Reference version) throws IOException, AgentException, InterruptedException {
        return FetchingAgent.lookUp(invocation(), agent -> agent.trees().tags(version.toString())).stream()
                .filter(tag -> version.selector().equals(new Reference.Version(tag.version())))
                .map(ArtifactTag::name)
                .toList();
    }

    private void requireConfirmation(String question) {
        Answers answers = surroundings().answers();
        if (yes || !answers.isPerson()) return;
        String answer = answers.ask(output().question(question)).orElse("");
        if (YES.contains(answer.toLowerCase(Locale.ROOT))) return;
        throw CommandFailure.failed("not-confirmed", "nothing was removed", null, "answer \"y\", or pass --yes");
    }
}
