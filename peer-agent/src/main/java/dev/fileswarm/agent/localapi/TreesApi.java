package dev.fileswarm.agent.localapi;

import dev.fileswarm.agent.service.AgentEvent;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.AgentListener;
import dev.fileswarm.agent.service.ArtifactTag;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.ArtifactWriter;
import dev.fileswarm.agent.service.FetchEstimate;
import dev.fileswarm.agent.service.FetchOptions;
import dev.fileswarm.agent.service.FetchRequest;
import dev.fileswarm.agent.service.PushReport;
import dev.fileswarm.agent.service.PushRequest;
import dev.fileswarm.agent.service.ResolvedVersion;
import dev.fileswarm.agent.service.RolloutRequest;
import dev.fileswarm.agent.service.TagChange;
import dev.fileswarm.agent.service.TreesService;
import dev.fileswarm.agent.service.WriterChange;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The artifacts part of the local API. Declares the endpoints, binds them on the server, and is their client. */
@NullMarked
final class TreesApi implements TreesService {
    private static final Endpoint.Streaming<PushRequest, AgentEvent, PushReport> PUSH = Endpoint.post(
                    "trees/pushes", PushRequest.class)
            .returning(PushReport.class)
            .streaming(AgentEvent.class);
    private static final Endpoint<String, ResolvedVersion> RESOLVE =
            Endpoint.post("trees/resolve", String.class).returning(ResolvedVersion.class);
    private static final Endpoint<VersionsQuery, List<ArtifactVersion>> VERSIONS =
            Endpoint.post("trees/versions", VersionsQuery.class).returningList(ArtifactVersion.class);
    private static final Endpoint<String, List<ArtifactTag>> TAGS =
            Endpoint.post("trees/tags", String.class).returningList(ArtifactTag.class);
    private static final Endpoint<Tagging, TagChange> TAG =
            Endpoint.post("trees/tag", Tagging.class).returning(TagChange.class);
    private static final Endpoint<RolloutRequest, TagChange> START_ROLLOUT =
            Endpoint.post("trees/rollouts", RolloutRequest.class).returning(TagChange.class);
    private static final Endpoint<RolloutRequest, TagChange> ROLL_BACK =
            Endpoint.post("trees/rollback", RolloutRequest.class).returning(TagChange.class);
    private static final Endpoint<String, List<ArtifactWriter>> WRITERS =
            Endpoint.post("trees/writers", String.class).returningList(ArtifactWriter.class);
    private static final Endpoint<Writer, WriterChange> ADD_WRITER =
            Endpoint.post("trees/writers/add", Writer.class).returning(WriterChange.class);
    private static final Endpoint<Writer, WriterChange> REMOVE_WRITER =
            Endpoint.post("trees/writers/remove", Writer.class).returning(WriterChange.class);
    private static final Endpoint<Tagging, ArtifactVersion> UNTAG =
            Endpoint.post("trees/untag", Tagging.class).returning(ArtifactVersion.class);
    private static final Endpoint<Removal, String> REMOVE =
            Endpoint.post("trees/remove", Removal.class).returning(String.class);
    private static final Endpoint.Streaming<IndexQuery, AgentEvent, String> INDEX = Endpoint.post(
                    "trees/index", IndexQuery.class)
            .returning(String.class)
            .streaming(AgentEvent.class);

    private static final Endpoint.Streaming<FetchRequest.Tree, AgentEvent, FetchEstimate> ESTIMATE = Endpoint.post(
                    "trees/estimate", FetchRequest.Tree.class)
            .returning(FetchEstimate.class)
            .streaming(AgentEvent.class);

    record IndexQuery(ArtifactVersion version, FetchOptions options) {}

    record VersionsQuery(String reference, int limit) {
        VersionsQuery {
            if (reference == null || limit < 1)
                throw new IllegalArgumentException("a reference and a positive limit are needed");
        }
    }

    record Tagging(String reference, String tag) {
        Tagging {
            if (reference == null || tag == null)
                throw new IllegalArgumentException("a reference and a tag are needed");
        }
    }

