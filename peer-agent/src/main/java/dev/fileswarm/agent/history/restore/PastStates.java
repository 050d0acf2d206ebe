package dev.fileswarm.agent.history.restore;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.history.PastState;
import dev.fileswarm.agent.service.history.PathRevision;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Finds the version that an artifact had at a time. The members of a sync keep more than its tracker, so only they count for one. */
@NullMarked
record PastStates(HeldFiles held, Artifacts artifacts) {
    private static final int MAX_LISTED = 10_000;

    PastState find(String path, Instant time) throws AgentException, IOException {
        NavigableMap<Long, ArtifactVersion> known = new TreeMap<>();
        held.records().versions().forEach(version -> known.put(version.number(), version));
        List<ArtifactVersion> listed = held.team().isPresent() ? List.of() : askTracker(known.isEmpty());
        listed.forEach(version -> known.put(version.number(), version));

        ArtifactVersion version = known.descendingMap().values().stream()
                .filter(one -> !one.time().isAfter(time))
                .findFirst()
                .orElseThrow(() -> tooEarly(known));
        Map.Entry<Long, ArtifactVersion> next = known.higherEntry(version.number());
        return new PastState(
                version,
                pathIn(version, path),
                next == null || next.getKey() == version.number() + 1 ? null : next.getValue(),
                known.lastEntry().getValue(),
                !listed.contains(version));
    }

    private List<ArtifactVersion> askTracker(boolean isNeeded) throws AgentException, IOException {
        try {
            return artifacts.lookup().versions(held.artifact().latest(), MAX_LISTED);
        } catch (AgentException e) {
            if (isNeeded || (!e.is(ErrorCode.TRACKER_UNREACHABLE) && e.kind() != AgentException.Kind.NOT_FOUND))
                throw e;
            return List.of();
        }
    }

    /** Goes back through the moves that came after a version. */
    private String pathIn(ArtifactVersion version, String path) throws IOException {
        if (path.isEmpty()) return path;
        List<PathRevision> revisions = PathStates.following(held, path).stream()
                .filter(revision -> revision.version() != null)
                .toList();
        return revisions.stream()
                .filter(revision -> Objects.requireNonNull(revision.version()).number() <= version.number())
                .map(PathRevision::path)
                .findFirst()
                .orElse(revisions.isEmpty() ? path : revisions.getLast().path());
    }

    private AgentException tooEarly(NavigableMap<Long, ArtifactVersion> known) {
        Advice list = Advice.of("choose a later time; the versions and their times: ")
                .command("versions --history " + ShellWord.of(held.artifact()));
        if (known.isEmpty() || known.firstKey() > 1)
            return ErrorCode.NOT_IN_HISTORY.exception(
                    "no known version of " + held.artifact() + " is that old"
                            + (known.isEmpty() ? "" : ": the oldest is v" + known.firstKey())
                            + held.team().map(TeamFiles::limits).orElse(""),
                    list);
        return ErrorCode.NOT_IN_HISTORY.exception(held.artifact() + " did not exist yet at that time", list);
    }
}
