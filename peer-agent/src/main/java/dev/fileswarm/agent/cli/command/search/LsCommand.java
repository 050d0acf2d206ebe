package dev.fileswarm.agent.cli.command.search;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.access.NamedPeer;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.TreeRows;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.cli.values.PathPatterns;
import dev.fileswarm.agent.cli.values.Seconds;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.service.LookupService.Offers;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PathReference;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TreeProblems;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the entries of a version, or what one or all machines share. */
@NullMarked
@CommandLine.Command(
        name = "ls",
        description = "List what is shared, or the files of an artifact",
        footer = {
            "",
            "Folders end in / and executable files in *. A bare name means an artifact if there is one, and else a machine.",
            "OWNER/ always means the machine.",
            "",
            "Examples:",
            "  fileswarm ls",
            "  fileswarm ls anna",
            "  fileswarm ls anna/model",
            "  fileswarm ls anna/model:v3 --include '*.json'"
        })
public final class LsCommand extends Command {
    private static final int MAX_ROWS = 1_000;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "REF",
            description =
                    "An artifact: [OWNER/]NAME[:VERSION or :TAG]. With the owner, a /PATH may follow. Or a machine.")
    @Nullable
    String reference;

    @Mixin
    PathPatterns patterns = new PathPatterns();

    @Option(
            names = "--give-up-after",
            paramLabel = Seconds.LABEL,
            converter = Seconds.class,
            description = "Fail if no machine with the index is online for this long (default: "
                    + FetchOptions.LOOKUP_TIMEOUT_SECONDS + ").")
    @Nullable
    Long giveUpAfter;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        if (reference == null) return listShared(null);
        if (reference.matches("[^/]+/")) return listShared(machine(reference.replace("/", "")));
        try {
            return listVersion(ArtifactLookup.parseWithPath(reference));
        } catch (AgentException e) {
            return listMachineInstead(reference, CommandFailure.ofAgent(e));
        } catch (CommandFailure e) {
            return listMachineInstead(reference, e);
        }
    }

    private ExitStatus listMachineInstead(String name, CommandFailure noArtifact) throws IOException, AgentException {
        if (!noArtifact.is(ErrorCode.ARTIFACT_NOT_FOUND) && !noArtifact.is(ErrorCode.BAD_REFERENCE)) throw noArtifact;
        PeerName owner;
        try {
            owner = machine(name);
        } catch (CommandFailure | TrackerException e) {
            throw noArtifact;
        }
        return listShared(owner);
    }

    private PeerName machine(String name) throws IOException {
        return NamedPeer.find(invocation(), Names.parse(name)).name();
    }

    private ExitStatus listShared(@Nullable PeerName owner) throws IOException, AgentException {
        if (!patterns.filter().selectsAll()) {
            throw CommandFailure.usage(
                    "--include and --exclude apply to the files of an artifact", "name one as OWNER/NAME");
        }
        Offers offers = member().lookups().offers(OfferFilter.named(null, owner), MAX_ROWS);
        List<ArtifactVersion> artifacts = ArtifactRows.find(this, null, owner, MAX_ROWS);
        if (!artifacts.isEmpty()) ArtifactRows.table(output(), artifacts).print("");
        if (!artifacts.isEmpty() && !offers.rows().isEmpty()) output().line("");
        if (artifacts.isEmpty() || !offers.rows().isEmpty()) {
            FileRows.table(output(), offers.rows())
                    .print(owner == null ? "nothing is shared" : owner + " shares nothing");
        }
        FileRows.noteAgentless(output(), offers.rows());
        boolean isCut = offers.cut() || artifacts.size() == MAX_ROWS;
        if (isCut) output().note(Advice.of("more is shared; to find it: ").command("search WORD"));
        output().result(Map.of("count", offers.rows().size(), "cut", isCut));
        return ExitStatus.OK;
    }

    private ExitStatus listVersion(PathReference source) throws IOException, AgentException, InterruptedException {
        PathFilter filter = patterns.filter();
        ArtifactLookup.Indexed found = new ArtifactLookup(invocation()).fetchIndex(source.version(), giveUpAfter);
        long files = 0;
        long sizeBytes = 0;
        try (TreeIndex index = TreeIndex.open(found.indexFile())) {
            for (TreeEntry entry : TreeProblems.viewAt(
                            index, source.path(), found.version().reference())
                    .entries()) {
                if (!filter.selects(entry)) continue;
                print(entry);
                if (entry instanceof TreeEntry.File file) {
                    files++;
                    sizeBytes += file.sizeBytes();
                }
            }
        }
        String resolved = found.version().reference().toString();
        if (!output().isJson()) output().note(resolved + ": " + Count.of(files, "file") + ", " + Sizes.of(sizeBytes));
        output().result(Map.of(
                "reference", resolved, "tree", found.version().tree(), "files", files, "size", sizeBytes));
        return ExitStatus.OK;
    }

    private void print(TreeEntry entry) {
        switch (entry) {
            case TreeEntry.Folder folder -> TreeRows.print(output(), "folder", folder.path(), null, "/", Map.of());
            case TreeEntry.Link link ->
                TreeRows.print(
                        output(), "link", link.path(), null, " -> " + link.target(), Map.of("target", link.target()));
            case TreeEntry.File file ->
                TreeRows.print(
                        output(),
                        "file",
                        file.path(),
                        file.sizeBytes(),
                        file.isExecutable() ? "*" : "",
                        new TreeMap<>(Map.of("executable", file.isExecutable(), "content", file.content())));
        }
    }
}
