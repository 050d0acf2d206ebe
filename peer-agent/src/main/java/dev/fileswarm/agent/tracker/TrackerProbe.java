package dev.fileswarm.agent.tracker;

import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.RetryListener;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.agent.tracker.http.TrackerUnreachableException;
import dev.fileswarm.agent.tracker.http.UnreadableAnswerException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Finds out whether a tracker runs at an address, with one anonymous request and no retries. */
@NullMarked
public final class TrackerProbe {
    private static final CallPolicy ONE_TRY = new CallPolicy(
            1, Duration.ZERO, Duration.ZERO, CallPolicy.QUICK.connectTimeout(), CallPolicy.QUICK.callTimeout());

    private final TrackerProxy proxy;

    public TrackerProbe(TrackerProxy proxy) {
        this.proxy = proxy;
    }

    /** Whether a tracker responds. A refusal or an untrusted certificate counts, so that the real request reports it. */
    public boolean responds(TrackerAddress address) {
        return probe(address) != Answer.NONE;
    }

    /** Why none of the trackers answers, if asking again later may help. */
    public Optional<String> outage(List<TrackerAddress> addresses) {
        try (TrackerClient client = new TrackerClient(addresses, proxy, ONE_TRY, RetryListener.NONE)) {
            client.info();
            return Optional.empty();
        } catch (TrackerException e) {
            return e.isPassing() ? Optional.of(String.valueOf(e.getMessage())) : Optional.empty();
        }
    }

    private enum Answer {
        TRACKER,
        REFUSAL,
        NONE
    }

    private Answer probe(TrackerAddress address) {
        try (TrackerClient client = new TrackerClient(List.of(address), proxy, ONE_TRY, RetryListener.NONE)) {
            client.info();
            return Answer.TRACKER;
        } catch (TrackerUnreachableException | UnreadableAnswerException e) {
            return Answer.NONE;
        } catch (TrackerException e) {
            return Answer.REFUSAL;
        }
    }

    /** For an address written without a port: keeps the default port, unless only the scheme's own port has a tracker. Any web site may refuse there. */
    public TrackerAddress choosePort(TrackerAddress address) {
        return choosePort(address, address.secure() ? 443 : 80);
    }

    public TrackerAddress choosePort(TrackerAddress address, int fallbackPort) {
        TrackerAddress fallback = address.withPort(fallbackPort);
        return !responds(address) && probe(fallback) == Answer.TRACKER ? fallback : address;
    }
}
