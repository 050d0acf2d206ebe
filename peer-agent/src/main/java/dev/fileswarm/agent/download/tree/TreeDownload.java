package dev.fileswarm.agent.download.tree;

import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.cuts.CutList;
import dev.fileswarm.agent.download.transfer.Plans;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.TreeReport;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TreeProblems;
import dev.fileswarm.agent.swarm.tree.patch.PatchName;
import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.PeerName;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The tree of a request, with its text fields parsed. Its destination is not part of this. */
@NullMarked
public record TreeDownload(ContentId body, TreeRequest tree, FetchOptions options, TreeId id, PathFilter filter) {
    /** Fails if the request is malformed. */
    public static TreeDownload of(FetchRequest.Tree request) throws AgentException {
        return of(request.content(), request.tree(), request.options());
    }

    /** All of a version. */
    public static TreeDownload of(ArtifactVersion version, FetchOptions options) throws AgentException {
        return of(
                version.body().toString(),
                TreeRequest.of(version, List.of(), List.of(), /* outsideLinks= */ true),
                options);
    }

    private static TreeDownload of(String bodyId, TreeRequest tree, FetchOptions options) throws AgentException {
        ContentId body = Plans.content(bodyId);

        try {
            return new TreeDownload(body, tree, options, tree.id(), PathFilter.of(tree.include(), tree.exclude()));
        } catch (IllegalArgumentException e) {
            throw TreeProblems.badPattern(e);
        }
    }

    /** One of the tree's contents, in the tree's scope. */
    ScopedContent scoped(ContentId content) {
        return new ScopedContent(content, tree.scope());
    }

    /** The id of the version's cut list. One that is malformed or too long for the body is ignored. */
    Optional<ContentId> cutList() {
        try {
            return Optional.ofNullable(id.isChange() ? null : tree.cuts())
                    .map(ContentId::parse)
                    .filter(list -> list.sizeBytes() <= CutList.maxSizeBytes(body.sizeBytes()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The version's patch. A name that is malformed, or that belongs to no plausible patch, is ignored. */
    Optional<PatchName> patch() {
        return Optional.ofNullable(id.isChange() ? null : tree.patch())
                .flatMap(PatchName::parse)
                .filter(name -> name.content().sizeBytes() > 0
                        && name.content().sizeBytes() < body.sizeBytes()
                        && name.content().layout().kind() == ChunkLayout.Kind.STANDARD);
    }

    /** The options for a fetch that the download can do without. They keep only its choice of source and transport. */
    FetchOptions givingUpAfter(long seconds) {
        return FetchOptions.of(options.from(), seconds, options.transport());
    }

    PeerName owner() {
        return Objects.requireNonNull(tree.artifact().latest().owner());
    }

    /** The view of the index that has the target as its root. */
    public TreeIndex viewOf(TreeIndex whole) throws AgentException {
        return TreeProblems.viewAt(whole, tree.path(), tree.reference());
    }

    /** This download, with a filter that selects only files of that view. */
    public TreeDownload within(TreeIndex view) {
        return new TreeDownload(body, tree, options, id, filter.within(view));
    }

    public void requireAcceptable(TreeIndex index) throws AgentException {
        TreeProblems.requireAcceptable(index, filter, tree.reference(), tree.outsideLinks());
    }

    /** Gives the lack of a source the advice that fits a version. */
    public AgentException explain(AgentException failure) {
        if (!failure.is(ErrorCode.NO_SOURCE)) return failure;
        return ErrorCode.NO_SOURCE.exception(
                String.valueOf(failure.getMessage()),
                Advice.of(
                                "its publisher may be offline, or have overwritten a version that was pushed without --snapshot; see which are online: ")
                        .command("versions " + tree.artifact()));
    }

    public TreeReport report(FileProgress files, TreeIndex index) {
        return new TreeReport(tree.id().toString(), tree.reference(), files.total(), filter.bytesOf(index));
    }
}
