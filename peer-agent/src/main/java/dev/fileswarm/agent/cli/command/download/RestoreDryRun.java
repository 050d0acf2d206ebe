package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.service.history.RestorePreview;
import dev.fileswarm.protocol.name.Reference;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The result of {@code get --dry-run} for a version that would be restored. */
@NullMarked
record RestoreDryRun(Reference version, RestorePreview preview, boolean deletes) implements GetResult {
    private static final int MAX_NAMED = 20;

    @Override
    public void print(Output output) {
        output.line("restoring " + version + " would add "
                + Count.of(preview.added().count(), "file") + " and replace "
                + preview.replaced().count());
        name(output, "added", preview.added());
        name(output, "replaced", preview.replaced());
        name(output, deletes ? "removed" : "not in that version, and kept unless you add --delete", preview.extra());
        if (preview.missing().count() > 0)
            output.warn("it would fail, because these files cannot be had: "
                    + preview.missing().names(MAX_NAMED));
    }

    private static void name(Output output, String label, PathList paths) {
        if (paths.count() > 0) output.line("  " + label + ": " + paths.names(MAX_NAMED));
    }

    @Override
    public Map<String, Object> fields() {
        Map<String, Object> fields = RecordFields.of(preview);
        fields.put("reference", version.toString());
        return fields;
    }
}
