package dev.fileswarm.agent.cli.command.search;

import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Shows artifacts and their versions as rows of a table. */
@NullMarked
final class ArtifactRows {
    private static final int MAX_CHECKED = 50;

    private ArtifactRows() {}

    /**
     * Prints the table of artifacts that {@code list} and {@code search} add to their files. Programs get it only if they ask
     * for it. People get it unasked, if there are any.
     *
     * @return whether a table was printed
     */
    static boolean show(
            Command command,
            boolean isRequested,
            @Nullable String words,
            @Nullable PeerName owner,
            int limit,
            Predicate<ArtifactVersion> filter)
            throws IOException {
        Output output = command.output();
        if (!isRequested && !output.isForPerson()) return false;
        List<ArtifactVersion> found;
        try {
            found = find(command, words, owner, limit);
        } catch (TrackerProblemException e) {
            if (isRequested) throw e;
            return false; // a tracker of a release without artifacts
        }
        Table table = table(output, found.stream().filter(filter).toList());
        if (table.size() == 0 && !isRequested) return false;
        table.print("no artifacts");
        if (found.size() == limit) output.note("more artifacts may exist; raise --limit to see them");
        output.line("");
        return true;
    }

    static Table table(Output output, List<ArtifactVersion> versions) {
        Table table = new Table(output, "artifact", "ARTIFACT", "FILES", "SIZE", "PUSHED", "COPIES", "MESSAGE")
                .optional("FILES", "PUSHED")
                .whole("ARTIFACT");
        versions.forEach(version -> {
            boolean isPrivate = version.scope().isPrivate();
            String mark = isPrivate && output.isForPerson() ? " (private)" : "";
            add(table, version, Map.of("private", isPrivate), version.reference() + mark);
        });
        return table;
    }

    /** Tells a program's user on stderr that there are artifacts, which its output leaves out. Returns whether it did. */
    static boolean noteOmitted(
            Command command,
            boolean isRequested,
            @Nullable String words,
            @Nullable PeerName owner,
            Predicate<ArtifactVersion> filter)
            throws IOException {
        if (isRequested || command.output().isForPerson()) return false;
        try {
            if (find(command, words, owner, MAX_CHECKED).stream().noneMatch(filter)) return false;
            command.output()
                    .note(
                            "there are artifacts (pushed folders), which this output leaves out; add --artifacts to see them");
            return true;
        } catch (TrackerException e) {
            return false; // the files have been answered
        }
    }

    static List<ArtifactVersion> find(Command command, @Nullable String words, @Nullable PeerName owner, int limit)
            throws IOException {
        return command.member()
                .lookups()
                .run(lookups -> lookups.artifacts(words, Objects.toString(owner, null), limit));
    }

    /**
     * Adds a version's row.
     *
     * @param details more fields for {@code --json}
     * @param labels the cells before the common ones
     */
    static void add(Table table, ArtifactVersion version, Map<String, ?> details, String... labels) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("reference", version.reference());
        fields.put("owner", version.owner());
        fields.put("name", version.name());
        fields.put("version", version.number());
        fields.put("tree", version.tree());
        fields.put("files", version.files());
        fields.put("size", version.size());
        fields.put("time", version.time());
        fields.put("message", version.message());
        fields.put("completeCopies", version.completeCopies());
        fields.putAll(details);
        Stream<String> cells = Stream.of(
                Long.toString(version.files()),
                Sizes.of(version.size()),
                Times.local(version.time().toString()),
                Objects.toString(version.completeCopies(), "?"),
                version.message().lines().findFirst().orElse(""));
        table.add(fields, Stream.concat(Stream.of(labels), cells).toArray(String[]::new));
    }
}
