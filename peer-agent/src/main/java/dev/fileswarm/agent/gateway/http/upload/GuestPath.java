package dev.fileswarm.agent.gateway.http.upload;

import dev.fileswarm.agent.content.store.SafeFileName;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.gateway.http.Refusal;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A checked path that a guest has chosen.
 *
 * @param name null for an empty folder
 */
record GuestPath(List<String> folders, @Nullable String name) {
    private static final int MAX_DEPTH = 32;
    private static final int MAX_BYTES = 2048;

    /** A trailing slash means a folder. */
    static GuestPath parse(String text) throws Refusal {
        boolean isFolder = text.endsWith("/");
        List<String> names = List.of(text.split("/", -1));
        return of(isFolder ? names.subList(0, names.size() - 1) : names, isFolder);
    }

    static GuestPath of(List<String> names, boolean isFolder) throws Refusal {
        if (names.size() > MAX_DEPTH || String.join("/", names).getBytes(StandardCharsets.UTF_8).length > MAX_BYTES)
            throw new Refusal(
                    400,
                    "the path has more than " + MAX_DEPTH + " names or " + MAX_BYTES + " bytes",
                    "shorten it, or send an archive");
        for (String name : names) {
            try {
                SafeFileName.foreign(name);
            } catch (StoreException e) {
                throw new Refusal(400, e.problem(), "rename it");
            }
            if (name.contains("\\") || name.contains("\uFFFD"))
                throw new Refusal(
                        400, "the name " + TreePaths.quote(name) + " has a backslash, or is not UTF-8", "rename it");
        }
        return isFolder
                ? new GuestPath(List.copyOf(names), null)
                : new GuestPath(List.copyOf(names.subList(0, names.size() - 1)), names.getLast());
    }

    String text() {
        return TreePaths.child(String.join("/", folders), Objects.toString(name, ""));
    }
}
