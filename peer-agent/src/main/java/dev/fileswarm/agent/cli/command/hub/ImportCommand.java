package dev.fileswarm.agent.cli.command.hub;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.bucket.imports.ImportListener;
import dev.fileswarm.agent.bucket.imports.ImportReport;
import dev.fileswarm.agent.bucket.imports.Importer;
import dev.fileswarm.agent.bucket.imports.prefix.BucketImport;
import dev.fileswarm.agent.bucket.s3.AwsVariables;
import dev.fileswarm.agent.bucket.s3.ObjectStore;
import dev.fileswarm.agent.cli.access.AllowOption;
import dev.fileswarm.agent.cli.access.ReaderOptions;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.cli.command.OptionGroup;
import dev.fileswarm.agent.cli.command.rollout.Goal;
import dev.fileswarm.agent.cli.command.rollout.RolloutId;
import dev.fileswarm.agent.cli.command.rollout.RolloutOptions;
import dev.fileswarm.agent.cli.output.AgentReporter;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.PathPatterns;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.huggingface.client.HubClient;
import dev.fileswarm.agent.huggingface.client.HubImport;
import dev.fileswarm.agent.huggingface.client.HubSource;
import dev.fileswarm.agent.service.ReadersService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.subscription.PathSelection;
import dev.fileswarm.agent.tracker.artifact.ReaderList;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.Scope;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Downloads a repository from a Hugging Face hub, or objects from a bucket, and publishes them as an artifact. */
@CommandLine.Command(
        name = "import",
        description = "Publish a model or data set from Hugging Face or S3 as an artifact",
        footer = {
            "",
            "Checks every file against the hub's hash, and resumes when run again. Reads",
            "HF_TOKEN or the token of \"hf auth login\", HF_ENDPOINT and the proxy variables.",
            "A gated or private repository needs --readers, or --allow private.",
            "",
            "For a bucket, reads the AWS variables and files, and downloads only the objects",
            "that have changed since the last import.",
            "",
            "Examples:",
            "  fileswarm import hf://google/flan-t5-base --include '*.json' --include '*.safetensors'",
            "  fileswarm import hf://datasets/openai/gsm8k@main",
            "  fileswarm import s3://checkpoints/run-7/ model",
            "  fileswarm import s3://models/fileswarm/anna/model/versions/v7 model"
        })
@OptionGroup(title = "Release in stages", options = RolloutOptions.STAGES)
@OptionGroup(title = "Wait for the result", options = RolloutOptions.WAITING)
public final class ImportCommand extends Command {
    private static final String SYNTAX = "hf://[datasets/]ORG/REPO[@REV]";

    /** Stands for the scope of an artifact that is about to become private. No version has it. */
    private static final Scope FUTURE_SCOPE = new Scope("0".repeat(32));

