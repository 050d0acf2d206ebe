package dev.fileswarm.agent.swarm.serve;

import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.SharedEntry;
import dev.fileswarm.agent.swarm.library.Library;
import dev.fileswarm.agent.swarm.library.Provider;
import dev.fileswarm.protocol.content.ChunkIndex;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.signing.Scope;
import java.util.ArrayList;
import java.util.List;

/** A listener that writes down what it hears. */
public final class Heard implements SharedFilesListener, Library.Announcements {
    public final Library library = new Library(this);
    private SharedFiles files;
    private final List<String> events = new ArrayList<>();

    /** Opens the shared files of a catalogue in the library, in place of those opened before. */
    public SharedFiles open(Catalogue catalogue) {
        library.sources(Provider.Reason.FILE, SharedFile.class, Scope.PUBLIC)
                .forEach(file -> library.remove(file.provider()));
        files = new SharedFiles(catalogue, library, this);
        return files;
    }

    @Override
    public void back(SharedEntry entry) {}

    @Override
    public void progressed(ContentId content, ChunkSet chunks) {}

    @Override
    public void verified(ContentId content, Scope scope, ChunkIndex chunk) {}

    @Override
    public void held(ContentId content, ChunkSet chunks) {
        List<SharedEntry> entries = files.sharedAs(content);
        if (entries.isEmpty()) return;
        SharedEntry entry = entries.getLast();
        add((entry.isOffered() ? "offered " : "held ") + entry.name() + " "
                + entry.content().shortForm());
    }

    @Override
    public void withdrawn(SharedEntry entry, Reason reason) {
        add("withdrawn " + entry.name() + " " + entry.content().shortForm() + " " + reason);
    }

    @Override
    public void gone(ContentId content) {
        add("gone " + content.shortForm());
    }

    private synchronized void add(String event) {
        events.add(event);
        notifyAll();
    }

    /** Everything since the last call. */
    synchronized List<String> take() {
        List<String> taken = List.copyOf(events);
        events.clear();
        return taken;
    }

    /** Waits, for at most 20 s, until something of this beginning was heard. */
    synchronized void await(String beginning) throws InterruptedException {
        long endNanos = System.nanoTime() + 20_000_000_000L;
        while (events.stream().noneMatch(event -> event.startsWith(beginning))) {
            long restMillis = (endNanos - System.nanoTime()) / 1_000_000;
            if (restMillis <= 0) throw new AssertionError("did not hear \"" + beginning + "\" but " + events);
            wait(restMillis);
        }
    }
}
