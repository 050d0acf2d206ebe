package dev.fileswarm.agent.sharing.tree.watch;

import dev.fileswarm.agent.content.tree.FileStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Recognizes mount points by their devices. An unmounted disk leaves a folder that looks as if its files were deleted. */
final class Mounts {

    private Mounts() {}

    static boolean isMountPoint(Path path) {
        try {
            Path parent = path.getParent();
            return parent != null
                    && Files.isDirectory(path)
                    && FileStatus.of(path).device() != FileStatus.of(parent).device();
        } catch (IOException e) {
            return false;
        }
    }

    /** The mount points at and above a path. */
    static List<String> above(Path path) {
        List<String> mounts = new ArrayList<>();
        for (Path above = path; above != null; above = above.getParent()) {
            if (isMountPoint(above)) mounts.add(above.toString());
        }
        return mounts;
    }
}
