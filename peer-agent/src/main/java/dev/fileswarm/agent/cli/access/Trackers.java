package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.cli.home.Config;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.tracker.TrackerProbe;
import dev.fileswarm.agent.tracker.http.PathPrefixException;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Which tracker to ask: {@code --tracker}, else FILESWARM_TRACKER, else the settings, else the one on this machine. */
public final class Trackers {
    private Trackers() {}

    /**
     * The trackers to ask.
     *
     * @param withoutPort URLs of the addresses whose port is only assumed
     * @param isNamed whether a person named them, here or earlier
     */
    public record Choice(
            List<TrackerAddress> addresses, Set<String> withoutPort, boolean isNamed, boolean isFromSettings) {
        /** Finds the port of each address that was written without one. */
        Choice withPorts(TrackerProbe probe) {
            List<TrackerAddress> found = addresses.stream()
                    .map(address -> withoutPort.contains(address.url()) ? probe.choosePort(address) : address)
                    .toList();
            return new Choice(found, Set.of(), isNamed, isFromSettings);
        }
    }

    public static Choice choose(Invocation invocation) {
        Config config = invocation.config();
        List<String> texts = config.texts("trackers");
        List<TrackerAddress> configured = parse(() -> config.locate("trackers"), texts);
        String option = invocation.options().tracker;
        if (option != null) return named("--tracker", option, configured);
        String variable = invocation.surroundings().environment().getOrDefault("FILESWARM_TRACKER", "");
        if (!variable.isBlank()) return named("FILESWARM_TRACKER", variable, configured);
        if (!configured.isEmpty()) return new Choice(configured, withoutPort(texts), true, true);
        return new Choice(List.of(TrackerAddress.DEFAULT), Set.of(), false, false);
    }

    /**
     * The trackers as they were written, for a running agent to compare with its own. Empty if this command brings a
     * fingerprint or a proxy of its own, which the agent would not use.
     */
    static Optional<List<String>> textsForAgent(Invocation invocation) {
        Map<String, String> environment = invocation.surroundings().environment();
        String option = invocation.options().tracker;
        String named = option != null ? option : environment.getOrDefault("FILESWARM_TRACKER", "");
        if (named.contains("#")
                || !environment.getOrDefault("FILESWARM_PROXY", "").isBlank()) return Optional.empty();
        boolean isNamed = option != null || !named.isBlank();
        return Optional.of(
                isNamed ? List.of(named.split(",", -1)) : invocation.config().texts("trackers"));
    }

    /** The route to the trackers, with the certificate authorities of the command's environment. */
    public static TrackerProxy proxy(Invocation invocation) {
        return chooseProxy(invocation).trusting(invocation.surroundings().environment());
    }

    /** FILESWARM_PROXY, else the setting {@code proxy}, else none. */
    private static TrackerProxy chooseProxy(Invocation invocation) {
        String variable = invocation
                .surroundings()
                .environment()
                .getOrDefault("FILESWARM_PROXY", "")
                .strip();
        try {
            if (!variable.isEmpty()) return TrackerProxy.parse(variable);
            return invocation.config().text("proxy").map(TrackerProxy::parse).orElse(TrackerProxy.DIRECT);
        } catch (IllegalArgumentException e) {
            throw variable.isEmpty()
                    ? invocation.config().invalid("proxy", e.getMessage())
                    : CommandFailure.usage("invalid FILESWARM_PROXY: " + e.getMessage(), "correct or unset it");
        }
    }

    private static Choice named(String where, String list, List<TrackerAddress> configured) {
        List<String> texts =
                Arrays.stream(list.split(",")).filter(part -> !part.isBlank()).toList();
        return new Choice(withPins(parse(() -> where, texts), configured), withoutPort(texts), true, false);
    }

    private static Set<String> withoutPort(List<String> texts) {
        return texts.stream()
                .filter(text -> !TrackerAddress.hasPort(text))
                .map(text -> TrackerAddress.parse(text).url())
                .collect(Collectors.toSet());
    }

    private static List<TrackerAddress> parse(Supplier<String> where, List<String> texts) {
        List<TrackerAddress> addresses = new ArrayList<>();
        for (String text : texts) {
            try {
                addresses.add(TrackerAddress.parse(text));
            } catch (PathPrefixException e) {
                throw CommandFailure.usage(where.get() + ": " + e.getMessage(), PathPrefixException.ADVICE);
            } catch (IllegalArgumentException e) {
                throw CommandFailure.usage(
                        where.get() + ": " + e.getMessage(), "use an address such as http://127.0.0.1:8420");
            }
        }
        return addresses;
    }

    /** An address that was joined keeps its pinned certificate when it is named without one. */
    private static List<TrackerAddress> withPins(List<TrackerAddress> named, List<TrackerAddress> configured) {
        if (named.isEmpty()) {
            throw CommandFailure.usage("no tracker address given", "--tracker http://127.0.0.1:8420");
        }
        return named.stream()
                .map(address -> configured.stream()
                        .filter(known -> address.pin() == null && known.url().equals(address.url()))
                        .findFirst()
                        .orElse(address))
                .toList();
    }
}
