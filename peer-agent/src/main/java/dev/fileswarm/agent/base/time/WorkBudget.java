package dev.fileswarm.agent.base.time;

import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Limits the time that an agent spends on periodic work, however much it holds. Thread-safe.
 *
 * <p>Each kind of work has a share of the time, which its jobs divide by max-min fairness: cheap jobs keep their intervals, and the
 * costly ones get equal parts of the rest.
 */
@NullMarked
public final class WorkBudget {
    /** Dividing a share sorts its jobs, so that is repeated only this often in a round of many jobs. */
    private static final int DIVISIONS_PER_ROUND = 16;

    /** The kinds of work. Those of an agent at rest, which are all but the last two, add up to 0.9 %. */
    public enum Kind {
        /** Checks of subscribed and archived versions. */
        SUBSCRIPTIONS(0.4),
        /** Checks of the files in pushed and downloaded folders. */
        COPIES(0.25),
        /** Checks of single shared files, and that each folder still exists. */
        PATHS(0.15),
        /** Walks of watched and seeded folders, in case an event was lost. */
        WALKS(0.1),
        /** Looking whether a file is finished, restored or no longer used. */
        WAITING(0.5),
        /** Walks of folders that have no events. */
        POLLING(3);

        private final double share;

        Kind(double percent) {
            this.share = percent / 100;
        }
    }

    private final LongSupplier nanos;
    private final Map<Kind, Account> accounts = new EnumMap<>(Kind.class);

    public WorkBudget(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Returns a job that is due. It claims a part of the budget from its first run until it is released. */
    public Job newJob() {
        return new Job();
    }

    /** Returns the part of the time that the job may take. */
    private synchronized double claim(Job job, Kind kind, double demand) {
        withdraw(job);
        return accounts.computeIfAbsent(kind, _ -> new Account(kind.share)).claim(job, demand);
    }

    private synchronized void withdraw(Job job) {
        accounts.values().forEach(account -> account.demands.remove(job));
    }

    /** One piece of periodic work. One thread runs it, and any may release it. */
    public final class Job {
        private long dueNanos = nanos.getAsLong();
        private long begunNanos;
        private long formerCostNanos;

        private Job() {}

        public boolean isDue() {
            return nanos.getAsLong() - dueNanos >= 0;
        }

        /** Counts as a run whose cost has earned this pause. */
        public void postpone(Kind kind, long delayNanos) {
            dueNanos += delayNanos;
            formerCostNanos = Math.round(delayNanos * kind.share);
        }

        /** Serves a caller that asks at a fixed interval. */
        public void runIfDue(Kind kind, Duration interval, Runnable work) {
            if (!isDue()) return;
            begin();
            work.run();
            end(kind, interval.toNanos());
        }

        public void begin() {
            begunNanos = nanos.getAsLong();
        }

        /**
         * Returns the pause after the run that has begun. The cheaper of the last two runs counts, so that one stall or a cold cache does
         * not put the job off for hours.
         */
        public long end(Kind kind, long intervalNanos) {
            long costNanos = nanos.getAsLong() - begunNanos;
            double share = claim(this, kind, (double) costNanos / intervalNanos);
            long pauseNanos = Math.round(Math.min(costNanos, formerCostNanos) / share);
            formerCostNanos = costNanos;
            dueNanos = begunNanos + pauseNanos;
            return Math.max(intervalNanos, pauseNanos);
        }

        /** Returns the pause after a run whose cost the caller knows: the interval, or longer. */
        public long pauseAfter(Kind kind, long costNanos, long intervalNanos) {
            return Math.max(
                    intervalNanos, Math.round(costNanos / claim(this, kind, (double) costNanos / intervalNanos)));
        }

        /** Leaves its part to the other jobs, until it runs again. */
        public void release() {
            withdraw(this);
        }
    }

    /** The jobs of one kind, each with the part of the time that it would take at its interval. */
    private static final class Account {
        private final Map<Job, Double> demands = new HashMap<>();
        private final double share;
        private double limitPerJob;
        private int claimsSinceDivision;

        Account(double share) {
            this.share = share;
        }

        double claim(Job job, double demand) {
            demands.put(job, demand);
            if (++claimsSinceDivision >= demands.size() / DIVISIONS_PER_ROUND) divide();
            return limitPerJob;
        }

        private void divide() {
            claimsSinceDivision = 0;
            double rest = share;
            int others = demands.size();
            for (double demand : demands.values().stream().sorted().toList()) {
                limitPerJob = rest / others--;
                if (demand > limitPerJob) return;
                rest -= demand;
            }
        }
    }
}
