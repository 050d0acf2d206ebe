package dev.fileswarm.agent.fleet.attach.client;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.fleet.attach.channel.AttachPoint;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tells a folder that is not ready yet from one that will never be. */
final class FolderCheck {
    private static final int MAX_NAMED = 5;

    private FolderCheck() {}

    /** Returns what a consumer without a version is waiting for. Fails if waiting would not help. */
    static String whatIsMissing(AttachPoint point) throws AgentException, IOException {
        Path folder = point.folder();
        boolean isInUse = hasCurrent(folder); // read first: the agent writes the tag before this link
        Optional<Reference> tag = point.tag();
        if (tag.isPresent()) return "a live version of " + tag.get() + " in " + folder;
        if (isInUse)
            throw ErrorCode.NOT_ATTACHABLE.exception(
                    folder + " is not attachable",
                    "add --attachable to its subscription, or attachable = true in the agent's settings");
        if (!Files.exists(folder)) return folder + ", which does not exist yet" + attachableSiblings(folder);
        try (Stream<Path> children = Files.list(folder)) {
            Optional<Path> artifact = children.filter(FolderCheck::hasCurrent).findFirst();
            if (artifact.isPresent())
                throw ErrorCode.NOT_ATTACHABLE.exception(
                        folder + " is not the folder of one artifact",
                        "attach to a subfolder, such as " + artifact.get());
        }
        return "an attachable subscription in " + folder;
    }

    /** A hint for a misspelled folder; empty if there is none. */
    private static String attachableSiblings(Path folder) {
        try (Stream<Path> siblings = Files.list(folder.resolveSibling(""))) {
            List<String> names = siblings.filter(sibling -> new AttachPoint(sibling).hasSocket())
                    .map(Path::toString)
                    .sorted()
                    .toList();
            return names.isEmpty()
                    ? ""
                    : " (attachable: " + Count.listed(names.stream(), names.size(), MAX_NAMED) + ")";
        } catch (IOException | UncheckedIOException e) {
            return ""; // the parent may be missing too, or unreadable
        }
    }

    private static boolean hasCurrent(Path folder) {
        return Files.isSymbolicLink(folder.resolve("current")) && Files.isDirectory(folder.resolve("versions"));
    }
}
