package dev.fileswarm.agent.history.restore;

import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.history.store.Timeline;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the paths outside a machine's part from which files have moved into it since a version. */
final class MovesIntoPart implements Timeline.Visitor {

    private final PathFilter part;
    private final long version;
    private final Set<String> sources = new HashSet<>();
    private final List<EntryPair> changes = new ArrayList<>();
    private boolean isAnchor;

    private MovesIntoPart(PathFilter part, long version) {
        this.part = part;
        this.version = version;
    }

    static Set<String> since(long version, PathFilter part, Timeline timeline) throws IOException {
        MovesIntoPart moves = new MovesIntoPart(part, version);
        timeline.walk("", moves);
        return moves.sources;
    }

    @Override
    public void restart(ArtifactVersion anchor) {
        isAnchor = true;
    }

    @Override
    public void undo(EntryPair change) {
        if (!isAnchor) changes.add(change);
    }

    /** History records no moves, so they are recognised by the contents that they keep. */
    @Override
    public void reached(ArtifactVersion reached, boolean isListed) {
        if (reached.number() >= version) {
            Set<ContentId> arrived = changes.stream()
                    .filter(change -> change.former() == null)
                    .<ContentId>mapMulti((change, contents) -> {
                        if (change.next() instanceof TreeEntry.File file && file.sizeBytes() > 0 && isFollowed(file))
                            contents.accept(file.content());
                    })
                    .collect(Collectors.toSet());
            for (EntryPair change : changes) {
                if (change.next() == null
                        && change.former() instanceof TreeEntry.File file
                        && arrived.contains(file.content())
                        && !part.selects(file.path(), /* isFolder= */ false)) sources.add(file.path());
            }
        }
        changes.clear();
        isAnchor = false;
    }

    private boolean isFollowed(TreeEntry.File file) {
        return part.selects(file.path(), /* isFolder= */ false) || sources.contains(file.path());
    }
}
