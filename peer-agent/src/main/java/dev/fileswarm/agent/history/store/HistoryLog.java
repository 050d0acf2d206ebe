package dev.fileswarm.agent.history.store;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.agent.content.store.SteadyFile;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.content.tree.Modes;
import dev.fileswarm.agent.platform.files.FileAccess;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The records of one artifact, oldest first. Each is a line with a checksum, so damage costs only the lines that it touches. Immutable.
 *
 * @param artifact null if there is no record
 * @param evicted the files that history has had no room for, or has given up for room
 * @param modes by version; a version may have none
 * @param overlay null if the index of the last version is stored
 */
public record HistoryLog(
        @Nullable ArtifactId artifact,
        List<VersionStep> steps,
        KeptFileList files,
        KeptFileList evicted,
        Map<Long, Modes> modes,
        @Nullable Overlay overlay) {
    static final HistoryLog EMPTY = new HistoryLog(null, List.of(), List.of(), Map.of());

    private static final Logger log = LoggerFactory.getLogger(HistoryLog.class);
    private static final int CHECKSUM_CHARS = 8;

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Line(
            String artifact,
            @Nullable VersionStep step,
            @Nullable Redo redo,
            @Nullable KeptFile file,
            @Nullable KeptFile evicted,
            @Nullable ModesLine modes) {
        /** The signed fields of a step count, since an old log may have a namesake's label. */
        ArtifactId subject() {
            return step == null ? ArtifactId.parse(artifact) : step.version().artifact();
        }
    }

    /**
     * A part of the {@link Overlay}, beside the step to which it leads.
     *
     * @param base null if it continues that of the step before
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Redo(@Nullable TreeId base, Map<String, String> entries) {}

    /**
     * The modes of a version, which replace those of an earlier line.
     *
     * @param like in place of {@code own}, the version whose modes are the same
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record ModesLine(
            long version, @Nullable Modes own, @Nullable Long like) {
        void addTo(Map<Long, Modes> modes) {
            Modes found = like == null ? own : modes.get(like);
            if (found == null) modes.remove(version);
            else modes.put(version, found);
        }
    }

    HistoryLog(@Nullable ArtifactId artifact, List<VersionStep> steps, List<KeptFile> files, Map<Long, Modes> modes) {
        this(artifact, steps, KeptFileList.of(files), KeptFileList.EMPTY, modes, null);
    }

    /** Tolerates a missing file, and bytes that are not UTF-8. */
    static HistoryLog read(Path file) throws IOException {
        if (!Files.exists(file)) return EMPTY;
        try (BufferedReader text =
                new BufferedReader(new InputStreamReader(Files.newInputStream(file), StandardCharsets.UTF_8))) {
            return of(parse(text.lines(), file));
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
    }

    static Stream<Line> parse(Stream<String> text, Path file) {
        // Records that another machine has sent end with a few control bytes.
        return text.filter(line -> !line.trim().isEmpty()).mapMulti((line, lines) -> {
            String json = line.substring(Math.min(line.length(), CHECKSUM_CHARS + 1));
            if (!json.isEmpty() && line.startsWith(checksum(json))) lines.accept(StoredJson.parse(json, Line.class));
            else log.warn("a damaged line of {} is skipped", file);
        });
    }

    static HistoryLog of(Stream<Line> lines) {
        List<VersionStep> steps = new ArrayList<>();
        KeptFileList.Builder files = new KeptFileList.Builder();
        KeptFileList.Builder evicted = new KeptFileList.Builder();
        Map<Long, Modes> modes = new HashMap<>();
        TreeId base = null;
        List<Map<String, String>> changes = new ArrayList<>();
        Line last = null;
        for (Iterator<Line> rest = lines.iterator(); rest.hasNext(); ) {
            last = rest.next();
            if (last.step() != null) {
                Redo redo = last.redo();
                // After a damaged line, the overlay would lack a change, so the last version counts as damaged.
                if (redo == null
                        || redo.base() != null
                        || steps.isEmpty()
                        || !last.step().leadsTo(steps.getLast())) {
                    base = redo == null ? null : redo.base();
                    changes.clear();
                }
                if (redo != null) changes.add(redo.entries());
                steps.add(last.step());
            }
            if (last.file() != null) files.add(last.file());
            if (last.evicted() != null) evicted.add(last.evicted());
            if (last.modes() != null) last.modes().addTo(modes);
        }
        return last == null
                ? EMPTY
                : new HistoryLog(
                        last.subject(),
                        List.copyOf(steps),
                        files.build(),
                        evicted.build(),
                        Map.copyOf(modes),
                        base == null ? null : new Overlay(base, List.copyOf(changes)));
    }

    /** Appends these records, durably if they name files. They start on a new line, since a crash may have torn the last one. */
    void appendTo(Path file, HistoryLog former) throws IOException {
        try (SteadyFile out = SteadyFile.openOrCreate(file, FileAccess.current().privateFile(file))) {
            long end = Files.size(file);
            out.write(StandardCharsets.UTF_8.encode(linesAfter(former).collect(Collectors.joining("", "\n", ""))), end);
            if (namesFilesAfter(former)) out.force(/* metadataToo= */ false);
        }
    }

    /** The evicted files, and then the kept ones. */
    public List<KeptFile> filesAndEvicted() {
        return evicted.plus(files);
    }

    boolean namesFilesAfter(HistoryLog former) {
        return (!steps.isEmpty() && !continuesOverlayOf(former)) || !files.isEmpty();
    }

    private boolean continuesOverlayOf(HistoryLog former) {
        return overlay != null && former.overlay != null && overlay.base().equals(former.overlay.base());
    }

    private @Nullable Redo redoAfter(HistoryLog former) {
        if (overlay == null) return null;
        return continuesOverlayOf(former)
                ? new Redo(null, overlay.changes().getLast())
                : new Redo(overlay.base(), overlay.merged());
    }

    /** The lines that follow those of another log. */
    Stream<String> linesAfter(HistoryLog former) {
        String label = String.valueOf(artifact);
        List<Line> lines = new ArrayList<>();
        Map.Entry<Long, Modes> previous = former.modesOfNewest().orElse(null);
        for (Map.Entry<Long, Modes> next : new TreeMap<>(modes).entrySet()) {
            ModesLine line = previous != null && previous.getValue().equals(next.getValue())
                    ? new ModesLine(next.getKey(), null, previous.getKey())
                    : new ModesLine(next.getKey(), next.getValue(), null);
            lines.add(new Line(label, null, null, null, null, line));
            previous = next;
        }
        Stream<Line> ofFiles = Stream.concat(
                files.stream().map(file -> new Line(label, null, null, file, null, null)),
                evicted.stream().map(file -> new Line(label, null, null, null, file, null)));
        Stream<Line> ofSteps = IntStream.range(0, steps.size())
                .mapToObj(position -> new Line(
                        label,
                        steps.get(position),
                        position == steps.size() - 1 ? redoAfter(former) : null,
                        null,
                        null,
                        null));
        return Stream.concat(Stream.concat(ofSteps, ofFiles), lines.stream())
                .map(StoredJson::text)
                .map(json -> checksum(json) + " " + json + "\n");
    }

    private static String checksum(String json) {
        CRC32C crc = new CRC32C();
        crc.update(json.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }

    /** The modes of the newest version that has any. */
    public @Nullable Modes lastModes() {
        return modesOfNewest().map(Map.Entry::getValue).orElse(null);
    }

    private Optional<Map.Entry<Long, Modes>> modesOfNewest() {
        return modes.entrySet().stream().max(Map.Entry.comparingByKey());
    }

    HistoryLog plus(HistoryLog later) {
        Map<Long, Modes> allModes = new HashMap<>(modes);
        allModes.putAll(later.modes);
        return new HistoryLog(
                later.artifact,
                Stream.concat(steps.stream(), later.steps.stream()).toList(),
                files.plus(later.files),
                evicted.plus(later.evicted),
                Map.copyOf(allModes),
                later.steps.isEmpty() ? overlay : later.overlay);
    }

    /** Keeps some files, and the steps at some positions. A step that goes is merged into the next, so that earlier versions stay within reach. */
    HistoryLog keeping(IntPredicate keepsStep, KeptFileList keptFiles, KeptFileList keptEvicted) {
        List<VersionStep> kept = new ArrayList<>();
        for (int position = 0; position < steps.size(); position++) {
            VersionStep step = keepsStep.test(position)
                    ? steps.get(position)
                    : steps.get(position).dropped();
            if (!kept.isEmpty()
                    && !kept.getLast().isListed()
                    && (step.leadsTo(kept.getLast()) || kept.getLast().previous() == null))
                step = step.skipping(kept.removeLast());
            if (!kept.isEmpty()) kept.add(step);
            else if (step.isListed()) kept.add(step.first());
        }
        Map<Long, Modes> keptModes = new HashMap<>(modes);
        keptModes
                .keySet()
                .retainAll(Stream.concat(
                                kept.stream()
                                        .filter(VersionStep::isListed)
                                        .map(step -> step.version().number()),
                                keptFiles.stream().map(KeptFile::version))
                        .collect(Collectors.toSet()));
        return new HistoryLog(
                artifact,
                List.copyOf(kept),
                keptFiles,
                keptEvicted,
                Map.copyOf(keptModes),
                kept.isEmpty() ? null : overlay);
    }

    /** The tree whose stored index gives the entries of an {@linkplain #isAnchor anchor}. */
    TreeId indexOf(int anchor) {
        return overlay != null && anchor == steps.size() - 1
                ? overlay.base()
                : steps.get(anchor).version().tree();
    }

    /** Whether this tree is that of the last step. */
    public boolean endsWith(TreeId tree) {
        return !steps.isEmpty() && steps.getLast().version().tree().equals(tree);
    }

    /** Whether the version at a position has its entries stored, since no later step leads to it. */
    boolean isAnchor(int position) {
        return position == steps.size() - 1 || steps.get(position + 1).previous() == null;
    }

    /** Whether this machine has had at least so much of a version. */
    public boolean has(long number, TreeId tree, VersionStep.Holding least) {
        return steps.reversed().stream()
                .anyMatch(step -> step.holding().compareTo(least) <= 0
                        && step.version().number() == number
                        && step.version().tree().equals(tree));
    }

    /** Whether kept files may become a copy of a version. One that was never held whole could name private files of another scope. */
    public boolean isSourceFor(TreeRequest tree) {
        if (has(tree.version(), tree.id(), VersionStep.Holding.WHOLE)) return true;
        return has(tree.version(), tree.id(), VersionStep.Holding.PART)
                && steps.stream().allMatch(step -> step.version().scope().equals(tree.scope()))
                && (tree.scope().isPrivate() || files.stream().noneMatch(KeptFile::isPrivate));
    }

    /** The listed versions, newest first. */
    public List<ArtifactVersion> versions() {
        NavigableMap<Long, ArtifactVersion> byNumber = new TreeMap<>();
        steps.stream()
                .filter(VersionStep::isListed)
                .forEach(step -> byNumber.put(step.version().number(), step.version()));
        return List.copyOf(byNumber.descendingMap().values());
    }
}
