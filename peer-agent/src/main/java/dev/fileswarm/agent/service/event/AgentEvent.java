package dev.fileswarm.agent.service.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.fileswarm.agent.service.offer.Share;
import java.util.List;

/**
 * Something a long call has to tell before it ends. As JSON, with its {@code type}, it is a line of {@code --json} and of the
 * local API.
 */
@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
@JsonSubTypes({
    @JsonSubTypes.Type(value = AgentEvent.Hashing.class, name = "hashing"),
    @JsonSubTypes.Type(value = AgentEvent.Offered.class, name = "offered"),
    @JsonSubTypes.Type(value = AgentEvent.Refused.class, name = "refused"),
    @JsonSubTypes.Type(value = AgentEvent.Progress.class, name = "progress"),
    @JsonSubTypes.Type(value = AgentEvent.Imported.class, name = "imported"),
    @JsonSubTypes.Type(value = AgentEvent.Published.class, name = "published"),
    @JsonSubTypes.Type(value = AgentEvent.Note.class, name = "note"),
    @JsonSubTypes.Type(value = AgentEvent.Warning.class, name = "warning")
})
public sealed interface AgentEvent {
    /**
     * Local files are being read.
     *
     * @param step what for, such as {@code copying}; null if only for their content id
     */
    record Hashing(
            String file,
            long bytes,
            long totalBytes,
            @JsonInclude(JsonInclude.Include.NON_NULL) String step) implements AgentEvent {
        public Hashing(String file, long bytes, long totalBytes) {
            this(file, bytes, totalBytes, null);
        }

        public String stepName() {
            return step == null ? "hashing" : step;
        }
    }

    /**
     * A file is offered.
     *
     * @param pending whether the tracker will be told later: it was away, unless a {@link Warning} has named a quota
     * @param replaced the content id that the file was offered as until now, and is no more; null for none
     */
    record Offered(Share share, boolean alreadyOffered, boolean pending, String replaced) implements AgentEvent {}

    /** One of several files could not be offered. */
    record Refused(String file, String code, String message) implements AgentEvent {}

    /**
     * How far a download is.
     *
     * @param state a word for what it does now: waiting, manifest, transferring, finishing
     * @param bytes what is here of the wanted chunks, also of chunks that are not whole and verified yet
     * @param bytesPerSecond smoothed; 0 while unknown
     * @param secondsLeft null while unknown
     * @param waitingFor why nothing comes, for people; null while something does
     * @param obstacle the same, without what the download does about it
     * @param files how many of the {@code totalFiles} of a tree have arrived; both are null for a plain file
     */
    record Progress(
            String state,
            long bytes,
            long totalBytes,
            long bytesPerSecond,
            Long secondsLeft,
            List<PeerShare> peers,
            String waitingFor,
            @NotPrinted String obstacle,
            @JsonInclude(JsonInclude.Include.NON_NULL) Long files,
            @JsonInclude(JsonInclude.Include.NON_NULL) Long totalFiles)
            implements AgentEvent {
        public Progress(
                String state,
                long bytes,
                long totalBytes,
                long bytesPerSecond,
                Long secondsLeft,
                List<PeerShare> peers,
                String waitingFor) {
            this(state, bytes, totalBytes, bytesPerSecond, secondsLeft, peers, waitingFor, waitingFor, null, null);
        }

        public Progress waitingBecause(String cause) {
            return new Progress(
                    state,
                    bytes,
                    totalBytes,
                    bytesPerSecond,
                    secondsLeft,
                    peers,
                    cause + "; waiting",
                    cause,
                    files,
                    totalFiles);
        }

        public Progress withObstacle(String cause) {
            return new Progress(
                    state, bytes, totalBytes, bytesPerSecond, secondsLeft, peers, waitingFor, cause, files, totalFiles);
        }

        /** This progress, as a step between others of the given sizes. */
        public Progress between(long earlierBytes, long laterBytes) {
            return new Progress(
                    state,
                    earlierBytes + bytes,
                    earlierBytes + totalBytes + laterBytes,
                    bytesPerSecond,
                    secondsLeft,
                    peers,
                    waitingFor,
                    obstacle,
                    files,
                    totalFiles);
        }

        public Progress withFiles(long complete, long total) {
            return new Progress(
                    state,
                    bytes,
                    totalBytes,
                    bytesPerSecond,
                    secondsLeft,
                    peers,
                    waitingFor,
                    obstacle,
                    complete,
                    total);
        }
    }

    /** More bytes have come from other sites; negative if their sender has turned out to be a neighbor. Commands do not print it. */
    record Imported(long bytes) implements AgentEvent {}

    /** The tracker has the version of a push, which may still have work to do. Commands do not print it. */
    record Published(String reference) implements AgentEvent {}

    /** Something worth a line: a peer that was lost, blamed or found. */
    record Note(String text, @NotPrinted boolean recommendsSnapshot) implements AgentEvent {
        public Note(String text) {
            this(text, /* recommendsSnapshot= */ false);
        }

        /** Tells a caller that it waits for a download which was running before. */
        public static Note ofJoining(String fileName) {
            return new Note(fileName + " is already being downloaded; waiting for it");
        }
    }

    /** Something that the user should know, and that does not stop the call. */
    record Warning(String text) implements AgentEvent {}
}
