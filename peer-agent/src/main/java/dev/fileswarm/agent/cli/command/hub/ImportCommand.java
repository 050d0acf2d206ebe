package dev.fileswarm.agent.cli.command.hub;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.model.PeerName;
import dev.fileswarm.agent.base.model.Scope;
import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.ReaderOptions;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.rollout.Goal;
import dev.fileswarm.agent.cli.command.rollout.RolloutId;
import dev.fileswarm.agent.cli.command.rollout.RolloutWatch;
import dev.fileswarm.agent.cli.command.rollout.StrategyOptions;
import dev.fileswarm.agent.cli.command.rollout.WaitOptions;
import dev.fileswarm.agent.cli.output.AgentReporter;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.PathPatterns;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.gateway.hub.HubClient;
import dev.fileswarm.agent.gateway.hub.HubSource;
import dev.fileswarm.agent.gateway.hub.ImportListener;
import dev.fileswarm.agent.gateway.hub.ImportReport;
import dev.fileswarm.agent.gateway.hub.Importer;
import dev.fileswarm.agent.service.AgentEvent;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ArtifactVersion;
import dev.fileswarm.agent.service.DiskProblems;
import dev.fileswarm.agent.tracker.ReaderList;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Downloads a repository from a Hugging Face hub and publishes it as an artifact. */
@CommandLine.Command(
        name = "import",
        description = "Publish a model or data set from Hugging Face as an artifact",
        footer = {
            "",
            "Checks every file against the hub's hash, and resumes when run again. Reads",
            "HF_TOKEN or the token of \"hf auth login\", HF_ENDPOINT and the proxy variables.",
            "Use --readers for a gated or private repository, which every machine could",
            "read otherwise.",
            "",
            "Examples:",
            "  fileswarm import hf://google/flan-t5-base --include '*.json' --include '*.safetensors'",
            "  fileswarm import hf://datasets/openai/gsm8k@main"
        })
public final class ImportCommand extends Command {
    private static final String SYNTAX = "hf://[datasets/]ORG/REPO[@REV]";

    @Parameters(
            index = "0",
            paramLabel = "SOURCE",
            description =
                    "hf://ORG/REPO or hf://datasets/ORG/REPO, with @REV for a branch, tag or commit other than main.")
    String address = "";

    @Mixin
    PathPatterns patterns = new PathPatterns();

    @Mixin
    StrategyOptions strategyOptions = new StrategyOptions();

    @Mixin
    WaitOptions waiting = new WaitOptions();

    @Mixin
    ReaderOptions readers = new ReaderOptions();

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        HubSource source = parseSource();
        PathFilter filter = patterns.filter();
        Strategy strategy = strategyOptions.strategy();
        Goal goal = waiting.goal();
        PeerName self = member().requireName();
        String artifact = self + "/" + source.repository().artifactName();
        readers.apply(agent(), artifact, output());
        Scope scope = agent().readers().find(artifact).map(ReaderList::scope).orElse(Scope.PUBLIC);
        try (HubClient hub = new HubClient(surroundings().environment(), output()::note)) {
            Importer importer = new Importer(
                    hub, agent().trees(), self, home().importsFolder(), home().storeFolder(), new Reporter(output()));
            ImportReport report = DiskProblems.explaining(() -> importer.run(source, filter, strategy, scope));
            output().progress("");
            Map<String, Object> fields = print(source, report);
            RolloutId rollout = RolloutId.of(report.version(), source.tag(), report.counter());
            if (!strategy.equals(Strategy.NONE) && !goal.waits())
                output().note(Advice.of("follow the rollout: ").and(rollout.watchCommand()));
            fields.putAll(RolloutWatch.await(invocation(), rollout, goal));
            output().result(fields);
        }
        return ExitStatus.OK;
    }

    private HubSource parseSource() {
        try {
            return HubSource.parse(address);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(e.getMessage(), "write " + SYNTAX + ", such as hf://google/flan-t5-base");
        }
    }

    /** Returns the fields of the JSON result. */
    private Map<String, Object> print(HubSource source, ImportReport report) {
        ArtifactVersion version = report.version();
        String files = Count.of((long) report.files() + report.omittedFiles(), "file");
        output().line((report.created() ? "imported " : "unchanged ") + version.reference() + "  "
                + (report.omittedFiles() == 0 ? files : report.files() + " of " + files) + ", "
                + Sizes.of(version.size()) + " (" + Sizes.of(report.receivedBytes()) + " downloaded)");
        output().line("from " + source.repository() + " at commit " + report.commit());
        output().line("on other machines: fileswarm gateway --trust " + version.owner()
                + (version.scope().isPrivate() ? " --private " + ShellWord.of(version.artifact()) : ""));

        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("reference", version.reference());
        fields.put("created", report.created());
        fields.put("tag", source.tag().name());
        fields.put("origin", source.repository().toString());
        fields.put("commit", report.commit());
        fields.put("tree", version.tree());
        fields.put("files", report.files());
        fields.put("omitted", report.omittedFiles());
        fields.put("size", version.size());
        fields.put("bytesDownloaded", report.receivedBytes());
        return fields;
    }

    private static final class Reporter implements ImportListener {
        private final Output output;
        private final AgentReporter push;

        Reporter(Output output) {
            this.output = output;
            this.push = new AgentReporter(output);
        }

        @Override
        public void downloading(long doneBytes, long totalBytes) {
            output.event("downloading", Map.of("bytes", doneBytes, "totalBytes", totalBytes));
            output.progress("downloading", doneBytes, totalBytes);
        }

        @Override
        public void on(AgentEvent event) {
            push.on(event);
        }

        @Override
        public void note(Advice text) {
            output.note(text);
        }

        @Override
        public void warn(String text) {
            output.warn(text);
        }
    }
}
