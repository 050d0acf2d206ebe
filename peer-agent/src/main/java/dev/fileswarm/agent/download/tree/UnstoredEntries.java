package dev.fileswarm.agent.download.tree;

import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Platform;
import dev.fileswarm.agent.platform.names.PathNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Tells the user how a new copy on Windows differs from its version: it has no symbolic links, and some names are spelled differently. */
@NullMarked
public final class UnstoredEntries {
    private static final int MAX_NAMED = 5;

    private UnstoredEntries() {}

    public static List<String> describe(Iterable<TreeEntry> entries, Platform platform) {
        if (platform.has(Ability.SYMBOLIC_LINKS) && platform.has(Ability.POSIX_NAMES)) return List.of();
        PathList.Builder linkPaths = new PathList.Builder();
        PathList.Builder respelledPaths = new PathList.Builder();
        for (TreeEntry entry : entries) {
            String name = TreePaths.name(entry.path());
            if (entry instanceof TreeEntry.Link) linkPaths.add(entry.path());
            else if (!PathNames.of(platform).spell(name).equals(name)) respelledPaths.add(entry.path());
        }
        List<String> notes = new ArrayList<>();
        PathList links = linkPaths.build();
        if (links.count() > 0)
            notes.add("symbolic links are not created on Windows, but stay on the other machines: "
                    + links.names(MAX_NAMED));
        PathList respelled = respelledPaths.build();
        if (respelled.count() > 0)
            notes.add(
                    "a name that Windows forbids has a placeholder character here, and stays as it is on the other machines: "
                            + respelled.names(MAX_NAMED));
        return Collections.unmodifiableList(notes);
    }
}