    record Writer(String artifact, String peer) {
        Writer {
            if (artifact == null || peer == null)
                throw new IllegalArgumentException("an artifact and a peer are needed");
        }
    }

    record Removal(String reference, boolean untag) {
        Removal {
            if (reference == null) throw new IllegalArgumentException("a reference is needed");
        }
    }

    private final LocalApiClient client;

    TreesApi(LocalApiClient client) {
        this.client = client;
    }

    static void serve(Routes routes, TreesService trees) {
        routes.addStreaming(PUSH, (request, events, _) -> trees.push(request, events::accept));
        routes.add(RESOLVE, trees::resolve);
        routes.add(VERSIONS, query -> trees.versions(query.reference(), query.limit()));
        routes.add(TAGS, trees::tags);
        routes.add(TAG, tagging -> trees.tag(tagging.reference(), tagging.tag()));
        routes.add(START_ROLLOUT, trees::startRollout);
        routes.add(ROLL_BACK, trees::rollBack);
        routes.add(WRITERS, trees::writers);
        routes.add(ADD_WRITER, writer -> trees.addWriter(writer.artifact(), writer.peer()));
        routes.add(REMOVE_WRITER, writer -> trees.removeWriter(writer.artifact(), writer.peer()));
        routes.add(UNTAG, tagging -> trees.untag(tagging.reference(), tagging.tag()));
        routes.add(REMOVE, removal -> trees.remove(removal.reference(), removal.untag()));
        routes.addStreaming(ESTIMATE, (request, events, _) -> trees.estimate(request, events::accept));
        routes.addStreaming(
                INDEX, (request, events, _) -> trees.index(request.version(), request.options(), events::accept));
    }

    @Override
    public PushReport push(PushRequest request, AgentListener listener) throws AgentException, IOException {
        return client.stream(PUSH, request, listener::on);
    }

    @Override
    public ResolvedVersion resolve(String reference) throws AgentException, IOException {
        return client.call(RESOLVE, reference);
    }

    @Override
    public List<ArtifactVersion> versions(String reference, int limit) throws AgentException, IOException {
        return client.call(VERSIONS, new VersionsQuery(reference, limit));
    }

    @Override
    public List<ArtifactTag> tags(String reference) throws AgentException, IOException {
        return client.call(TAGS, reference);
    }

    @Override
    public TagChange tag(String reference, String tag) throws AgentException, IOException {
        return client.call(TAG, new Tagging(reference, tag));
    }

    @Override
    public TagChange startRollout(RolloutRequest request) throws AgentException, IOException {
        return client.call(START_ROLLOUT, request);
    }

    @Override
    public TagChange rollBack(RolloutRequest request) throws AgentException, IOException {
        return client.call(ROLL_BACK, request);
    }

    @Override
    public List<ArtifactWriter> writers(String artifact) throws AgentException, IOException {
        return client.call(WRITERS, artifact);
    }

    @Override
    public WriterChange addWriter(String artifact, String peer) throws AgentException, IOException {
        return client.call(ADD_WRITER, new Writer(artifact, peer));
    }

    @Override
    public WriterChange removeWriter(String artifact, String peer) throws AgentException, IOException {
        return client.call(REMOVE_WRITER, new Writer(artifact, peer));
    }

    @Override
    public ArtifactVersion untag(String artifact, String tag) throws AgentException, IOException {
        return client.call(UNTAG, new Tagging(artifact, tag));
    }

    @Override
    public String remove(String reference, boolean untag) throws AgentException, IOException {
        return client.call(REMOVE, new Removal(reference, untag));
    }

    @Override
    public FetchEstimate estimate(FetchRequest.Tree request, AgentListener listener)
            throws AgentException, IOException {
        return client.stream(ESTIMATE, request, listener::on);
    }

    @Override
    public String index(ArtifactVersion version, FetchOptions options, AgentListener listener)
            throws AgentException, IOException {
        return client.stream(INDEX, new IndexQuery(version, options), listener::on);
    }
}
