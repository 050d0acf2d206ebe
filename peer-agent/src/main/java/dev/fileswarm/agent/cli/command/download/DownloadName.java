package dev.fileswarm.agent.cli.command.download;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Names a download. That of a subscription has a file name such as {@code v3}, so its reference stands for it. */
@NullMarked
record DownloadName(String fileName, @Nullable String reference) {
    @Override
    public String toString() {
        return reference == null ? fileName : reference;
    }
}
