package dev.fileswarm.agent.download.targets;

import dev.fileswarm.agent.download.engine.DownloadPlan;
import dev.fileswarm.agent.model.ChunkIndex;
import dev.fileswarm.agent.model.ChunkSet;
import dev.fileswarm.agent.model.ContentId;
import dev.fileswarm.agent.model.PeerName;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.service.FetchRequest;
import dev.fileswarm.agent.store.PartFile;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** What a request means for a download. */
final class Plans {
    private Plans() {}

    /** What is left to do for the request. */
    static DownloadPlan of(FetchRequest request, PartFile part) throws AgentException {
        return firstShare(request, part, of(request, part.content()));
    }

    /** What is left to do for the request of a tree, whose selected files need these chunks. */
    static DownloadPlan of(FetchRequest request, PartFile part, ChunkSet needed) throws AgentException {
        return firstShare(request, part, of(request, part.content()).chunks(needed));
    }

    private static DownloadPlan firstShare(FetchRequest request, PartFile part, DownloadPlan plan) {
        if (request.firstPercent() == null) return plan;
        return plan.chunks(FirstShare.of(plan.wanted(), part.held(), request.firstPercent()));
    }

    static DownloadPlan of(FetchRequest request, ContentId content) throws AgentException {
        DownloadPlan plan =
                DownloadPlan.whole(content, ThreadLocalRandom.current().nextLong());
        if (request.chunks() != null) plan = plan.chunks(chosen(request.chunks(), content));
        if (request.from() != null) plan = plan.onlyFrom(new PeerName(request.from()));
        if (request.patienceSeconds() != null) plan = plan.patience(Duration.ofSeconds(request.patienceSeconds()));
        if (request.transport() != null) plan = plan.over(request.transport());
        return plan;
    }

    private static ChunkSet chosen(List<Integer> chunks, ContentId content) throws AgentException {
        int count = content.layout().chunkCount();
        ChunkSet chosen = ChunkSet.none(count);
        for (int chunk : chunks) {
            if (chunk < 0 || chunk >= count) {
                throw new AgentException(
                        ErrorCode.NO_SUCH_CHUNK,
                        "no such chunk: " + chunk,
                        "this content has chunks 0 to " + (count - 1));
            }
            chosen.add(new ChunkIndex(chunk));
        }
        return chosen;
    }

    static ContentId content(FetchRequest request) throws AgentException {
        try {
            return ContentId.parse(request.content());
        } catch (IllegalArgumentException e) {
            throw new AgentException(ErrorCode.BAD_CONTENT_ID, e.getMessage(), "copy the whole id");
        }
    }
}
