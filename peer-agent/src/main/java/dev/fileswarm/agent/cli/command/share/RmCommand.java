package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.ArtifactTag;
import dev.fileswarm.agent.service.artifact.OldVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Removes a version, old versions or a whole artifact. */
@NullMarked
@CommandLine.Command(
        name = "rm",
        description = "Remove one of your versions, or a whole artifact, from the tracker",
        footer = {
            "",
            "Pushed and downloaded files stay where they are, and so does this machine's history of them. Snapshots are deleted. A number is never used again.",
            "To stop offering a file, or to stop serving an artifact without removing it, use withdraw.",
            "--keep spares versions that are tagged, live on a subscriber, being fetched, or the target of a rollback.",
            "",
            "Examples:",
            "  fileswarm rm model:v3",
            "  fileswarm rm model --keep 5 --dry-run",
            "  fileswarm rm model --yes"
        })
public final class RmCommand extends Command {

    @Parameters(index = "0", paramLabel = "REF", description = "NAME:VERSION for one version, or NAME for all.")
    String reference = "";

    @Option(names = "--force", description = "Remove a version even if it is tagged, together with its tags.")
    boolean force;

    @Option(names = "--forget", description = "Also erase this machine's history of the artifact or version.")
    boolean forget;

    @Option(names = "--keep", paramLabel = "N", description = "Remove old versions, and keep the N newest.")
    @Nullable
    Integer keep;

