package dev.fileswarm.agent.app.daemon;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.peer.transfer.KnownPeers;
import dev.fileswarm.agent.peer.transport.UnusableFileException;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.TrackerInfo;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.http.UnreadableAnswerException;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The cluster that a home belongs to: pinned at first sight, and known while the tracker is away.
 *
 * @param key by which the cluster signs credentials
 */
public record KnownCluster(String trackerId, PeerKey key) {

    /** What is pinned in the file, if anything; a damaged file is a failure that says so. */
    public static Optional<KnownCluster> read(Path file) throws IOException, AgentException {
        UnusableFileException.refuseFolder(file);
        try {
            JsonNode json = StoredJson.read(file, JsonNode.class);
            return Optional.of(new KnownCluster(
                    json.required("trackerId").asString(),
                    PeerKey.parse(json.required("clusterKey").asString())));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (StoredJson.DamagedException | JacksonException | IllegalArgumentException e) {
            throw ErrorCode.BAD_FILE.exception(file + " is damaged", "delete it; it is recreated from the tracker");
        }
    }

    /**
     * Pins the cluster that a tracker says it is of, unless one is pinned.
     *
     * @throws AgentException if another one is
     */
    public static KnownCluster pin(Path file, TrackerInfo info, KnownPeers pins) throws IOException, AgentException {
        Optional<KnownCluster> pinned = compare(file, info);
        if (pinned.isPresent()) return pinned.get();
        KnownCluster seen = of(info);
        pins.inherit(seen.trackerId);
        Map<String, String> json = Map.of("trackerId", seen.trackerId, "clusterKey", seen.key.toString());
        DurableFiles.write(file, StoredJson.line(json));
        return seen;
    }

    /**
     * Compares the cluster that a tracker says it is of with the one that is pinned, if any is.
     *
     * @return what is pinned
     * @throws AgentException if it is another
     */
    public static Optional<KnownCluster> compare(Path file, TrackerInfo info) throws IOException, AgentException {
        Optional<KnownCluster> pinned = read(file);
        if (pinned.isEmpty() || pinned.get().equals(of(info))) return pinned;
        throw ErrorCode.ANOTHER_CLUSTER.exception(
                "the tracker's id is " + info.trackerId() + ", but this home joined " + pinned.get().trackerId,
                "use a separate --home DIR for this tracker; or, if its data was reset, delete " + file);
    }

    private static KnownCluster of(TrackerInfo info) {
        return new KnownCluster(info.trackerId(), info.clusterKey());
    }

    /**
     * Asks the tracker, and compares with what is pinned; where the tracker is away, or something else answers in its place as
     * captive portals do, what is pinned must do.
     *
     * @throws AgentException if it is another cluster, or nothing is pinned yet and the tracker does not answer
     */
    static KnownCluster find(TrackerClient tracker, Path file, KnownPeers pins) throws AgentException, IOException {
        try {
            return pin(file, tracker.info(), pins);
        } catch (TrackerException e) {
            if (e.isPassing() || e instanceof UnreadableAnswerException) {
                Optional<KnownCluster> pinned = read(file);
                if (pinned.isPresent()) return pinned.get();
            }
            if (e instanceof TrackerProblemException problem && problem.needsUpgrade()) throw TrackerProblems.of(e);
            if (e.isPassing()) {
                throw ErrorCode.TRACKER_UNREACHABLE.exception(
                        e.getMessage(),
                        Advice.of("check that the tracker is running and that its address is correct: ")
                                .command("paths"));
            }
            throw ErrorCode.TRACKER_REFUSED.exception(e.getMessage(), "");
        }
    }
}
