package dev.fileswarm.agent.offer;

import dev.fileswarm.agent.model.ChunkIndex;
import dev.fileswarm.agent.model.ChunkSet;
import dev.fileswarm.agent.model.ContentId;
import dev.fileswarm.agent.serve.Library;
import dev.fileswarm.agent.service.Share;
import dev.fileswarm.agent.transfer.ContentSource;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Serves contents that are not shared files, such as trees, and announces what this peer holds of them. Thread-safe. */
@NullMarked
public final class Holdings {
    /** Serves a source until it is closed. */
    public interface Registration extends AutoCloseable {
        @Override
        void close();
    }

    private final Library library;
    private final Sharing sharing;

    public Holdings(Library library, Sharing sharing) {
        this.library = library;
        this.sharing = sharing;
    }

    public Registration serve(ContentSource source) {
        library.serve(source);
        announce(source.content());
        return () -> forget(source);
    }

    public void forget(ContentSource source) {
        library.forget(source);
        announce(source.content());
    }

    /** Tells the tracker how far a download is, together with what other local sources hold of its content. */
    public void announceProgress(ContentId content, ChunkSet downloaded) {
        ChunkSet held = downloaded.copy();
        library.find(content).ifPresent(source -> held.addAll(source.held()));
        sharing.holds(content, held);
    }

    /** Tells connected peers that a chunk was verified. */
    public void verified(ContentId content, ChunkIndex chunk) {
        sharing.verified(content, chunk);
    }

    /** Tells the tracker and connected peers which chunks of a content all local sources together hold. */
    public synchronized void announce(ContentId content) {
        if (content.sizeBytes() == 0) return;
        Optional<ChunkSet> held = library.find(content).map(ContentSource::held).filter(chunks -> !chunks.isEmpty());
        if (held.isPresent()) sharing.held(content, held.get());
        else sharing.gone(content);
    }

    /** Returns the downloaded files that are served without being offered. */
    public List<Share> seededFiles() {
        return library.list().stream()
                .filter(entry -> !entry.isOffered())
                .map(Shares::share)
                .toList();
    }
}
