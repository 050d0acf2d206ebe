package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.model.Reference;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.content.tree.NameCollision;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.PathSample;
import dev.fileswarm.agent.content.tree.scan.ScanSummary;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.PushReport;
import dev.fileswarm.agent.service.PushRequest;
import dev.fileswarm.agent.service.PushTarget;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/** Reports a push. */
@NullMarked
final class PushLines {
    private static final int MAX_NAMED = 5;

    private PushLines() {}

    /** Prints the report for people. */
    static void print(Output output, PushRequest request, PushReport report) {
        ArtifactVersion version = report.version();
        ScanSummary summary = report.summary();
        Reference.Tag tag = PushTarget.parse(request.name()).tag();
        printFindings(output, summary, version.scope().isPrivate());
        if (report.warning() != null) output.warn(report.warning());
        if (!request.snapshot()) {
            output.note("served from " + report.servedFrom()
                    + "; editing it makes this version unavailable from here (--snapshot serves a copy)");
        }
        output.line((report.created() ? "pushed " : "unchanged ") + version.reference() + "  " + totals(summary) + " ("
                + Sizes.of(report.bytesRead()) + " read)");
        if (report.moved() && !(report.created() && tag.equals(Reference.Tag.LATEST)))
            output.line("tagged " + version.reference() + " as " + tag);
        if (!report.created()
                && !request.message().isEmpty()
                && !request.message().equals(version.message())) {
            output.note("the message was not recorded, because " + version.reference() + " already exists");
        }
    }

    /** Says how other machines download the version. */
    static void printGetHint(Output output, PushRequest request, PushReport report) {
        Reference.Tag tag = PushTarget.parse(request.name()).tag();
        output.line("on other machines: " + getCommand(tag, report)); // not done(), which adds this home's options
    }

    /** The fields of the JSON result. */
    static Map<String, Object> fields(PushRequest request, PushReport report) {
        ArtifactVersion version = report.version();
        Reference.Tag tag = PushTarget.parse(request.name()).tag();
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
        fields.put("servedFrom", report.servedFrom());
        fields.put("getCommand", getCommand(tag, report));
        return fields;
    }

    private static String getCommand(Reference.Tag tag, PushReport report) {
        Reference pushed = Reference.parse(report.version().reference()).withSelector(tag);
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

    /** Says what was left out, and warns of likely secrets and of names that some receivers cannot keep apart. */
    static void printFindings(Output output, ScanSummary summary, boolean isPrivate) {
        new TreeMap<>(summary.leftOut())
                .forEach((reason, paths) -> output.note("left out " + Count.of(paths.count(), "path") + " ("
                        + reason.description() + "): " + names(paths)));
        warnOfSecrets(
                output,
                isPrivate ? "reader" : "member",
                summary.likelySecrets(),
                summary.restricted(),
                Advice.of("leave them out with --exclude or .fileswarmignore"));
        for (NameCollision collision :
                summary.collisions().stream().limit(MAX_NAMED).toList()) {
            output.warn(TreePaths.quote(collision.first()) + " and " + TreePaths.quote(collision.second())
                    + " differ only by "
                    + (collision.kind() == NameCollision.Kind.CASE ? "case" : "Unicode normalization")
                    + "; receivers whose file system treats them as one name (such as macOS) will refuse this version");
        }
    }

    static void warnOfSecrets(
            Output output, String audience, PathSample credentials, PathSample restricted, Advice advice) {
        if (credentials.count() > 0) {
            output.warn(Advice.of("likely secrets, which every " + audience + " can read once shared: "
                            + names(credentials) + "; ")
                    .and(advice));
        }
        if (restricted.count() > 0) {
            output.warn(Advice.of("read access is restricted here, but every " + audience
                            + " can read these once shared, and their mode is not kept: " + names(restricted)
                            + "; if they are secret, ")
                    .and(advice));
        }
    }

    private static String names(PathSample sample) {
        return Count.listed(sample.paths().stream().map(Printable::escaped), sample.count(), MAX_NAMED);
    }
}
