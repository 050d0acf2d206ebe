package dev.fileswarm.agent.service.history;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.tree.PathList;

/**
 * The files that a restored folder has besides those of its version. Ignored files do not count.
 *
 * @param unpublished those among them that the folder has not pushed or received as they are now
 * @param command removes them, and is quoted for a shell
 */
public record Extras(PathList files, PathList unpublished, String command) {
    /** The command, for a terminal that may add its own options. */
    public Advice advice() {
        return Advice.ofCommand(command.substring(command.indexOf(' ') + 1));
    }
}
