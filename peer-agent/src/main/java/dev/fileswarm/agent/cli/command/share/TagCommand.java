package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.access.FetchingAgent;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.TagChange;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

/** Creates or moves a tag. */
@NullMarked
@CommandLine.Command(
        name = "tag",
        description = "Point a tag at a version of one of your artifacts",
        footer = {
            "",
            "Examples:",
            "  fileswarm tag model:v7 stable",
            "  fileswarm tag model:beta stable",
            "  fileswarm tag model:v6 latest"
        })
public final class TagCommand extends Command {
    @Parameters(index = "0", paramLabel = "REF", description = "The version: NAME[:VERSION or :TAG].")
    String reference = "";

    @Parameters(index = "1", paramLabel = "TAG", description = "The tag to create or move.")
    String tag = "";

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        String source = ArtifactLookup.parse(reference).toString();
        TagChange change =
                FetchingAgent.lookUp(invocation(), agent -> agent.trees().tag(source, tag));
        ArtifactVersion version = change.version();
        output().done(describe(change));
        if (Objects.equals(version.completeCopies(), 0)) {
            output().warn("no online peer holds all of " + version.reference() + "; downloads will wait for one");
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("reference", version.reference());
        fields.put("tag", tag);
        fields.put("version", version.number());
        fields.put("previous", change.previous());
        fields.put("moved", change.moved());
        output().result(fields);
        return ExitStatus.OK;
    }

    private String describe(TagChange change) {
        String version = change.version().reference();
        if (!change.moved()) return version + " is already tagged " + tag;
        return "tagged " + version + " as " + tag
                + (change.previous() == null ? "" : " (was v" + change.previous() + ")");
    }
}
