package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.artifact.WriterKey;
import dev.fileswarm.agent.base.model.Fingerprint;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.access.NamedPeer;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.service.WriterGrants;
import dev.fileswarm.agent.service.artifact.ArtifactWriter;
import dev.fileswarm.agent.service.artifact.WriterChange;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists, adds and removes the writers of an artifact. */
@NullMarked
@CommandLine.Command(
        name = "writers",
        description = "List, add or remove the machines that may push to an artifact",
        footer = {
            "",
            "A writer pushes, tags and rolls out as OWNER/NAME under its own key, and so",
            "decides what the subscribers run. Only the owner removes versions or tags.",
            "",
            "Examples:",
            "  fileswarm writers model add ben carl",
            "  fileswarm writers model add ci --new-key",
            "  fileswarm writers model remove ci",
            "  fileswarm writers anna/model"
        })
public final class WritersCommand extends Command {
    enum Action {
        ADD,
        REMOVE;

        /** The spelling in help, completion and errors. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(index = "0", paramLabel = "REF", description = "The artifact: your NAME, or OWNER/NAME.")
    String name = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "ACTION", description = "add or remove. Default: list them.")
    @Nullable
    Action action;

    @Parameters(index = "2..*", arity = "0..*", paramLabel = "MACHINE", description = "The machines to add or remove.")
    List<String> peers = List.of();

    @Option(
            names = "--new-key",
            description =
                    "With add: print a new secret for FILESWARM_WRITER_KEY in CI jobs. MACHINE is then only a label.")
    boolean newKey;

    @Option(
            names = {"-y", "--yes"},
            description = "With --new-key: replace the label's present key without a question.")
    boolean yes;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        Reference given = ArtifactLookup.parse(name);
        if (name.contains(":")) {
            throw CommandFailure.usage(
                    "writers belong to a whole artifact, not to a version or tag",
                    "name it as " + ShellWord.of(given.withSelector(Reference.Tag.LATEST)));
        }
        if (action != null && peers.isEmpty()) {
            throw CommandFailure.usage(
                    "no machine given", Advice.ofCommand("writers " + ShellWord.of(given) + " " + action + " PEER"));
        }
        if (newKey && action != Action.ADD) {
            throw CommandFailure.usage(
                    "--new-key needs add", Advice.ofCommand("writers " + ShellWord.of(given) + " add NAME --new-key"));
        }
        PeerName owner = given.owner() == null ? member().requireName() : given.owner();
        Reference artifact = new Reference(owner, given.name(), Reference.Tag.LATEST);
        List<PeerName> names = peers.stream()
                .flatMap(word -> Stream.of(word.split(",", -1)))
                .map(Names::parse)
                .distinct()
                .toList();
        if (newKey && names.size() > 1) throw CommandFailure.usage("--new-key makes one key", "name one label");
        if (names.isEmpty()) list(owner, artifact);
        else if (newKey) addKey(artifact, names.getFirst());
        else printResult(artifact, action == Action.ADD ? add(owner, artifact, names) : remove(artifact, names));
        return ExitStatus.OK;
    }

    private void list(PeerName owner, Reference artifact) throws IOException, AgentException, InterruptedException {
        List<ArtifactWriter> writers = agent().call(agent -> agent.trees().writers(artifact));
        List<String> disabledKeys = writers.isEmpty()
                ? List.of()
                : member().read(tracker -> tracker.artifacts().disabledWriterKeys(owner, artifact.name()));
        Table table = new Table(output(), "writer", "WRITER", "FINGERPRINT", "STATE");
        for (ArtifactWriter writer : writers) {
            boolean isDisabled = disabledKeys.contains(writer.key());
            Map<String, Object> fields = fields(writer);
            if (isDisabled) fields.put("disabled", true);
            String state = isDisabled ? "disabled" : "active";
            table.add(fields, writer.name(), fingerprint(writer), writer.removed() ? "removed" : state);
        }
        table.print(artifact + " has no writers");
        output().result(Map.of("artifact", artifact.toString(), "count", table.size()));
    }

    private void printResult(Reference artifact, List<WriterChange> changes) {
        if (changes.size() == 1) {
            output().result(fields(artifact, changes.getFirst()));
            return;
        }
        changes.forEach(change -> output().event("writer", fields(artifact, change)));
        output().result(Map.of("artifact", artifact.toString(), "count", changes.size()));
    }

    /** A name that no machine has fails the command before it adds any. */
    private List<WriterChange> add(PeerName owner, Reference artifact, List<PeerName> names)
            throws IOException, AgentException, InterruptedException {
        List<PeerName> machines = new ArrayList<>();
        for (PeerName typed : names)
            machines.add(NamedPeer.find(invocation(), typed).name());
        boolean isNew = member().read(tracker -> tracker.artifacts().sequence(owner, artifact.name()))
                        .lastNumber()
                == 0;
        List<WriterChange> changes = new ArrayList<>();
        for (PeerName machine : machines) {
            WriterChange change = agent().call(agent -> new WriterGrants(agent).add(artifact, machine, output()::warn));
            output().done(machine + (change.changed() ? " is now" : " is already") + " a writer of " + artifact
                    + ", with the key " + fingerprint(change.writer()));
            changes.add(change);
        }
        if (isNew) output().note(artifact + " has no versions yet; the first push creates it");
        output().line(Advice.of(machines.stream().map(PeerName::value).collect(Collectors.joining(", ", "on ", ": ")))
                .commandForOthers("push PATH " + ShellWord.of(artifact))
                .text());
        return changes;
    }

