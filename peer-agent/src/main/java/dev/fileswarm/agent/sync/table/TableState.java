package dev.fileswarm.agent.sync.table;

import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.protocol.chain.ChainPosition;
import dev.fileswarm.protocol.chain.Edit;
import dev.fileswarm.protocol.content.TreeId;
import java.util.Collection;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a table has beside its rows.
 *
 * @param head the version that the rows' heads are from; null before the first one, and while a checkpoint is being read
 * @param sending the id of the last change that was sent. Its answer may have been lost
 * @param published the newest version by which this machine has added bytes
 * @param delivered the newest version that another member is known to have had all of
 * @param marker the stamp of the folder's marker, when this table last renewed it; 0 in a new table
 * @param sent the recent deletions of this machine
 * @param received those of versions that no sync has checked
 * @param selection the paths that this machine fetches if its disk lacks them
 * @param isNarrowing whether the disk may have other files that it has yet to give up
 */
@NullMarked
public record TableState(
        @Nullable Head head,
        @Nullable TreeId sending,
        long published,
        long delivered,
        long marker,
        Deletions sent,
        Deletions received,
        PathSelection selection,
        boolean isNarrowing,
        FolderEvidence folder) {
    public static final TableState NEW = new TableState(
            null,
            null,
            0,
            0,
            0,
            Deletions.NONE,
            Deletions.NONE,
            PathSelection.ALL,
            /* isNarrowing= */ false,
            FolderEvidence.NEW);

    /** A table of version 0.10 has no state of the folder. */
    public TableState {
        folder = Objects.requireNonNullElse(folder, FolderEvidence.NEW);
    }

    /** A version, with the sum of its files' sizes and their number. */
    public record Head(ChainPosition.Parent id, long sizeBytes, long files) {
        public Head after(ChainPosition.Parent next, Collection<Edit> edits) {
            return new Head(
                    next,
                    sizeBytes + edits.stream().mapToLong(Edit::addedBytes).sum(),
                    files + edits.stream().mapToLong(Edit::addedFiles).sum());
        }
    }

    public TableState at(@Nullable Head next) {
        return new TableState(
                next, sending, published, delivered, marker, sent, received, selection, isNarrowing, folder);
    }

    public TableState aboutToSend(@Nullable TreeId change) {
        return new TableState(
                head, change, published, delivered, marker, sent, received, selection, isNarrowing, folder);
    }

    public TableState publishedThrough(long version) {
        return new TableState(
                head, sending, version, delivered, marker, sent, received, selection, isNarrowing, folder);
    }

    public TableState deliveredThrough(long version) {
        return new TableState(
                head, sending, published, version, marker, sent, received, selection, isNarrowing, folder);
    }

    public TableState marked(long value) {
        return new TableState(
                head, sending, published, delivered, value, sent, received, selection, isNarrowing, folder);
    }

    public TableState counting(Deletions nextSent, Deletions nextReceived) {
        return new TableState(
                head, sending, published, delivered, marker, nextSent, nextReceived, selection, isNarrowing, folder);
    }

    public TableState selecting(PathSelection next, boolean narrows) {
        return new TableState(head, sending, published, delivered, marker, sent, received, next, narrows, folder);
    }

    public TableState with(FolderEvidence next) {
        return new TableState(
                head, sending, published, delivered, marker, sent, received, selection, isNarrowing, next);
    }

    /** Whether no other member is known to have this base's bytes. */
    public boolean isUnsent(Base base) {
        return base.unsent() != null && base.revision().version() > delivered;
    }

    /** Whether this machine has published bytes that no other member is known to have. */
    public boolean hasUnsent() {
        return published > delivered;
    }
}
