package dev.fileswarm.agent.history.store;

/**
 * The setting {@code history-size}: the budget that history has on each disk.
 *
 * @param minBytes the budget on a disk of any size; 0 switches history off
 * @param percent the share of a disk that history gets if that is more
 */
public record HistorySize(long minBytes, int percent) {
    public static final HistorySize DEFAULT = new HistorySize(2L << 30, 10);
    public static final HistorySize OFF = of(0);

    public static HistorySize of(long bytes) {
        return new HistorySize(bytes, 0);
    }

    boolean isOn() {
        return minBytes > 0;
    }

    long onDiskOf(long totalBytes) {
        return Math.max(minBytes, totalBytes / 100 * percent);
    }
}
