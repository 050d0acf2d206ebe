package dev.fileswarm.agent.cli.command.admin;

import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.command.share.Pruning;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.OldVersion;
import dev.fileswarm.agent.service.TrackerProblems;
import dev.fileswarm.agent.sharing.artifact.OldVersions;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.protocol.TrackerFeature;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Disables an artifact's writers and prunes its versions, without the owner. */
final class ArtifactActions {
    private final Operator operator;
    private final Invocation invocation;

    ArtifactActions(Operator operator, Invocation invocation) {
        this.operator = operator;
        this.invocation = invocation;
    }

    void setWriterDisabled(String reference, PeerName writer, boolean isDisabled) throws IOException, AgentException {
        Reference artifact = parse(reference);
        tracker("admin writer")
                .artifacts()
                .setWriterDisabled(Objects.requireNonNull(artifact.owner()), artifact.name(), writer, isDisabled);
        Output output = invocation.output();
        output.done((isDisabled ? "disabled " : "enabled ") + writer + " as a writer of " + artifact);
        if (isDisabled) output.note("the versions that it has pushed stay valid");
        output.result(Map.of("artifact", artifact.toString(), "name", writer, "disabled", isDisabled));
    }

    void prune(String reference, PruneOptions options) throws IOException, AgentException, InterruptedException {
        Reference artifact = parse(reference);
        Integer keep = options.keep;
        if (keep == null) throw Action.PRUNE.usage("admin prune needs --keep");
        Pruning.requireValid(keep);
        Pruning.Versions versions =
                new AtTracker(tracker("admin prune"), Objects.requireNonNull(artifact.owner()), artifact.name());
        Pruning pruning = new Pruning(invocation, artifact, keep, versions);
        if (options.dryRun) pruning.preview();
        else pruning.run(options.yes);
    }

    private TrackerClient tracker(String action) throws IOException, AgentException {
        TrackerProblems.requireFeature(operator.tracker(), TrackerFeature.SUCCESSIONS, action);
        return operator.tracker();
    }

    private static Reference parse(String text) {
        Reference artifact = ArtifactLookup.parse(text);
        if (artifact.owner() != null && !text.contains(":")) return artifact;
        throw CommandFailure.usage(
                text + " does not name a whole artifact with its owner", "write OWNER/NAME, without a version or tag");
    }

    private record AtTracker(TrackerClient tracker, PeerName owner, ArtifactName name) implements Pruning.Versions {
        @Override
        public List<OldVersion> beyond(int keep) throws IOException {
            return OldVersions.find(tracker, owner, name, keep, _ -> true, List.of());
        }

        @Override
        public void remove(List<OldVersion> versions) throws IOException {
            for (OldVersion version : versions)
                tracker.artifacts().removeVersion(owner, name, version.number(), /* untag= */ false);
        }
    }
}
