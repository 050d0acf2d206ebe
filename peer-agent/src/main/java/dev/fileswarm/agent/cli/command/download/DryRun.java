package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.download.FetchEstimate;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentListener;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Reports what a download would do, without doing it. */
@NullMarked
record DryRun(FetchEstimate estimate) implements GetResult {
    /** A plain file is not examined: how much of it is reused shows only while it is downloaded. */
    static GetResult of(AgentService agent, FetchRequest request, AgentListener listener)
            throws IOException, AgentException, InterruptedException {
        if (request instanceof FetchRequest.Tree tree)
            return new DryRun(agent.trees().estimate(tree, listener));
        long sizeBytes = request.contentId().sizeBytes();
        return new DryRun(new FetchEstimate(request.target().toString(), sizeBytes, sizeBytes, 1, 0));
    }

    @Override
    public void print(Output output) {
        String name =
                output.isForPerson() ? Path.of(estimate.file()).getFileName().toString() : estimate.file();
        if (estimate.fetchBytes() == 0 && estimate.filesWritten() == 0 && estimate.filesRemoved() == 0) {
            output.line(name + ": nothing to download");
            return;
        }
        // Blocks also hold padding, and bytes of unselected files.
        String relation = estimate.fetchBytes() > estimate.size() ? " for " : " of ";
        output.line(name + ": would fetch at most " + Sizes.of(estimate.fetchBytes()) + relation
                + Sizes.of(estimate.size()) + ", write " + Count.of(estimate.filesWritten(), "file")
                + (estimate.filesRemoved() == 0 ? "" : ", remove " + estimate.filesRemoved()));
    }

    @Override
    public Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>(RecordFields.of(estimate));
        fields.put("dryRun", true);
        return fields;
    }
}
