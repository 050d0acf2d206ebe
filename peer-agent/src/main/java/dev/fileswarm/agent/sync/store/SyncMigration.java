package dev.fileswarm.agent.sync.store;

import dev.fileswarm.agent.base.layout.StoreFile;
import dev.fileswarm.agent.content.store.RecordFolder;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.service.artifact.SyncChange;
import dev.fileswarm.agent.service.artifact.SyncRole;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Rewrites the records of format 1. Each sync then makes its table from the folder's working copy, when it first runs. */
public final class SyncMigration {
    private record Any(int format) {}

    private record First(Settings settings, Last last, State sync) {
        private record Settings(String path, ArtifactId artifact, String tag) {}

        private record Last(List<String> mounts) {}

        private record State(SyncRole role, List<SyncChange> recent) {}
    }

    private SyncMigration() {}

    /** Leaves a damaged record as it is, which the agent then reports. */
    public static void run(Path storeFolder) throws IOException {
        RecordFolder<SyncRecord> records = RecordFolder.strict(StoreFile.SYNCS.in(storeFolder), SyncRecord.class);
        for (String name : records.names()) {
            Path file = records.fileOf(name);
            boolean isFirst = StoredJson.readIfIntact(file, Any.class)
                    .filter(any -> any.format == 1)
                    .isPresent();
            First first = isFirst ? StoredJson.readIfIntact(file, First.class).orElse(null) : null;
            if (first == null) continue;
            records.write(
                    name,
                    new SyncRecord(
                            SyncRecord.FORMAT,
                            first.settings.path,
                            first.settings.artifact,
                            first.settings.tag,
                            first.sync.role,
                            first.last.mounts,
                            /* adopts= */ true,
                            first.sync.recent,
                            PathSelection.ALL,
                            /* isPaused= */ false));
        }
    }
}
