package dev.fileswarm.agent.download.job;

import dev.fileswarm.agent.swarm.diagnosis.ProcessorLoad;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** One reading of Linux's scheduler counters for this process and its control groups. Counters that cannot be read are left out. */
@NullMarked
final class ProcessorCounters {

    private static final double MOST_PERIODS = 0.6;

    private record Times(long runningNanos, long waitingNanos) {}

    private record Quota(double processors, long periods, long throttledPeriods) {}

    private final Map<Path, Times> threads = new HashMap<>();
    private final Map<Path, Quota> quotas = new HashMap<>();
    private final long nanos;

    /** Reads {@code proc} and {@code sys} below the root. */
    ProcessorCounters(Path root, long nanos) {
        this.nanos = nanos;
        try (Stream<Path> tasks = Files.list(root.resolve("proc/self/task"))) {
            tasks.forEach(this::readThread);
            for (String line : Files.readAllLines(root.resolve("proc/self/cgroup")))
                readGroups(root.resolve("sys/fs/cgroup"), line);
        } catch (IOException | UncheckedIOException e) {
            // not Linux
        }
    }

    Duration age(long nowNanos) {
        return Duration.ofNanos(nowNanos - nanos);
    }

    ProcessorLoad since(ProcessorCounters before, int processors) {
        double elapsedNanos = (double) (nanos - before.nanos);
        double running = 0;
        double waiting = 0;
        for (Map.Entry<Path, Times> thread : threads.entrySet()) {
            Times earlier = before.threads.getOrDefault(thread.getKey(), thread.getValue());
            running += (thread.getValue().runningNanos() - earlier.runningNanos()) / elapsedNanos;
            waiting += (thread.getValue().waitingNanos() - earlier.waitingNanos()) / elapsedNanos;
        }
        double exhausted = quotas.entrySet().stream()
                .filter(group ->
                        isExhausted(before.quotas.getOrDefault(group.getKey(), group.getValue()), group.getValue()))
                .mapToDouble(group -> group.getValue().processors())
                .min()
                .orElse(0);
        return new ProcessorLoad(running, waiting, processors, exhausted);
    }

    private static boolean isExhausted(Quota before, Quota now) {
        return now.throttledPeriods() - before.throttledPeriods() > MOST_PERIODS * (now.periods() - before.periods());
    }

    /** No transfer waits for the JIT compiler's threads. */
    private void readThread(Path task) {
        List<String> times = words(task.resolve("schedstat"));
        if (times.size() >= 2 && !words(task.resolve("comm")).contains("CompilerThre"))
            threads.put(task, new Times(number(times, 0), number(times, 1)));
    }

    /** A parent's quota applies too. A container may see its own group at the mount point, under the host's name for it. */
    private void readGroups(Path mounts, String membership) {
        String[] fields = membership.split(":", 3);
        if (fields.length < 3) return;
        boolean isVersion2 = fields[1].isEmpty();
        if (!isVersion2 && !List.of(fields[1].split(",", -1)).contains("cpu")) return;
        Path mount = isVersion2 ? mounts : mounts.resolve("cpu");
        for (Path group = Path.of(mount + fields[2]);
                group != null && group.startsWith(mount);
                group = group.getParent()) {
            List<String> limit = isVersion2
                    ? words(group.resolve("cpu.max"))
                    : words(group.resolve("cpu.cfs_quota_us"), group.resolve("cpu.cfs_period_us"));
            if (number(limit, 0) == 0 || number(limit, 1) == 0) continue;
            List<String> stat = words(group.resolve("cpu.stat"));
            quotas.put(
                    group,
                    new Quota(
                            (double) number(limit, 0) / number(limit, 1),
                            number(stat, stat.indexOf("nr_periods") + 1),
                            number(stat, stat.indexOf("nr_throttled") + 1)));
        }
    }

    /** Returns 0 for anything else than a natural number, such as the {@code max} and {@code -1} of no limit. */
    private static long number(List<String> words, int index) {
        return index < words.size() && words.get(index).matches("[0-9]{1,18}") ? Long.parseLong(words.get(index)) : 0;
    }

    private static List<String> words(Path... files) {
        List<String> words = new ArrayList<>();
        try {
            for (Path file : files)
                words.addAll(List.of(Files.readString(file).strip().split("\\s+", -1)));
            return Collections.unmodifiableList(words);
        } catch (IOException e) {
            return List.of();
        }
    }
}
