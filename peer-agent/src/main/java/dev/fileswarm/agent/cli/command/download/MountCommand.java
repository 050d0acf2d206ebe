package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.access.MountRows;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.AgentReporter;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.platform.mounts.FuseSetup;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PathReference;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.mount.MountRequest;
import dev.fileswarm.agent.service.mount.MountStatus;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows a version as a folder. */
@NullMarked
@CommandLine.Command(
        name = "mount",
        description = "Open the files of an artifact without downloading it",
        footer = {
            "",
            "Every file is there at once, for any program. Its bytes are fetched and verified when they are read, and stay in a cache. The folder is read-only, and keeps its version unless it follows its tag.",
            "",
            "The mount runs in the agent, and comes back when that starts again. \"fileswarm status\" lists it, and says why a read has failed. \"fileswarm withdraw DIR\" ends it. It needs Linux and the package fuse3.",
            "",
            "Examples:",
            "  fileswarm mount nas/birds birds",
            "  fileswarm mount nas/birds:v2/train /data/train --prefetch",
            "  fileswarm mount anna/lab ~/lab --no-follow"
        })
public final class MountCommand extends Command {
    private static final long MIN_CACHE_BYTES = 1 << 20;

    @Parameters(index = "0", paramLabel = "REF", description = "[OWNER/]NAME[:VERSION], or OWNER/NAME[:VERSION]/PATH.")
    String reference = "";

    @Parameters(index = "1", paramLabel = "DIR", description = "An empty folder. It is created if it is missing.")
    Path folder = Path.of("");

    @Option(names = "--follow", description = "Show the tag's later versions. That is the default for a synced folder.")
    boolean follows;

    @Option(names = "--no-follow", description = "Keep this version of a synced folder.")
    boolean keepsVersion;

    @Option(names = "--prefetch", description = "Also fetch all files in the background. Reads go first.")
    boolean prefetches;

    @Option(
            names = "--cache-size",
            paramLabel = "SIZE",
            description = "Disk space for fetched data, which all mounts share. Default: 10GiB.")
    @Nullable
    String cacheSize;

    @Option(names = "--allow-other", description = "Let every account of this machine read the files.")
    boolean allowsOthers;

    @Option(names = "--outside-links", description = "Allow links that point outside the artifact.")
    boolean outsideLinks;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        PathReference named = ArtifactLookup.parseWithPath(reference);
        if (follows && keepsVersion)
            throw CommandFailure.usage("--follow cannot be combined with --no-follow", "leave one of them out");
        if (follows && named.version().selector() instanceof Reference.Version)
            throw CommandFailure.usage(
                    "--follow needs a tag, and " + named.version() + " is a version", "leave out the number");
        long cacheBytes = cacheSize == null ? MountRequest.DEFAULT_CACHE_BYTES : Sizes.parse(cacheSize, "--cache-size");
        if (cacheBytes < MIN_CACHE_BYTES)
            throw CommandFailure.usage("--cache-size is too small", "use at least 1MiB, such as 50GiB");

        AgentService agent = agent().start();
        ArtifactVersion version = new ArtifactLookup(invocation()).resolve(agent, named.version());
        MountRequest usual = MountRequest.of(surroundings().resolve(folder).normalize(), named, version);
        MountRequest request = new MountRequest(
                usual.path(),
                usual.version(),
                usual.tag(),
                usual.root(),
                follows || (usual.follows() && !keepsVersion),
                prefetches,
                allowsOthers,
                outsideLinks,
                cacheBytes);
        MountStatus mounted = agent.mounts().mount(request, new AgentReporter(output()));
        output().progress("");
        requireReadable(agent, mounted);
        output().done(MountRows.describe(mounted));
        output().note(Advice.of("files are fetched when they are read; to end the mount: ")
                .command("withdraw " + ShellWord.of(mounted.path())));
        output().result(RecordFields.of(mounted));
        return ExitStatus.OK;
    }

    /** A service may have mounts of its own, and another account. */
    private static void requireReadable(AgentService agent, MountStatus mounted) throws AgentException, IOException {
        Path point = Path.of(mounted.path());
        boolean isSeen = FuseSetup.mountPoints().contains(point);
        if (isSeen && Files.isReadable(point)) return;
        agent.mounts().unmount(mounted.path());
        throw ErrorCode.MOUNT_FAILED.exception(
                "nothing was mounted, because the agent "
                        + (isSeen ? "runs under another account" : "has mounts of its own, as a system service does"),
                isSeen ? "add --allow-other" : "mount with an agent of your own account, in another home");
    }
}
