package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.ReaderOptions;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.content.tree.scan.PathSample;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.CacheCoverage;
import dev.fileswarm.agent.service.artifact.PushReport;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.TagChange;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Reports a push. */
@NullMarked
final class PushLines {

    private PushLines() {}

    /** Prints what was left out, how the version is served, and what else the user should know before the result. */
    static void printNotes(Invocation invocation, PushRequest request, PushReport report) {
        Output output = invocation.output();
        ArtifactVersion version = report.version();
        printLeftOut(output, report.summary());
        if (!request.options().snapshot()
                && report.cached() != CacheCoverage.ALL_FILES
                && PushAdvice.SERVED_IN_PLACE.claim(invocation, version.artifact())) {
            String risk = switch (report.cached()) {
                case SMALL_FILES -> "editing a file of 1 MiB or more can make";
                case FILLING -> "up to 256 MiB are still being cached, and editing an uncached file makes";
                default -> "editing it makes";
            };
            output.note("served from " + report.servedFrom() + "; " + risk
                    + " this version unavailable from here (--snapshot serves a copy)");
        }
        PushReport.Patch patch = report.patch();
        if (patch != null)
            output.note(String.format(
                    Locale.ROOT,
                    "the patch from v%d has %s, which is %.1f %% of the version",
                    patch.base(),
                    Sizes.of(patch.size()),
                    100.0 * patch.size() / version.size()));
        TagChange.warningAbout(report.superseded()).ifPresent(output::warn);
        if (!report.created()
                && !request.message().isEmpty()
                && !request.message().equals(version.message())) {
            output.note("the message was not recorded, because " + version.reference() + " already exists");
        }
    }

    /** Prints the version and its tag, and who can read it. */
    static void printResult(Invocation invocation, PushRequest request, PushReport report, Duration took) {
        Output output = invocation.output();
        ArtifactVersion version = report.version();
        ScanSummary summary = report.summary();
        Reference.Tag tag = request.target().tag();

        output.line((report.created() ? "pushed " : "unchanged ") + version.reference() + "  " + totals(summary) + " ("
                + Sizes.of(report.bytesRead()) + " read), took " + Times.elapsed(took));
        if (report.moved() && !(report.created() && tag.equals(Reference.Tag.LATEST)))
            output.line("tagged " + version.reference() + " as " + tag);
        if (!output.isJson())
            output.done(
                    version.scope().isPrivate() ? describeReaders(invocation, version) : "every machine can read it");
    }

    private static String describeReaders(Invocation invocation, ArtifactVersion version) {
        String withoutNames = version.artifact() + " is private";
        try {
            Optional<AgentService> agent = invocation.agent().running();
            if (agent.isEmpty()) return withoutNames;
            return agent.get()
                    .readers()
                    .find(version.artifact().latest())
                    .map(ReaderOptions::describe)
                    .orElse(withoutNames);
        } catch (AgentException | IOException e) {
            return withoutNames; // the push has succeeded
        }
    }

    /** Says how other machines download the version. */
    static void printGetHint(Output output, PushRequest request, PushReport report) {
        Reference.Tag tag = request.target().tag();
        output.line("on other machines: " + getCommand(tag, report)); // not done(), which adds this home's options
    }

    /** The fields of the JSON result. */
    static Map<String, Object> fields(PushRequest request, PushReport report) {
        ArtifactVersion version = report.version();
        Reference.Tag tag = request.target().tag();
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("reference", version.reference());
        fields.put("owner", version.owner());
        fields.put("name", version.name());
        fields.put("version", version.number());
        fields.put("created", report.created());
        fields.put("tag", tag.name());
        fields.put("moved", report.moved());
        fields.put("tree", version.tree());
        fields.putAll(fields(report.summary()));
        fields.put("bytesRead", report.bytesRead());
        if (report.patch() != null) fields.put("patch", RecordFields.of(report.patch()));
        fields.put("servedFrom", report.servedFrom());
        fields.put("getCommand", getCommand(tag, report));
        return fields;
    }

    private static String getCommand(Reference.Tag tag, PushReport report) {
        Reference pushed = report.version().reference().withSelector(tag);
        return "fileswarm get " + ShellWord.of(pushed.toString())
                + (report.summary().hasOutsideLinks() ? " --outside-links" : "");
    }

    static Map<String, Object> fields(ScanSummary summary) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("files", summary.fileCount());
        fields.put("folders", summary.folderCount());
        fields.put("links", summary.linkCount());
        fields.put("size", summary.totalFileBytes());
        fields.put(
                "leftOut",
                summary.leftOut().values().stream().mapToLong(PathSample::count).sum());
        fields.put("likelySecrets", summary.likelySecrets().count());
        return fields;
    }

    static String totals(ScanSummary summary) {
        String links = summary.linkCount() == 0 ? "" : Count.of(summary.linkCount(), "link") + ", ";
        return Count.of(summary.fileCount(), "file") + ", " + links + Sizes.of(summary.totalFileBytes());
    }

    static void printLeftOut(Output output, ScanSummary summary) {
        new TreeMap<>(summary.leftOut())
                .forEach((reason, paths) -> output.note("left out " + Count.of(paths.count(), "path") + " ("
                        + reason.description() + "): " + paths.names()));
    }
}
