package dev.fileswarm.agent.service;

import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** Recognizes a recipient that a user has written in place of an artifact's name, as in {@code push review.pdf ben}. */
@NullMarked
public record Recipients(Machines machines) {
    /** Says whether another machine has a name. */
    public interface Machines {
        boolean isOther(String name) throws AgentException, IOException;
    }

    /** Asks the tracker whether a machine other than this one has the name. */
    public static boolean isOtherMachine(TrackerClient tracker, PeerName self, String name) throws TrackerException {
        if (PeerName.RESERVED.contains(name.toLowerCase(Locale.ROOT))) return false;
        try {
            return !tracker.peer(new PeerName(name)).name().equals(self);
        } catch (TrackerProblemException e) {
            if (e.is(ProblemCode.UNKNOWN_PEER)) return false;
            throw e;
        }
    }

    /** The finding's text for a push under such a name. */
    public static String doubtAbout(String name) {
        return name + " looks like a recipient, but it is taken as the name of an artifact that every machine can read";
    }

    /** Whether the word has the form of a machine's or a group's name. */
    public static boolean isWellFormed(String word) {
        return word.matches("@?" + PeerName.FORM);
    }

    /** Only the operator can list groups, so a group is known by its {@code @}. */
    public boolean areNamedBy(String word) throws AgentException, IOException {
        List<String> names = List.of(word.split(",", -1));
        if (!names.stream().allMatch(Recipients::isWellFormed)) return false;
        for (String name : names) {
            if (name.startsWith("@") || machines.isOther(name)) return true;
        }
        return false;
    }

    /**
     * Whether a push under this name would be public, although the source has never had the name. Each pipe is a new source. The folder
     * of a job with a fresh home has no record, and may push to an artifact that exists.
     */
    public static boolean isNewToPublicName(AgentService agent, PushRequest push)
            throws AgentException, IOException, InterruptedException {
        try {
            if (agent.readers().list(push.target().artifact()).isPresent()) return false;
        } catch (AgentException e) {
            if (e.kind() == AgentException.Kind.NOT_FOUND) return true;
            throw e;
        }
        if (push.has(PushRequest.Flag.MOVE)) return true;
        ArtifactId artifact =
                push.target().reference().artifact(new PeerName(agent.status().name()));
        if (hasCopyOf(artifact, agent.trees().foldersAt(push.path()))) return false;
        return !Files.isDirectory(Path.of(push.path()))
                || hasCopyOf(artifact, agent.trees().folders());
    }

    private static boolean hasCopyOf(ArtifactId artifact, List<FolderStatus> folders) {
        return folders.stream().anyMatch(folder -> folder.artifact().equals(artifact));
    }
}
