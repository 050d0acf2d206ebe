package dev.fileswarm.agent.peer.delta;

import dev.fileswarm.agent.peer.wire.DeltaBase;
import dev.fileswarm.protocol.content.BlockRun;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import java.util.List;
import java.util.Optional;

/** The base of a download. Thread-safe. */
public record LocalBase(BaseContent content, Alignment alignment) {
    /** For a content of unknown structure. */
    public static LocalBase atSameOffsets(BaseContent base, ContentId wanted) {
        return new LocalBase(
                base, Alignment.sameOffsets(wanted.sizeBytes(), base.id().sizeBytes()));
    }

    /** What a request for these blocks names as its base; empty if nothing that is held resembles them. */
    public Optional<DeltaBase> describe(ChunkLayout layout, BlockRun run) {
        if (!DeltaBase.canBe(content.id())) return Optional.empty();
        long start = layout.offsetOf(run);
        List<DeltaBase.Match> matches = alignment.matches(start, start + layout.lengthOf(run));
        matches.removeIf(match -> !holds(match, 0));
        if (matches.isEmpty()) return Optional.empty();
        boolean holdsMargins = matches.stream().allMatch(match -> holds(match, alignment.marginBlocks()));
        return Optional.of(new DeltaBase(content.id(), holdsMargins ? alignment.marginBlocks() : 0, matches));
    }

    private boolean holds(DeltaBase.Match match, int marginBlocks) {
        BaseWindow.Extent extent = BaseWindow.Extent.around(match, marginBlocks, content.id());
        return content.holds(extent.start(), extent.end());
    }
}
