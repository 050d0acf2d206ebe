package dev.fileswarm.agent.localapi;

import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.AgentListener;
import dev.fileswarm.agent.service.ArtifactTag;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.ArtifactWriter;
import dev.fileswarm.agent.service.ErrorCode;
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
import java.util.List;

/** An agent without artifacts. The commands' tests take these calls through the local API to a real agent. */
final class ScriptedTrees implements TreesService {
    @Override
    public PushReport push(PushRequest request, AgentListener listener) throws AgentException {
        throw notFound();
    }

    @Override
    public ResolvedVersion resolve(String reference) throws AgentException {
        throw notFound();
    }

    @Override
    public List<ArtifactVersion> versions(String reference, int limit) {
        return List.of();
    }

    @Override
    public List<ArtifactTag> tags(String reference) throws AgentException {
        throw notFound();
    }

    @Override
    public TagChange tag(String reference, String tag) throws AgentException {
        throw notFound();
    }

    @Override
    public TagChange startRollout(RolloutRequest request) throws AgentException {
        throw notFound();
    }

    @Override
    public TagChange rollBack(RolloutRequest request) throws AgentException {
        throw notFound();
    }

    @Override
    public List<ArtifactWriter> writers(String artifact) throws AgentException {
        throw notFound();
    }

    @Override
    public WriterChange addWriter(String artifact, String peer) throws AgentException {
        throw notFound();
    }

    @Override
    public WriterChange removeWriter(String artifact, String peer) throws AgentException {
        throw notFound();
    }

    @Override
    public ArtifactVersion untag(String artifact, String tag) throws AgentException {
        throw notFound();
    }

    @Override
    public String remove(String reference, boolean untag) throws AgentException {
        throw notFound();
    }

    @Override
    public FetchEstimate estimate(FetchRequest.Tree request, AgentListener listener) throws AgentException {
        throw notFound();
    }

    @Override
    public String index(ArtifactVersion version, FetchOptions options, AgentListener listener) throws AgentException {
        throw notFound();
    }

    private static AgentException notFound() {
        return new AgentException(ErrorCode.FILE_NOT_FOUND, "nothing is here", "");
    }
}
