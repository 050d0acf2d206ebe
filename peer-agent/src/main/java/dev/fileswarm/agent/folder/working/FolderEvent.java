package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.service.artifact.PushOptions;
import org.jspecify.annotations.Nullable;

/** A finished push or download, which gives a folder a new base. */
public sealed interface FolderEvent {
    Part part();

    /** Null if the version was named by its number. */
    @Nullable
    String tag();

    /** The folder has become a version. */
    record Pushed(KnownVersion version, @Nullable String tag, PushOptions options) implements FolderEvent {
        @Override
        public Part part() {
            return Part.whole(version);
        }
    }

    /** The folder has received a version, or a part of one. */
    record Downloaded(Part part, @Nullable String tag, Mode mode) implements FolderEvent {}

    /** What a download did to its target. */
    enum Mode {
        CREATED,
        UPDATED,
        OVERWRITTEN
    }
}
