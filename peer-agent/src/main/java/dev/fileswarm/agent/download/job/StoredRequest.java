package dev.fileswarm.agent.download.job;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.agent.content.store.Umask;
import dev.fileswarm.agent.peer.transfer.TransportChoice;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.download.TreeRequest;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A {@link FetchRequest} in the format of the catalogue. The names are those of the JSON. */
@NullMarked
record StoredRequest(
        String content,
        String fileName,
        String folder,
        @Nullable List<Integer> chunks,
        @Nullable String from,
        boolean force,
        @Nullable Long patienceSeconds,
        @Nullable TransportChoice transport,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable TreeRequest tree,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Umask umask,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) @Nullable
        List<String> reuse,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String conflictLabel,
        @JsonInclude(JsonInclude.Include.NON_NULL) FetchRequest.@Nullable Offered offer) {
    StoredRequest {
        if (content == null || fileName == null || folder == null) {
            throw new IllegalArgumentException("content, file name and folder are needed");
        }
    }

    static StoredRequest of(FetchRequest request) {
        FetchOptions options = request.options();
        return new StoredRequest(
                request.content(),
                request.fileName(),
                request.folder(),
                request instanceof FetchRequest.Chunks part ? part.chunks() : null,
                options.from(),
                request.destination().force(),
                options.idleTimeoutSeconds(),
                options.transport(),
                request instanceof FetchRequest.Tree version ? version.tree() : null,
                request.destination().umask(),
                options.reuse(),
                request.destination().conflictLabel(),
                request instanceof FetchRequest.File file ? file.offer() : null);
    }

    FetchRequest toRequest() {
        FetchTarget target = new FetchTarget(folder, fileName, force, umask, conflictLabel);
        FetchOptions options =
                FetchOptions.of(from, patienceSeconds, transport).withReuse(reuse == null ? List.of() : reuse);
        if (tree != null) return new FetchRequest.Tree(content, tree, target, options);
        return chunks == null
                ? new FetchRequest.File(content, target, options, offer)
                : new FetchRequest.Chunks(content, chunks, target, options);
    }
}
