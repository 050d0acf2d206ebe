package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.service.SubscriptionsService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a page's session away from the paths that would give it what its routes withhold: the home, with the key, the local
 * API's token and the hooks' commands, and the folders in which hooks run. Follows symbolic links.
 */
@NullMarked
record PathGuard(Path home, SubscriptionsService subscriptions) {
    /** Parses the path of an existing folder to save into. */
    Path folder(String path) throws AgentException, IOException {
        Path folder = FolderListing.folder(path);
        if (resolve(folder).startsWith(resolve(home))) throw overlapsHome(folder);
        return folder;
    }

    /** Fails if the path is in the home, or contains it. */
    void requireReadable(Path path) throws AgentException, IOException {
        if (overlap(path, home)) throw overlapsHome(path);
    }

    /** Also fails if the path is in the folder of a subscription with a hook, or contains one. */
    void requireWritable(Path path) throws AgentException, IOException {
        requireReadable(path);
        for (SubscriptionStatus status : subscriptions.list()) {
            Subscription subscription = status.subscription();
            if (subscription.judgesSwitches() && overlap(path, subscription.folderPath())) {
                throw ErrorCode.NOT_PERMITTED.exception(
                        subscription.folder() + " belongs to a subscription with a hook, which the page cannot change",
                        "choose another folder, or use the command line");
            }
        }
    }

    private static boolean overlap(Path one, Path other) throws IOException {
        Path first = resolve(one);
        Path second = resolve(other);
        return first.startsWith(second) || second.startsWith(first);
    }

    /** Resolves the links in the part of a path that exists. */
    private static Path resolve(Path path) throws IOException {
        Path parent = path.toAbsolutePath().getParent();
        if (parent == null || Files.exists(path)) return path.toRealPath();
        return resolve(parent).resolve(path.getFileName()).normalize();
    }

    private AgentException overlapsHome(Path path) {
        return ErrorCode.NOT_PERMITTED.exception(
                path + " overlaps the agent's home " + home + ", which holds its key and settings",
                "choose another folder");
    }
}
