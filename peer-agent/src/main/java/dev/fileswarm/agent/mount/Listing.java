package dev.fileswarm.agent.mount;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/**
 * An open folder of one version. The kernel reads it page by page, and may ask again for the end of the last page. It holds only that page,
 * so a folder of a million files takes no more memory than any other. Thread-safe.
 */
final class Listing implements AutoCloseable {
    /** Takes entries until the page is full. */
    interface Page {
        /** Returns false if the entry does not fit. The next page begins at the position after the last one that did. */
        boolean add(String name, MountedFiles.Node node, long nextPosition);
    }

    private final MountedVersion version;
    private final TreeEntry.Folder folder;

    @GuardedBy("this")
    private final List<TreeEntry> last = new ArrayList<>();

    @GuardedBy("this")
    private long lastStart;

    @GuardedBy("this")
    private Iterator<? extends TreeEntry> rest = Collections.emptyIterator();

    /** Takes over the caller's use of the version. */
    Listing(MountedVersion version, TreeEntry.Folder folder) {
        this.version = version;
        this.folder = folder;
    }

    synchronized void fill(long position, Page page) {
        if (position == 0 || position < lastStart) {
            last.clear();
            last.addAll(List.of(new TreeEntry.Folder("."), new TreeEntry.Folder("..")));
            lastStart = 0;
            rest = version.childrenOf(folder);
        }
        int passed = (int) Math.min(position - lastStart, last.size());
        last.subList(0, passed).clear();
        for (lastStart += passed; lastStart < position && rest.hasNext(); lastStart++) rest.next();
        for (int count = 0; count < last.size() || rest.hasNext(); count++) {
            if (count == last.size()) last.add(rest.next());
            TreeEntry entry = last.get(count);
            if (!page.add(
                    TreePaths.name(entry.path()), new MountedFiles.Node(entry, version.time()), lastStart + count + 1))
                return;
        }
    }

    @Override
    public void close() {
        version.release();
    }
}