    @Parameters(
            index = "0",
            paramLabel = "SOURCE",
            description =
                    "hf://ORG/REPO or hf://datasets/ORG/REPO, with @REV for a branch, tag or commit other than main; or s3://BUCKET/PREFIX.")
    String address = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NAME",
            description = "For a bucket, the artifact: [OWNER/]NAME[:TAG].")
    @Nullable
    String name;

    @Option(names = "--no-sign-request", description = "Read a public bucket without credentials.")
    boolean isUnsigned;

    @Mixin
    PathPatterns patterns = new PathPatterns();

    @Option(names = "--strict", description = "Publish nothing if the review objects. This is the default.")
    boolean strict;

    @Mixin
    AllowOption allow = new AllowOption();

    @Mixin
    RolloutOptions rolloutOptions = new RolloutOptions();

    @Mixin
    ReaderOptions readers = new ReaderOptions();

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        if (BucketPath.isMeant(address)) importFromBucket();
        else importFromHub();
        return ExitStatus.OK;
    }

    private void importFromHub() throws IOException, AgentException, InterruptedException {
        HubSource source = parseSource();
        if (isUnsigned) throw CommandFailure.usage("--no-sign-request is only for a bucket", "leave it out");
        if (name != null)
            throw CommandFailure.usage(
                    "an import from a hub is named after its repository", "leave out " + ShellWord.of(name));
        PushTarget target =
                new PushTarget(null, source.repository().artifactName(), source.tag(), rolloutOptions.strategy());
        publish(source.repository().toString(), target, (importer, filter, scope) -> {
            try (HubClient hub = new HubClient(surroundings().environment(), output()::note)) {
                return new HubImport(importer, hub, source).run(filter, target.strategy(), scope);
            }
        });
    }

    private void importFromBucket() throws IOException, AgentException, InterruptedException {
        Advice example = Advice.of("for example: ").command("import s3://checkpoints/run-7/ model");
        String artifact = name;
        if (artifact == null) throw CommandFailure.usage("an import from a bucket needs a name", example);
        BucketPath source = UserInput.parse(() -> BucketPath.parse(address), ErrorCode.BAD_BUCKET_SETTING, example);
        PushTarget target = UserInput.parse(() -> PushTarget.parse(artifact), ErrorCode.BAD_REFERENCE, example)
                .withStrategy(rolloutOptions.strategy());
        Map<String, String> environment = surroundings().environment();
        try (ObjectStore store = ObjectStore.open(isUnsigned ? AwsVariables.unsigned(environment) : environment)) {
            publish(
                    source.toString(),
                    target,
                    (importer, filter, scope) -> new BucketImport(importer, store, source, filter).run(target, scope));
        }
    }

    private interface Import {
        ImportReport run(Importer importer, PathFilter filter, Scope scope)
                throws AgentException, IOException, InterruptedException;
    }

    private void publish(String origin, PushTarget target, Import task)
            throws IOException, AgentException, InterruptedException {
        PathFilter filter = patterns.filter();
        Goal goal = rolloutOptions.goal();
        PeerName self = member().requireName();
        Reference artifact = target.reference().artifact(self).latest();
        boolean setsReaders = !readers.readers().isEmpty();
        ReadersService lists = agent().start().readers();
        Optional<ReaderList> former =
                setsReaders ? lists.checkReplace(artifact, readers.readers()) : lists.find(artifact);
        Scope scope = former.map(ReaderList::scope).orElse(setsReaders ? FUTURE_SCOPE : Scope.PUBLIC);
        ImportReport report = new Confirmation(invocation()).reviewed("Import anyway?", allow.words(), allowed -> {
            Importer importer = new Importer(
                    agent().start(),
                    self,
                    home().file(HomeFile.IMPORTS),
                    home().file(HomeFile.STORE),
                    allowed,
                    readers.readers(),
                    new PathSelection(patterns.include(), patterns.exclude()),
                    new Reporter(output()));
            return task.run(importer, filter, scope);
        });
        output().progress("");
        if (setsReaders)
            ReaderOptions.reportAfterPush(agent().start(), report.version(), former, output(), /* describes= */ true);
        Map<String, Object> fields = print(origin, target, report);
        RolloutId rollout = RolloutId.of(report.version(), target.tag(), report.counter());
        if (!target.strategy().equals(Strategy.NONE) && !goal.waits())
            output().note(Advice.of("follow the rollout: ").and(rollout.watchCommand()));
        fields.putAll(rolloutOptions.await(invocation(), rollout, goal, !report.moved()));
        output().result(fields);
    }

    private HubSource parseSource() {
        try {
            return HubSource.parse(address);
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(
                    e.getMessage(),
                    "write " + SYNTAX + ", such as hf://google/flan-t5-base, or s3://BUCKET/PREFIX NAME");
        }
    }

    /** Returns the fields of the JSON result. */
    private Map<String, Object> print(String origin, PushTarget target, ImportReport report) {
        ArtifactVersion version = report.version();
        String files = Count.of((long) report.files() + report.omittedFiles(), "file");
        output().line((report.created() ? "imported " : "unchanged ") + version.reference() + "  "
                + (report.omittedFiles() == 0 ? files : report.files() + " of " + files) + ", "
                + Sizes.of(version.size()) + " (" + Sizes.of(report.receivedBytes()) + " downloaded)");
        output().line("from " + origin + (report.commit() == null ? "" : " at commit " + report.commit()));
        if (report.commit() != null)
            output().line("on other machines: fileswarm gateway --trust " + version.owner()
                    + (version.scope().isPrivate() ? " --private " + ShellWord.of(version.artifact()) : ""));

        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("reference", version.reference());
        fields.put("created", report.created());
        fields.put("tag", target.tag().name());
        fields.put("origin", origin);
        if (report.commit() != null) fields.put("commit", report.commit());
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
