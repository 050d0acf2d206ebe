package dev.fileswarm.agent.service.mount;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.platform.mounts.FuseSetup;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.nio.file.Path;
import java.util.List;

/** Keeps mounts from being shared by accident. That would download all of their files, and give them to other readers. */
public final class MountedFolders {
    private MountedFolders() {}

    /**
     * Fails if a path lies in a mount of any agent, or has one that the options do not leave out.
     *
     * @param done what is refused, such as "pushed"
     */
    public static void requireNone(Path path, ScanOptions options, String done) throws AgentException {
        List<Path> points = FuseSetup.mountPoints();
        if (points.isEmpty()) return;
        Path real = RealPaths.ofNearest(path);
        for (Path point : points) {
            String start = "nothing was " + done + ", because " + Printable.escaped(point.toString()) + " is a mount";
            if (real.startsWith(point))
                throw ErrorCode.FILE_REFUSED.exception(
                        start,
                        "other machines can mount the same version; to publish its files anew, download them first");
            if (point.startsWith(real) && !options.leavesOut(real, point))
                throw ErrorCode.FILE_REFUSED.exception(
                        start + " inside the folder",
                        Advice.of("list it in " + ScanOptions.IGNORE_FILE + ", or end it: ")
                                .command("withdraw " + ShellWord.of(point)));
        }
    }
}