    /** Standard output gets only the secret, so that it can be piped into a secret store. */
    private void addKey(Reference artifact, PeerName label) throws IOException, AgentException, InterruptedException {
        boolean replaces = agent().call(agent -> agent.trees().writers(artifact)).stream()
                .anyMatch(writer -> !writer.removed() && writer.name().equalsIgnoreCase(label.value()));
        if (replaces && !yes) confirmReplacement(artifact, label);
        WriterKey key = WriterKey.generate();
        WriterChange change = agent().call(agent -> agent.trees().addWriterKey(artifact, label, key.key()));
        if (replaces) output().note("the earlier key of " + label + " can no longer push to " + artifact);
        output().note(label + " is now a writer of " + artifact + "; store this secret as " + WriterKey.VARIABLE
                + ", because it is not shown again");
        output().line(key.secret());
        output().note(Advice.of("a job also needs FILESWARM_JOIN_LINK; ask the operator to run: ")
                .commandForOthers("admin invite --ephemeral --uses unlimited --expires never"));
        Map<String, Object> fields = fields(artifact, change);
        fields.put("secret", key.secret());
        output().result(fields);
    }

    private void confirmReplacement(Reference artifact, PeerName label) {
        Confirmation confirmation = new Confirmation(invocation());
        if (confirmation.isInteractive()
                && confirmation.ask("Replace the key of " + label + "? Its present key can then no longer push."))
            return;
        throw new CommandFailure(
                ErrorCode.NOT_CONFIRMED,
                label + " is already a writer of " + artifact,
                "a new key would disable its present one",
                "choose another label, or replace the key with --yes");
    }

    private List<WriterChange> remove(Reference artifact, List<PeerName> names)
            throws IOException, AgentException, InterruptedException {
        List<WriterChange> changes = new ArrayList<>();
        for (PeerName removed : names) {
            WriterChange change = agent().call(agent -> agent.trees().removeWriter(artifact, removed));
            output().done(change.writer().name() + " is no longer a writer of " + artifact
                    + "; the versions that it has pushed stay valid");
            changes.add(change);
        }
        return changes;
    }

    private static Map<String, Object> fields(Reference artifact, WriterChange change) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("artifact", artifact.toString());
        fields.putAll(fields(change.writer()));
        fields.put("changed", change.changed());
        return fields;
    }

    private static Map<String, Object> fields(ArtifactWriter writer) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", writer.name());
        fields.put("fingerprint", fingerprint(writer));
        fields.put("removed", writer.removed());
        return fields;
    }

    private static String fingerprint(ArtifactWriter writer) {
        return Fingerprint.of(PeerKey.parse(writer.key()));
    }
}
