package dev.fileswarm.agent.app.localapi;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Those who wait for the end of a long call: downloads, offers, whoever follows the notices. Thread-safe. */
final class Askers {
    private final Set<HangUpWatch> waiting = ConcurrentHashMap.newKeySet();

    void add(HangUpWatch asker) {
        waiting.add(asker);
    }

    void remove(HangUpWatch asker) {
        waiting.remove(asker);
    }

    /** Whether anybody waits at this moment; who has just hung up does not. */
    boolean areThere() {
        return waiting.stream().anyMatch(HangUpWatch::isAskerThere);
    }
}
