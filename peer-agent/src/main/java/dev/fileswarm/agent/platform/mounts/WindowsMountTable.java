package dev.fileswarm.agent.platform.mounts;

import java.nio.file.Path;
import java.util.List;

/** A drive is a root, so its folders are missing once it is ejected. A volume in a folder is behind a junction, which no scan enters. */
final class WindowsMountTable implements MountTable {
    @Override
    public boolean has(Path realPath) {
        return realPath.getParent() == null;
    }

    @Override
    public boolean mayHaveFiles() {
        return false;
    }

    @Override
    public List<String> above(Path realPath) {
        return List.of();
    }

    @Override
    public List<String> below(Path realPath) {
        return List.of();
    }
}
