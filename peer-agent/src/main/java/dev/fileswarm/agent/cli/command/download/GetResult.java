package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.history.Superseded;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The result of one download of {@code get}. */
@NullMarked
interface GetResult {
    /** Prints the result as text. */
    void print(Output output);

    /** The fields of its JSON line. */
    Map<String, Object> fields();

    /**
     * The download was saved.
     *
     * @param shownPath the target as the user would type it
     * @param verbose whether a terminal gets the details too
     */
    record Saved(String shownPath, FetchReport report, boolean verbose) implements GetResult {
        @Override
        public void print(Output output) {
            Superseded superseded = report.tree() == null ? null : report.tree().superseded();
            if (superseded != null && !output.isJson())
                SupersededNotes.print(output, superseded, Path.of(report.file()));
            if (report.tree() != null && !output.isJson()) ExtraNotes.print(output, report.tree(), shownPath);
            if (output.isForPerson() && !verbose) FetchLines.printSummary(output, shownPath, report);
            else printDetails(output);
        }

        /** Scripts read the path and the id from these lines. */
        private void printDetails(Output output) {
            FetchLines.details(report.file(), report).forEach(output::line);
            if (report.bytes() > 0 && (verbose || report.reusedBytes() > 0)) output.note(FetchLines.savings(report));
        }

        @Override
        public Map<String, Object> fields() {
            return RecordFields.of(report);
        }
    }

    /** The download went to standard output, so the result goes to standard error. */
    record Streamed(String name, FetchReport report, boolean verbose, boolean hasSummary) implements GetResult {
        @Override
        public void print(Output output) {
            if (verbose) FetchLines.details(name, report).forEach(output::note);
            else if (hasSummary) output.note(FetchLines.summary(name, report));
        }

        @Override
        public Map<String, Object> fields() {
            return RecordFields.of(report);
        }
    }

    /** The download was handed to the background agent. */
    record Started(DownloadStatus download, boolean wasRunning) implements GetResult {
        @Override
        public void print(Output output) {
            String what = download.name() + " into " + download.folder();
            if (download.state().equals(DownloadStatus.PAUSED)) {
                output.note(Advice.of(download.name() + " is paused; run \"")
                        .command("resume")
                        .and("\" to continue"));
            } else {
                output.done(Advice.of((wasRunning ? "already downloading " : "downloading ") + what + "; see \"")
                        .command("downloads")
                        .and("\""));
            }
        }

        @Override
        public Map<String, Object> fields() {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("background", true);
            fields.put("alreadyRunning", wasRunning);
            fields.put("name", download.name());
            fields.put("folder", download.folder());
            fields.put("content", download.content());
            return fields;
        }
    }
}
