package dev.fileswarm.agent.app.page;

import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The open folders of the tree in which a user chooses a part of a synced folder.
 *
 * @param selection the patterns, with the user's last click
 * @param nodes the root, and then the entries of the open folders in index order
 */
@NullMarked
record SelectionTree(PathSelection selection, List<Node> nodes) {
    /** More entries of one folder are counted, but not listed. */
    private static final int MAX_CHILDREN = 500;

    /**
     * A tree to show.
     *
     * @param open the folders whose entries are shown, besides the root
     * @param click null if the selection stays
     */
    record Query(
            String reference,
            PathSelection selection,
            List<String> open,
            @Nullable Click click) {
        Query {
            Objects.requireNonNull(reference);
            Objects.requireNonNull(selection);
            open = List.copyOf(open);
        }
    }

    record Click(String path, boolean isFolder, boolean isTaken) {
        Click {
            Objects.requireNonNull(path);
        }
    }

    /**
     * A path, with all that lies below it.
     *
     * @param entries files, links and empty folders
     * @param hidden how many of its own entries are not listed although it is open
     */
    record Node(
            String path, boolean isFolder, long size, long takenSize, long entries, long takenEntries, long hidden) {
        Node plus(Node below) {
            return new Node(
                    path,
                    isFolder,
                    size + below.size,
                    takenSize + below.takenSize,
                    entries + below.entries,
                    takenEntries + below.takenEntries,
                    hidden + below.hidden);
        }
    }

    static SelectionTree of(AgentService agent, Query query) throws AgentException, IOException, InterruptedException {
        Click click = query.click();
        PathSelection selection = click == null
                ? query.selection()
                : query.selection().with(click.path(), click.isFolder(), click.isTaken());
        Reference reference =
                UserInput.parse(() -> Reference.parse(query.reference()), ErrorCode.BAD_REFERENCE, "give another name");
        String file = agent.trees()
                .index(agent.trees().resolve(reference).version(), FetchOptions.givingUpAfter(10), _ -> {});
        try (TreeIndex index = TreeIndex.open(Path.of(file))) {
            return new SelectionTree(selection, nodesOf(index, selection.filter(), Set.copyOf(query.open())));
        }
    }

    static List<Node> nodesOf(TreeIndex index, PathFilter filter, Set<String> open) {
        Map<String, Node> nodes = new LinkedHashMap<>(Map.of("", new Node("", true, 0, 0, 0, 0, 0)));
        Map<String, Integer> children = new HashMap<>();
        for (TreeEntry entry : index.entries()) {
            String parent = TreePaths.parent(entry.path());
            boolean isFolder = entry instanceof TreeEntry.Folder;
            if (parent.isEmpty() || (open.contains(parent) && nodes.containsKey(parent))) {
                if (children.merge(parent, 1, Integer::sum) <= MAX_CHILDREN)
                    nodes.put(entry.path(), new Node(entry.path(), isFolder, 0, 0, 0, 0, 0));
                else nodes.merge(parent, new Node(parent, true, 0, 0, 0, 0, 1), Node::plus);
            }
            if (isFolder && index.children(entry.path()).findAny().isPresent()) continue;
            long size = entry instanceof TreeEntry.File file ? file.sizeBytes() : 0;
            int taken = filter.selects(entry) ? 1 : 0;
            Node leaf = new Node(entry.path(), isFolder, size, taken * size, 1, taken, 0);
            for (String path = entry.path(); ; path = TreePaths.parent(path)) {
                nodes.computeIfPresent(path, (_, node) -> node.plus(leaf));
                if (path.isEmpty()) break;
            }
        }
        return List.copyOf(nodes.values());
    }
}
