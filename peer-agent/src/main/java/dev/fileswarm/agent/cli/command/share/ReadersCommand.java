package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.access.ReaderOptions;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.ReadersService;
import dev.fileswarm.agent.service.artifact.ArtifactWriter;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.artifact.ReaderList;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

/** Lists, adds and removes the readers of an artifact. */
@NullMarked
@CommandLine.Command(
        name = "readers",
        description = "List, add or remove the readers of a private artifact",
        footer = {
            "",
            "Adding the first reader makes an artifact private for good. Other machines then",
            "neither see it nor get its new versions. The owner and writers always read.",
            "If a restored tracker has lost a removal, pushes fail until you confirm.",
            "",
            "Examples:",
            "  fileswarm readers model add @gpu ben",
            "  fileswarm readers model remove ben",
            "  fileswarm readers anna/model"
        })
public final class ReadersCommand extends Command {
    enum Action {
        ADD,
        REMOVE,
        CONFIRM;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Parameters(index = "0", paramLabel = "REF", description = "The artifact: your NAME, or OWNER/NAME.")
    String name = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "ACTION",
            description = "add, remove or confirm. Default: list them.")
    @Nullable
    Action action;

    @Parameters(index = "2..*", paramLabel = "READER", description = "A machine's NAME, or @GROUP.")
    List<String> readers = new ArrayList<>();

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        Reference given = ArtifactLookup.parse(name);
        if (name.contains(":")) {
            throw CommandFailure.usage(
                    "readers belong to a whole artifact, not to a version or tag",
                    "name it as " + ShellWord.of(given.withSelector(Reference.Tag.LATEST)));
        }
        if (action == Action.CONFIRM && !readers.isEmpty()) {
            throw CommandFailure.usage(
                    "confirm takes no readers, because it applies to the whole list",
                    Advice.ofCommand("readers " + ShellWord.of(given) + " confirm"));
        }
        if (action != null && action != Action.CONFIRM && readers.isEmpty()) {
            throw CommandFailure.usage(
                    "no reader given",
                    Advice.ofCommand("readers " + ShellWord.of(given) + " " + action + " NAME")
                            .and(", or @GROUP"));
        }
        List<String> named = ReaderOptions.parse(readers);
        Reference artifact =
                given.owner() == null ? given.artifact(member().requireName()).latest() : given;
        if (action == null) list(artifact);
        else if (action == Action.CONFIRM) confirm(artifact);
        else report(artifact, agent().call(agent -> change(agent, artifact, named)));
        return ExitStatus.OK;
    }

    private void list(Reference artifact) throws IOException, AgentException, InterruptedException {
        Optional<ReaderList> list = agent().call(agent -> agent.readers().list(artifact));
        List<ReaderList.Reader> listed = list.map(ReaderList::readers).orElse(List.of());
        List<String> writers = list.isPresent() ? writersOf(artifact) : List.of();
        Map<String, String> roles = new LinkedHashMap<>();
        list.ifPresent(found -> roles.put(found.owner().toString(), "owner"));
        writers.forEach(writer -> roles.putIfAbsent(writer, "writer"));

        Table table = new Table(output(), "reader", "READER", "STATE");
        for (ReaderList.Reader reader : listed) {
            String role = Objects.requireNonNullElse(roles.remove(reader.name()), "active");
            table.add(
                    new TreeMap<>(Map.of("name", reader.name(), "stale", reader.stale())),
                    reader.name(),
                    reader.stale() ? "no access: " + reader.whyStale() : role);
        }
        // A program's lines are the entries of the list, which "remove" takes.
        if (!output().isJson()) roles.forEach((machine, role) -> table.add(Map.of(), machine, role));
        table.print(artifact + " is public: every machine can read it");
        output().result(new TreeMap<>(
                Map.of("artifact", artifact, "private", list.isPresent(), "count", listed.size(), "writers", writers)));
    }

    /** The readers are still worth listing while a restored tracker lacks the latest list of writers. */
    private List<String> writersOf(Reference artifact) throws IOException, InterruptedException {
        try {
            return agent().call(agent -> currentWriters(agent, artifact));
        } catch (AgentException e) {
            output().warn("the writers can read it too, but cannot be listed: " + e.getMessage());
            return List.of();
        }
    }

    private static List<String> currentWriters(AgentService agent, Reference artifact)
            throws IOException, AgentException, InterruptedException {
        return agent.trees().writers(artifact).stream()
                .filter(writer -> !writer.removed())
                .map(ArtifactWriter::name)
                .toList();
    }

    private void confirm(Reference artifact) throws IOException, AgentException, InterruptedException {
        ReaderList list = agent().call(agent -> agent.readers().confirm(artifact));
        output().note("confirmed the readers");
        report(artifact, List.of(new ReadersService.Change(list, list, /* hadPublicVersions= */ false)));
    }

    private List<ReadersService.Change> change(AgentService agent, Reference artifact, List<String> named)
            throws IOException, AgentException, InterruptedException {
        ReadersService service = agent.readers();
        if (member().requireName().equals(artifact.owner())) {
            if (action == Action.ADD) service.checkReplace(artifact, named);
            else requireEndOfAccess(agent, artifact, named);
        }
        List<ReadersService.Change> changes = new ArrayList<>();
        for (String reader : named) {
            boolean isAdding = action == Action.ADD;
            ReadersService.Change change = isAdding ? service.add(artifact, reader) : service.remove(artifact, reader);
            if (isAdding) output().note(reader + (isChanged(change) ? " is now" : " is already") + " a reader");
            else if (!isChanged(change)) output().note(reader + " was not a reader");
            ReaderOptions.warn(change, output());
            changes.add(change);
        }
        return changes;
    }

    /** Fails if the removal would leave a named reader its access, or if a name seems to be mistyped. */
    private static void requireEndOfAccess(AgentService agent, Reference artifact, List<String> named)
            throws IOException, AgentException, InterruptedException {
        ReaderList list = agent.readers().find(artifact).orElse(null);
        if (list == null) return; // the removal says that the artifact is public
        List<String> listed =
                list.readers().stream().map(ReaderList.Reader::name).toList();
        agent.readers().checkReplace(artifact, named);
        List<String> writers = currentWriters(agent, artifact);
        List<String> groups = listed.stream()
                .filter(reader -> reader.startsWith("@") && named.stream().noneMatch(reader::equalsIgnoreCase))
                .toList();
        for (String reader : named) {
            if (writers.stream().anyMatch(reader::equalsIgnoreCase))
                throw CommandFailure.usage(
                        reader + " is a writer of " + artifact + ", and writers can always read it",
                        Advice.of("first run: ").command("writers " + ShellWord.of(artifact) + " remove " + reader));
            if (!groups.isEmpty() && listed.stream().noneMatch(reader::equalsIgnoreCase))
                throw CommandFailure.usage(
                        reader + " is not on the list, and may read " + artifact + " through "
                                + String.join(" or ", groups),
                        "check the name, remove that group, or have the operator take the machine out of it");
        }
        ReadersService.requireNoGroupAdmits(list, named);
    }

    private void report(Reference artifact, List<ReadersService.Change> changes) {
        ReaderList list = changes.getLast().list();
        output().done(ReaderOptions.describe(list));
        ReaderOptions.warnOfStale(list, output());
        output().result(new TreeMap<>(Map.of(
                "artifact",
                artifact,
                "readers",
                ReaderOptions.names(list),
                "changed",
                changes.stream().anyMatch(ReadersCommand::isChanged))));
    }

    private static boolean isChanged(ReadersService.Change change) {
        return change.former() == null
                || !change.list().readers().equals(change.former().readers());
    }
}
