package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.cli.output.Output;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Names a download. That of a subscription has a file name such as {@code v3}, so people get its reference. */
@NullMarked
record DownloadName(String fileName, @Nullable String reference) {
    String forPerson() {
        return reference == null ? fileName : reference;
    }

    String on(Output output) {
        return output.wording(forPerson(), fileName);
    }

    /** Scripts rely on the file name in piped stdout, so the reference goes to stderr. */
    void noteIfPiped(Output output) {
        if (reference != null && output.isPipedText()) output.note(fileName + " is " + reference);
    }
}
