package dev.fileswarm.agent.download.targets;

import dev.fileswarm.agent.model.ContentId;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ErrorCode;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Which contents are being fetched, and as what. A link follows a content for one download only: a second one would take the
 * first one's blocks away. Thread-safe.
 */
final class ContentsUnderWay {
    private final Map<ContentId, Holder> holders = new ConcurrentHashMap<>();

    /** Compared by identity. */
    private static final class Holder {
        final String what;
        final Optional<Runnable> preempt;

        Holder(String what, Optional<Runnable> preempt) {
            this.what = what;
            this.preempt = preempt;
        }
    }

    /** Held while a content is being fetched. */
    interface Place extends AutoCloseable {
        @Override
        void close();
    }

    /**
     * Takes the content's place, after stopping a preemptible download that has it.
     *
     * @param what where it goes, for people
     * @throws AgentException if it is being fetched already
     */
    Place take(ContentId content, String what) throws AgentException {
        Holder own = new Holder(what, Optional.empty());
        while (true) {
            Holder other = holders.putIfAbsent(content, own);
            if (other == null) break;
            Runnable preempt = other.preempt.orElseThrow(() -> taken(other));
            if (holders.replace(content, other, own)) {
                preempt.run();
                break;
            }
        }
        return () -> holders.remove(content, own);
    }

    /** Takes a free place until {@link #take} needs it, which runs {@code preempt} to stop the download and wait for its end. */
    Place takePreemptibly(ContentId content, String what, Runnable preempt) throws AgentException {
        Holder own = new Holder(what, Optional.of(preempt));
        Holder other = holders.putIfAbsent(content, own);
        if (other != null) throw taken(other);
        return () -> holders.remove(content, own);
    }

    private static AgentException taken(Holder other) {
        return new AgentException(
                ErrorCode.CONTENT_BEING_FETCHED,
                "the same content is already being downloaded as " + other.what,
                "repeat the command when that has finished; see its progress: fileswarm downloads");
    }
}
