package dev.fileswarm.agent.cli.command.admin;

import dev.fileswarm.agent.artifact.OldVersions;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.command.share.Pruning;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.service.artifact.OldVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Disables an artifact's writers and prunes its versions, without the owner. */
final class ArtifactActions {
    private ArtifactActions() {}

    @CommandLine.Command(name = "writer", description = "Disable or enable an artifact's writer")
    static final class Writer extends AdminAction {
        enum Change {
            DISABLE,
            ENABLE
        }

        @Parameters(index = "0", paramLabel = "disable|enable", description = "The change.")
        Change change = Change.DISABLE;

        @Parameters(index = "1", paramLabel = "OWNER/NAME", description = "The artifact.")
        String reference = "";

        @Parameters(index = "2", paramLabel = "WRITER", description = "The writer's name.")
        String name = "";

        @Override
        void runAs(Operator operator) throws IOException, AgentException {
            PeerName writer = Names.parse(name);
            boolean isDisabled = change == Change.DISABLE;
            Reference artifact = parse(reference);
            operator.tracker()
                    .artifacts()
                    .setWriterDisabled(Objects.requireNonNull(artifact.owner()), artifact.name(), writer, isDisabled);
            output().done((isDisabled ? "disabled " : "enabled ") + writer + " as a writer of " + artifact);
            if (isDisabled) output().note("the versions that it has pushed stay valid");
            output().result(Map.of("artifact", artifact.toString(), "name", writer, "disabled", isDisabled));
        }
    }

    @CommandLine.Command(name = "prune", description = "Remove an artifact's old versions")
    static final class Prune extends AdminAction {
        @Parameters(paramLabel = "OWNER/NAME", description = "The artifact.")
        String reference = "";

        @Option(
                names = "--keep",
                paramLabel = "N",
                required = true,
                description = "Keep the N newest versions, and those that rm --keep spares.")
        int keep;

        @Option(names = "--dry-run", description = "List what would be removed, and remove nothing.")
        boolean dryRun;

        @Option(
                names = {"-y", "--yes"},
                description = "Do not ask for confirmation on a terminal.")
        boolean yes;

        @Override
        void runAs(Operator operator) throws IOException, AgentException, InterruptedException {
            Reference artifact = parse(reference);
            Pruning.requireValid(keep);
            Pruning.Versions versions =
                    new AtTracker(operator.tracker(), Objects.requireNonNull(artifact.owner()), artifact.name());
            Pruning pruning = new Pruning(invocation(), artifact, keep, versions);
            if (dryRun) pruning.preview();
            else pruning.run(yes);
        }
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
        public void remove(List<OldVersion> versions, Runnable afterEach) throws IOException {
            for (OldVersion version : versions) {
                tracker.artifacts().removeVersion(owner, name, version.number(), /* untag= */ false);
                afterEach.run();
            }
        }
    }
}
