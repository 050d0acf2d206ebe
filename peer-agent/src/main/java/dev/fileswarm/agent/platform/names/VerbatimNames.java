package dev.fileswarm.agent.platform.names;

import java.nio.file.Path;
import java.util.Optional;

/** For systems that spell a path as a tree does. */
final class VerbatimNames implements PathNames {
    static final VerbatimNames INSTANCE = new VerbatimNames();

    @Override
    public Path locate(Path folder, String treePath) {
        return folder.resolve(treePath);
    }

    @Override
    public String treePath(Path relative) {
        return relative.toString();
    }

    @Override
    public String spell(String name) {
        return name;
    }

    @Override
    public Optional<String> problemWith(String name) {
        return Optional.empty();
    }

    @Override
    public boolean isAbsolute(String text) {
        return text.startsWith("/");
    }

    @Override
    public String withSlashes(String text) {
        return text;
    }

    @Override
    public Path parse(String text) {
        return Path.of(text);
    }
}
