package dev.fileswarm.agent.gateway.http.hub;

import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.gateway.http.OpenTree;
import dev.fileswarm.agent.gateway.hub.OmittedFiles;
import dev.fileswarm.agent.gateway.mirror.MirroredCommit;
import dev.fileswarm.agent.service.AgentException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** Opens listings. The listing of a commit includes the files that its import left out. Thread-safe. */
final class Listings {
    private static final int MAX_OMITTED_BYTES = 128 << 20;

    /** Kept because each page of a listing needs it. */
    private volatile @Nullable Cached last;

    private record Cached(String key, NavigableMap<String, Listing.Entry> entries) {}

    Listing of(OpenTree tree, Revision revision) throws AgentException, IOException, InterruptedException {
        if (!revision.lacksFiles()) return new Listing(tree, revision, Listing.entriesOf(List.of()));
        Cached omitted = last;
        if (omitted == null || !omitted.key().equals(revision.version().tree())) {
            omitted = new Cached(revision.version().tree(), Listing.entriesOf(OmittedFiles.parse(readOmitted(tree))));
            last = omitted;
        }
        return new Listing(tree, revision, omitted.entries());
    }

    Listing of(MirroredCommit commit) {
        String key = commit.source().toString();
        Cached cached = last;
        if (cached == null || !cached.key().equals(key)) {
            List<OmittedFiles.Entry> files = commit.files().stream()
                    .map(file -> new OmittedFiles.Entry(file.path(), file.size(), file.oid()))
                    .toList();
            cached = new Cached(key, Listing.entriesOf(files));
            last = cached;
        }
        return new Listing(cached.entries());
    }

    private static byte[] readOmitted(OpenTree tree) throws AgentException, IOException, InterruptedException {
        if (!(tree.index().find(OmittedFiles.PATH).orElse(null) instanceof TreeEntry.File file)
                || file.sizeBytes() > MAX_OMITTED_BYTES) {
            throw new IOException(OmittedFiles.PATH + " is missing from a partial import, or too large");
        }
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        tree.write(file, json);
        return json.toByteArray();
    }
}
