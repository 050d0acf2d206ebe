package dev.fileswarm.agent.sharing.download.targets;

import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What came of contents whose name another download takes, such as that of the file's next version. It is kept until that one has the
 * name, since that may never be; no list shows it meanwhile, but it is a source for that download. Thread-safe.
 */
public final class FormerFiles {
    /** How many overtaken versions a download keeps while it follows a tag. The last may have ended before it copied the one before. */
    public static final int MAX_OVERTAKEN = 2;

    private static final Logger log = LoggerFactory.getLogger(FormerFiles.class);
    private static final String KEY = "download-former/";

    /** Precedes the content id of a tree's body in a stored entry. */
    private static final String TREE = "tree:";

    private final Catalogue catalogue;
    private final UnfinishedFiles unfinished;

    public FormerFiles(Catalogue catalogue, UnfinishedFiles unfinished) {
        this.catalogue = catalogue;
        this.unfinished = unfinished;
    }

    /** @param next takes the name of the other, which is unfinished */
    public void add(FetchRequest former, FetchRequest next) {
        Set<String> contents = new LinkedHashSet<>(contents(next));
        contents.add(entryOf(former));
        contents.remove(entryOf(next));
        catalogue.value(key(next), String.join(" ", contents));
    }

    /** As {@link #add}, and deletes the oldest data, since each version copies from the one before it. */
    public void addOvertaken(FetchRequest former, FetchRequest next) {
        add(former, next);
        List<String> entries = new ArrayList<>(contents(next));
        while (entries.size() > MAX_OVERTAKEN) delete(entries.removeFirst(), next, _ -> {});
        catalogue.value(key(next), String.join(" ", entries));
    }

    /**
     * The paths of the data that a download can reuse, newest first.
     *
     * @param displaced the download whose name it has just taken, which may not have been added yet
     */
    public List<String> sourcesFor(FetchRequest next, Optional<FetchRequest> displaced) throws StoreException {
        SequencedSet<String> entries = new LinkedHashSet<>(contents(next));
        displaced.map(FormerFiles::entryOf).ifPresent(entries::addLast);
        entries.remove(entryOf(next));
        List<String> paths = new ArrayList<>();
        for (String entry : entries.reversed()) {
            parse(entry, next)
                    .left()
                    .asSourceFor(next.scopedContent().scope())
                    .ifPresent(path -> paths.add(path.toString()));
        }
        return paths;
    }

    /** Deletes what came of all others that had the name of this one. */
    public void delete(FetchRequest next, AgentListener listener) {
        List<String> contents = contents(next);
        if (contents.isEmpty()) return;
        for (String content : contents) {
            if (!content.equals(entryOf(next))) delete(content, next, listener);
        }
        catalogue.change(Map.of(), Set.of(key(next)));
    }

    private static String entryOf(FetchRequest request) {
        return (request instanceof FetchRequest.Tree ? TREE : "") + request.scopedContent();
    }

    private static UnfinishedFiles.Key parse(String entry, FetchRequest next) {
        boolean isTree = entry.startsWith(TREE);
        ScopedContent content = ScopedContent.parse(isTree ? entry.substring(TREE.length()) : entry);
        return new UnfinishedFiles.Key(next.folderPath(), next.fileName(), content, isTree);
    }

    private void delete(String entry, FetchRequest next, AgentListener listener) {
        UnfinishedFiles.Key former = parse(entry, next);
        try {
            if (!former.left().exists()) return;
            unfinished.giveUp(former, true);
            listener.on(new AgentEvent.Note("deleted an earlier, unfinished download of " + next.fileName() + " ("
                    + former.content().id().shortForm() + ")"));
        } catch (StoreException e) {
            log.warn("cannot delete an earlier, unfinished download of {}: {}", next.fileName(), e.getMessage());
        }
    }

    private List<String> contents(FetchRequest next) {
        return catalogue
                .value(key(next))
                .filter(contents -> !contents.isEmpty())
                .map(contents -> List.of(contents.split(" ")))
                .orElse(List.of());
    }

    private static String key(FetchRequest request) {
        return KEY + request.folder() + "\0" + request.fileName();
    }
}
