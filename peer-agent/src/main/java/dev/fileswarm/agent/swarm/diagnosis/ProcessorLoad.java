package dev.fileswarm.agent.swarm.diagnosis;

import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The agent's demand for processors, as a mean over a short time.
 *
 * @param running how many of its threads ran
 * @param waiting how many were ready to run and had no processor
 * @param processors how many it may run on
 * @param exhaustedQuota the quota of a control group that kept stopping it, in processors; 0 for none
 */
@NullMarked
public record ProcessorLoad(double running, double waiting, int processors, double exhaustedQuota) {
    public static final ProcessorLoad UNKNOWN = new ProcessorLoad(0, 0, 1, 0);

    private static final double NEARLY_ALL = 0.85;
    private static final double MUCH_WAITING = 0.3;

    /** Other programs that fill the machine or the quota do not limit an agent that mostly sleeps. */
    public Optional<Finding> shortage() {
        double demand = running + waiting;
        if (exhaustedQuota > 0 && demand >= exhaustedQuota / 2)
            return found(
                    demand / exhaustedQuota,
                    String.format(
                            Locale.ROOT,
                            "the container's or service's quota of %.2f processors is used up",
                            exhaustedQuota));
        if (running >= NEARLY_ALL * processors)
            return found(running / processors, "the agent keeps all processors busy");
        if (demand >= NEARLY_ALL && waiting >= MUCH_WAITING * demand)
            return found(waiting / demand, "the agent has to wait for a free processor");
        return Optional.empty();
    }

    private static Optional<Finding> found(double share, String why) {
        return Optional.of(new Finding.ProcessorShortage(Math.min(1, share), why));
    }
}
