package dev.fileswarm.agent.swarm.diagnosis;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * What bounds a download that runs. What is found first bounds it now; what follows would, or will before the end: chunks that
 * nobody holds bound nothing while others come.
 */
public final class Diagnosis {
    /** A limit is met within a few per cent; this much below it, something else bounds. */
    private static final double AT_LIMIT = 0.85;

    /** Hashing and writing run beside receiving, so they bound only where they next to never pause. */
    private static final double MUCH_WAITING = 0.8;

    /** A download with a smaller part in the load waits for its data, and something else keeps the agent busy. */
    private static final double MIN_OWN_WORK = 0.1;

    private static final double MUCH_LOSS = 0.02;
    private static final double SILENCE_SECONDS = 2;

    private final Measurements measured;
    private final Line line;
    private final ProcessorLoad load;
    private final List<SourceMeasurement> useful;
    private final List<Finding> findings = new ArrayList<>();

    private Diagnosis(Measurements measured, Line line, ProcessorLoad load) {
        this.load = load;
        this.measured = measured;
        this.line = line;
        this.useful =
                measured.sources().stream().filter(SourceMeasurement::isUseful).toList();
    }

    /** At least one finding. */
    public static List<Finding> of(Measurements measured, Line line, ProcessorLoad load) {
        Diagnosis diagnosis = new Diagnosis(measured, line, load);
        diagnosis.find();
        return List.copyOf(diagnosis.findings);
    }

    private void find() {
        switch (measured.stage()) {
            case PAUSED -> findings.add(new Finding.Paused());
            case NAMING -> findings.add(new Finding.Naming());
            case WITHOUT_MANIFEST -> {
                if (hasNoSource()) findNobody();
                else findWithoutManifest();
            }
            case FETCHING -> {
                if (hasNoSource()) findNobody();
                else findAmongSources();
            }
        }
    }

    private boolean hasNoSource() {
        return measured.sources().isEmpty()
                || (useful.isEmpty() && !measured.whyNobody().isEmpty());
    }

    private void findNobody() {
        if (!measured.trackerTrouble().isEmpty()) findings.add(new Finding.TrackerAway(measured.trackerTrouble()));
        else if (!measured.reaching().isEmpty()) findings.add(new Finding.Reaching(measured.reaching()));
        else findings.add(new Finding.NoSource(measured.whyNobody()));
    }

    private void findWithoutManifest() {
        findLimit(line.bytesPerSecond()); // hashes have no rate of their own
        findings.add(new Finding.NoManifest());
    }

    private void findAmongSources() {
        if (!useful.isEmpty()) {
            findLimit(measured.bytesPerSecond());
            findMachine();
            loss().ifPresent(findings::add);
        }
        if (findings.isEmpty() && measured.limitingSite() != null)
            findings.add(new Finding.SiteLine(measured.limitingSite(), measured.bytesPerSecond()));
        if (findings.isEmpty() && !useful.isEmpty()) findings.add(atThem());
        if (measured.unheldCount() > 0)
            findings.add(new Finding.NoHolder(measured.firstUnheld(), measured.unheldCount()));
        if (findings.isEmpty()) findings.add(new Finding.Growing(measured.bytesPerSecond()));
        if (!measured.trackerTrouble().isEmpty()) findings.add(new Finding.TrackerAway(measured.trackerTrouble()));
    }

    /** @param ownBytesPerSecond of this download: that others use the limit up does not say that this one wants more */
    private void findLimit(long ownBytesPerSecond) {
        long limit = line.limitBytesPerSecond();
        boolean isReached = measured.isHeldBack() || line.isOverdrawn() || ownBytesPerSecond >= AT_LIMIT * limit;
        if (limit > 0 && isReached) findings.add(new Finding.YourLimit(limit, line.bytesPerSecond()));
    }

    private void findMachine() {
        // This comes first, because a writer that has no processor looks like one that waits for the disk.
        Optional<Finding> shortage = load.shortage();
        double ownWork =
                useful.stream().mapToDouble(SourceMeasurement::waitingShare).sum();
        if (shortage.isPresent() && ownWork > MIN_OWN_WORK * Math.min(1, load.running())) {
            findings.add(shortage.get());
            return;
        }
        double waiting = waitingShare();
        if (waiting < MUCH_WAITING) return;
        findings.add(measured.writingShare() >= 0.5 ? new Finding.Disk(waiting) : new Finding.Processor(waiting));
    }

    /** The links' waiting, each counting as much as it brings. */
    private double waitingShare() {
        double bytes =
                useful.stream().mapToDouble(SourceMeasurement::bytesPerSecond).sum();
        if (bytes == 0)
            return useful.stream()
                    .mapToDouble(SourceMeasurement::waitingShare)
                    .max()
                    .orElse(0);
        return useful.stream()
                .mapToDouble(source -> source.waitingShare() * source.bytesPerSecond() / bytes)
                .sum();
    }

    private Optional<Finding> loss() {
        return useful.stream()
                .max(Comparator.comparingLong(SourceMeasurement::bytesPerSecond))
                .filter(source -> source.lossShare() >= MUCH_LOSS)
                .map(source -> new Finding.Loss(source.peer(), source.lossShare(), source.rttSeconds()));
    }

    private Finding atThem() {
        List<SourceMeasurement> silent = useful.stream()
                .filter(source -> source.silentSeconds() >= SILENCE_SECONDS)
                .toList();
        if (silent.size() == useful.size()) {
            double least = silent.stream()
                    .mapToDouble(SourceMeasurement::silentSeconds)
                    .min()
                    .orElseThrow();
            return new Finding.Silent(
                    silent.stream().map(SourceMeasurement::peer).toList(), least);
        }
        long busy = useful.stream().filter(SourceMeasurement::isBusy).count();
        if (useful.size() == 1 && busy == 0) return oneLink(useful.getFirst());
        boolean isAnyoneFree = useful.stream().anyMatch(source -> source.hasRoom() && !source.isBusy());
        if (!isAnyoneFree)
            return new Finding.EverybodyBusy(useful.size(), Math.toIntExact(busy), measured.bytesPerSecond());
        return useful.stream()
                .filter(source -> source.peer().equals(measured.lastOwing()))
                .findFirst()
                .map(this::oneLink)
                .orElseGet(() -> new Finding.Growing(measured.bytesPerSecond()));
    }

    private Finding oneLink(SourceMeasurement source) {
        if (source.hasRoom() && source.owedBytes() == 0) return new Finding.Growing(measured.bytesPerSecond());
        return new Finding.OneLink(source.peer(), source.bytesPerSecond(), source.latencySeconds());
    }
}