    @Option(names = "--dry-run", description = "With --keep: list what would be removed, and remove nothing.")
    boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation on a terminal.")
    boolean yes;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        try {
            return remove();
        } catch (AgentException e) {
            if (e.kind() == AgentException.Kind.NOT_FOUND) requireNotOffered(CommandFailure.ofAgent(e));
            throw e;
        } catch (CommandFailure e) {
            if (ArtifactLookup.tryParse(reference).isEmpty()) requireNotOffered(e);
            throw e;
        }
    }

    /** Rewords the failure if the argument is the name or path of a file that this machine offers. */
    private void requireNotOffered(CommandFailure failure) throws IOException, AgentException, InterruptedException {
        if (!output().isJson() && isOffered())
            throw failure.reworded(
                    reference + " is an offered file, and rm removes only artifacts",
                    null,
                    Advice.of("stop offering it: ").command("withdraw " + ShellWord.of(reference)));
    }

    private boolean isOffered() throws IOException, AgentException, InterruptedException {
        String path = surroundings().absoluteIfPath(reference);
        return ServedItem.all(invocation()).stream()
                .anyMatch(item -> item.kind() == ServedItem.Kind.OFFERED
                        && (item.name().equals(reference) || leadsTo(path, item.path())));
    }

    /** An offer is recorded by its real path, and the user may name it through a symbolic link. */
    private static boolean leadsTo(String word, String offered) {
        try {
            return word.equals(offered)
                    || (PathNames.current().parse(word).isAbsolute()
                            && Files.isSameFile(PathNames.current().parse(word), Path.of(offered)));
        } catch (IOException | InvalidPathException e) {
            return false;
        }
    }

    private ExitStatus remove() throws IOException, AgentException, InterruptedException {
        Reference parsed = ArtifactLookup.parse(reference);
        if (keep != null) return removeOld(parsed, keep);
        if (dryRun) throw CommandFailure.usage("--dry-run needs --keep", "add --keep N");
        boolean isVersion = parsed.selector() instanceof Reference.Version;
        if (!isVersion && reference.contains(":")) {
            throw CommandFailure.usage(
                    reference + " names a tag, not a version",
                    Advice.of("remove the tag with ")
                            .command("untag " + ShellWord.of(reference))
                            .and(", or name the version by its number"));
        }
        String extent = isVersion ? "" : " and all its versions";
        // If only an offered file has this name, the lookup fails before the user is asked to confirm.
        boolean mayBeMistaken = !yes && surroundings().answers().isPerson() && isOffered();
        List<String> tags = isVersion || mayBeMistaken ? tagsOf(parsed) : List.of();
        boolean willBeRefused = !tags.isEmpty() && !force;
        if (!willBeRefused && !yes && surroundings().answers().isPerson())
            new Confirmation(invocation()).beforeRemoval(parsed + extent + describeLoss(parsed));
        GuestLinkRows links = GuestLinkRows.read(invocation());
        String removed = agent().call(agent -> removeWithHistory(agent, parsed));
        links.noteEnded(invocation());
        if (!tags.isEmpty()) {
            output().note(Advice.of("also removed its tags: " + String.join(", ", tags) + "; to set one again: ")
                    .command("tag " + ShellWord.of(parsed.name().value()) + ":VERSION " + tags.getFirst()));
        }
        output().done("removed " + removed + extent);
        output().result(Map.of("removed", removed));
        return ExitStatus.OK;
    }

    /** Continues the question with what may exist nowhere else. */
    private String describeLoss(Reference target) throws AgentException, IOException, InterruptedException {
        Reference full = new Reference(
                Objects.requireNonNullElse(target.owner(), member().requireName()), target.name(), target.selector());
        List<Reference> last = agent().call(agent -> agent.trees().lastCopies(List.of(full.toString())));
        String copies = last.stream().map(Reference::toString).sorted().collect(Collectors.joining(", "));
        return (last.isEmpty() ? "" : ", delete the only known copy of " + copies)
                + (forget ? ", and erase this machine's history, which may have the only copy of earlier files" : "");
    }

    private static boolean isInHistory(AgentService agent, Reference target) throws AgentException, IOException {
        return agent.history().versions(target).stream()
                .anyMatch(held -> !(target.selector() instanceof Reference.Version version)
                        || version.number() == held.version().number());
    }

    private static Advice toErase(Reference target) {
        return Advice.of("this machine's history still has it; to erase that: ")
                .command("withdraw --forget " + ShellWord.of(target));
    }

    private String removeWithHistory(AgentService agent, Reference target)
            throws AgentException, IOException, InterruptedException {
        try {
            Reference removed = agent.trees().remove(target, force);
            if (forget) agent.history().forget(removed);
            else agent.trees().endLinks(removed);
            if (!forget && isInHistory(agent, removed)) output().note(toErase(removed));
            return removed.toString();
        } catch (AgentException e) {
            if (e.kind() != AgentException.Kind.NOT_FOUND || !isInHistory(agent, target)) throw e;
            throw e.reworded(e.getMessage(), toErase(target));
        }
    }

    private ExitStatus removeOld(Reference artifact, int newest)
            throws AgentException, IOException, InterruptedException {
        Pruning.requireValid(newest);
        if (forget) throw CommandFailure.usage("--keep leaves history alone", "leave out --forget");
        if (force) throw CommandFailure.usage("--keep never removes a tagged version", "leave out --force");
        if (reference.contains(":"))
            throw CommandFailure.usage(
                    "--keep is for a whole artifact, not a version or tag",
                    "name only " + ShellWord.of(artifact.name().value()));
        Pruning pruning = new Pruning(invocation(), artifact, newest, new AtAgent(invocation(), artifact));
        if (dryRun) pruning.preview();
        else pruning.run(yes);
        return ExitStatus.OK;
    }

    private List<String> tagsOf(Reference version) throws IOException, AgentException, InterruptedException {
        return agent().call(agent -> agent.trees().tags(version)).stream()
                .filter(tag -> version.selector().equals(new Reference.Version(tag.version())))
                .map(ArtifactTag::name)
                .toList();
    }

    private record AtAgent(Invocation invocation, Reference artifact) implements Pruning.Versions {
        @Override
        public List<OldVersion> beyond(int keep) throws AgentException, IOException, InterruptedException {
            return invocation.agent().call(agent -> agent.trees().oldVersions(artifact, keep));
        }

        @Override
        public void remove(List<OldVersion> versions, Runnable afterEach)
                throws AgentException, IOException, InterruptedException {
            invocation.agent().call(agent -> {
                for (OldVersion version : versions) {
                    agent.trees().remove(version.reference(), /* untag= */ false);
                    afterEach.run();
                }
                return versions;
            });
        }
    }
}
