package dev.fileswarm.agent.service.artifact;

import dev.fileswarm.agent.content.tree.TreeChanges;
import dev.fileswarm.agent.content.tree.scan.ListedEntry;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.service.review.Finding;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What a push would do.
 *
 * @param changes since the folder's last push or download; everything is added if it had none
 * @param findings what would stop the push
 */
@NullMarked
public record PushPreview(ScanSummary summary, TreeChanges changes, List<Finding> findings) {
    /** Hears of the entries that the version would have, in index order. */
    public interface EntryListener {
        void listed(ListedEntry entry);
    }
}
