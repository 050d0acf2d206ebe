package dev.fileswarm.agent.service;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.Transports;
import dev.fileswarm.agent.service.gateway.GatewayUsage;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.agent.service.people.ChatMessage;
import dev.fileswarm.protocol.content.ChunkSet;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What a user interface in the agent's own process needs beyond {@link AgentService}: live details that no command prints.
 * Thread-safe.
 */
@NullMarked
public interface AgentMonitor {
    /** The site that the tracker has on record for this machine, from its setting or its invitation. */
    Optional<String> site();

    boolean isGatewayRunning();

    /** Returns the space that the gateway's cache takes, or 0 while no gateway runs. */
    long gatewayCacheBytes();

    /** Empty while no gateway runs. */
    Optional<GatewayUsage> gatewayUsage();

    /** Returns a number that changes whenever {@link PeopleService#table} does. */
    long tableRevision();

    /** Whether the tracker has more offers than {@link PeopleService#table} keeps. */
    boolean isTableTruncated();

    List<String> onlinePeers();

    /** Returns the latest version of every artifact, for display: the signatures are not checked. */
    List<ArtifactVersion> artifacts() throws AgentException;

    /** Asks the tracker how many online peers hold all of a content. */
    int completeCopies(ContentId content) throws AgentException;

    /** Asks the tracker for the machines that follow any tag of an artifact. */
    List<String> subscribersOf(ArtifactId artifact) throws AgentException;

    /** Returns what each listed download of a tree fetches, such as {@code anna/model:v7/data}, by its target's path. */
    Map<String, String> treeDownloads();

    /** Returns the request of the listed download to a target. */
    Optional<FetchRequest> downloadTo(Path target);

    /** Returns the verified chunks of a content on this machine. */
    ChunkSet heldChunks(ContentId content);

    /** Returns how a peer is sending a content right now; empty if it is not linked. */
    Optional<Transports> transports(String peer, ContentId content);

    List<Upload> uploads();

    /** Returns the served copies. Several partial downloads of a version into one folder are one copy. */
    List<ServedTree> servedTrees() throws IOException;

    /** Names the copies that a withdrawal has left, although they have the same files. */
    List<Advice> stillServed(List<String> words, List<Share> withdrawn) throws IOException;

    /** Returns the read and unread messages of all conversations, oldest first. */
    List<ChatMessage> messages();

    /** Deletes one conversation, named as in {@link ChatMessage#conversation}. */
    void deleteConversation(String conversation);
}
