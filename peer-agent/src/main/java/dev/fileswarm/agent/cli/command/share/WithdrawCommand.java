package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.app.daemon.KeptFolders;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.access.MountRows;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.content.store.Spellings;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.folder.served.NamedTrees;
import dev.fileswarm.agent.folder.served.RemainingCopies;
import dev.fileswarm.agent.offer.StoredShares;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.FolderStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.gateway.GuestLink;
import dev.fileswarm.agent.service.mount.MountStatus;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Stops serving files and artifacts. */
@NullMarked
@CommandLine.Command(
        name = "withdraw",
        description = "Stop sharing files or artifacts, end mounts, or revoke links",
        footer = {
            "",
            "Applies to the folder of a mount, and to anything that \"fileswarm shares\" lists. The files stay on disk, and their watch, sync or links for guests end. A snapshot is deleted, unless it is the only copy of its version. An unfinished download is cancelled, and its data is kept.",
            "",
            "Examples:",
            "  fileswarm withdraw big.iso",
            "  fileswarm withdraw anna/model",
            "  fileswarm withdraw /data/birds",
            "  fileswarm withdraw ~/datasets/a.csv"
        })
public final class WithdrawCommand extends Command {
    private static final long TRACKER_TIMEOUT_SECONDS = 5;

    @Parameters(
            arity = "1..*",
            paramLabel = "FILE",
            description = "Name, path, folder, content id or id prefix, artifact, or a link's name or URL.")
    List<String> files = List.of();

    @Option(names = "--forget", description = "Also erase this machine's history of the artifact or version.")
    boolean forget;

    @Option(
            names = "--force",
            description = "Delete a snapshot even if it is the only copy of its version. --forget does that too.")
    boolean force;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        if (files.stream().anyMatch(GuestLink::isNamedBy)) return revokeLinks();
        List<String> mounts = new ArrayList<>();
        for (String word : files) new MountRows(invocation()).namedBy(word).ifPresent(mounts::add);
        if (!mounts.isEmpty()) return endMounts(mounts);
        GuestLinkRows links = GuestLinkRows.read(invocation());
        Map<String, Object> fields = new LinkedHashMap<>();
        List<String> erased = forget ? eraseHistory() : List.of();
        if (forget) fields.put("forgotten", erased);
        List<Share> withdrawn = List.of();
        try {
            withdrawn = stopServing();
        } catch (AgentException e) {
            if (!e.is(ErrorCode.OFFER_NOT_FOUND) || files.size() > 1) throw e;
            if (erased.isEmpty())
                throw new MountRows(invocation())
                        .toEndMountOf(files.getFirst())
                        .map(advice -> e.reworded(String.valueOf(e.getMessage()), advice))
                        .orElse(e);
        } finally {
            fields.put("revoked", links.noteEnded(invocation()));
        }
        if (!withdrawn.isEmpty()) requireNoneServed(withdrawn);
        fields.put("withdrawn", withdrawn.stream().map(RecordFields::of).toList());
        output().result(fields);
        return ExitStatus.OK;
    }

    private ExitStatus endMounts(List<String> paths) throws IOException, AgentException, InterruptedException {
        if (forget || paths.size() < files.size())
            throw CommandFailure.usage(
                    "mounts cannot be combined with files or --forget", "end them with a command of their own");
        List<String> ended = paths.stream().distinct().toList();
        for (String path : ended) {
            MountStatus mount = agent().start().mounts().unmount(path);
            output().done(Printable.escaped("unmounted " + mount.subject() + " from " + path));
        }
        output().result(Map.of("withdrawn", List.of(), "revoked", List.of(), "unmounted", ended));
        return ExitStatus.OK;
    }

    private ExitStatus revokeLinks() throws IOException, AgentException, InterruptedException {
        if (forget || !files.stream().allMatch(GuestLink::isNamedBy))
            throw CommandFailure.usage(
                    "links cannot be combined with files or --forget", "revoke them with a command of their own");
        List<String> revoked = new ArrayList<>();
        for (String word : files) {
            GuestLink link = agent().call(agent -> agent.gateway().revoke(word));
            output().done("revoked " + link.name() + ", which opened " + link.subject());
            revoked.add(link.name());
        }
        output().result(Map.of("withdrawn", List.of(), "revoked", revoked));
        return ExitStatus.OK;
    }

    /** A path stands for the artifacts that it is a working copy of. */
    private List<String> eraseHistory() throws IOException, AgentException, InterruptedException {
        AgentService agent = agent().start();
        List<String> references = new ArrayList<>();
        for (String word : files) {
            List<FolderStatus> folders =
                    PathNames.current().isAbsolute(meant(word)) ? agent.trees().foldersAt(meant(word)) : List.of();
            folders.forEach(folder -> references.add(folder.artifact().toString()));
            if (!folders.isEmpty()) continue;
            if (ArtifactLookup.tryParse(word)
                    .filter(named -> named.selector() instanceof Reference.Version || !word.contains(":"))
                    .isEmpty())
                throw CommandFailure.usage(
                        "--forget cannot tell which history \"" + word + "\" means",
                        "name an artifact, a version by its number, or a working copy");
            references.add(word);
        }
        List<String> erased = new ArrayList<>();
        for (String reference : references) {
            boolean hadAny = agent.history().forget(UserInput.reference(reference));
            if (hadAny) erased.add(reference);
            output().note(
                            hadAny
                                    ? "erased this machine's history of " + reference + "; other machines keep theirs"
                                    : "this machine has no history of " + reference);
        }
        return erased;
    }

    private List<Share> stopServing() throws IOException, AgentException, InterruptedException {
        List<ServedItem> unfinished = ServedItem.unfinishedDownloads(invocation());
        List<String> ofUnfinished = files.stream()
                .filter(word -> !namedBy(word, unfinished).isEmpty())
                .toList();
        List<String> others =
                files.stream().filter(word -> !ofUnfinished.contains(word)).toList();
        List<String> watched = new ArrayList<>(KeptFolders.storedPaths(home().file(HomeFile.STORE)));
        EndingSyncs syncs = EndingSyncs.namedBy(
                invocation(),
                others.stream().flatMap(word -> Stream.of(word, meant(word))).toList());
        List<Share> withdrawn = new ArrayList<>();
        try {
            if (!others.isEmpty()) withdrawn.addAll(withdrawShared(others));
        } catch (AgentException e) {
            List<Advice> containing =
                    e.is(ErrorCode.OFFER_NOT_FOUND) && others.size() == 1 ? stillServed(List.of()) : List.of();
            throw containing.isEmpty()
                    ? e
                    : e.reworded("a part of an artifact cannot be withdrawn by itself", containing.getFirst());
        }
        for (String word : ofUnfinished) withdrawn.addAll(withdrawOrCancel(word, namedBy(word, unfinished)));
        withdrawn.stream()
                .map(share -> "withdrew " + share.name() + (output().isForPerson() ? "" : "  " + share.content()))
                .distinct() // a version may have several copies here
                .forEach(output()::line);
        watched.removeAll(KeptFolders.storedPaths(home().file(HomeFile.STORE)));
        for (String path : watched) {
            if (!syncs.report(path))
                output().note(path + " is no longer watched; other machines keep and serve their copies");
        }
        if (!reachesTracker(agent().start()))
            output().note(
                            "the tracker is not answering, and will be told later; until then it may list what you withdrew");
        return withdrawn;
    }

    /** Fails if a copy that the words name is left. Another copy of the same files, which they do not name, is only a warning. */
    private void requireNoneServed(List<Share> withdrawn) throws IOException {
        Set<String> names = withdrawn.stream().map(Share::name).collect(Collectors.toSet());
        List<String> words = files.stream()
                .map(this::meant)
                .filter(word -> !names.contains(word))
                .toList();
        List<Advice> left = RemainingCopies.describe(home().file(HomeFile.STORE), words, List.of());
        stillServed(withdrawn).stream()
                .filter(copy ->
                        left.isEmpty() || !copy.text().equals(left.getFirst().text()))
                .forEach(output()::warn);
        if (!left.isEmpty())
            throw new CommandFailure(ErrorCode.STILL_SERVED, "other machines can still download it", left.getFirst());
    }

    private List<Advice> stillServed(List<Share> withdrawn) throws IOException {
        List<String> words = files.stream()
                .map(this::meant)
                .map(word -> withdrawn.isEmpty() && !PathNames.current().isAbsolute(word) ? meant("./" + word) : word)
                .toList();
        return RemainingCopies.describe(home().file(HomeFile.STORE), words, withdrawn);
    }

    /** Makes a request, because the agent withdraws in the background and may not have noticed an outage yet. */
    private static boolean reachesTracker(AgentService agent) throws InterruptedException {
        FutureTask<?> request = new FutureTask<>(() -> agent.lookups().offers(OfferFilter.ALL, 1));
        Thread.ofVirtual().name("tracker check").start(request);
        try {
            request.get(TRACKER_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            return true;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        } finally {
            request.cancel(true);
        }
    }

    private List<ServedItem> namedBy(String word, List<ServedItem> items) {
        List<String> spellings = Spellings.of(surroundings().absoluteIfPath(word));
        return items.stream()
                .filter(item -> spellings.contains(item.name()) || spellings.contains(item.path()))
                .toList();
    }

    /** Cancels unfinished downloads only if the word names nothing else. */
    private List<Share> withdrawOrCancel(String word, List<ServedItem> unfinished)
            throws IOException, AgentException, InterruptedException {
        try {
            return withdrawShared(List.of(word));
        } catch (AgentException e) {
            if (e.kind() != AgentException.Kind.NOT_FOUND) throw e;
        }
        agent().start()
                .downloads()
                .cancel(unfinished.stream().map(ServedItem::path).toList(), /* delete= */ false);
        output().note("cancelled the unfinished download of " + word + "; its data is kept");
        return unfinished.stream()
                .map(item -> {
                    ContentId content = ContentId.parse(item.content());
                    return new Share(
                            item.name(),
                            item.content(),
                            content.sizeBytes(),
                            content.layout().chunkCount(),
                            item.path());
                })
                .toList();
    }

    private List<Share> withdrawShared(List<String> words) throws IOException, AgentException, InterruptedException {
        List<String> asPaths = words.stream().map(this::meant).toList();
        try {
            return withdraw(asPaths);
        } catch (AgentException e) {
            // OWNER/NAME looks like a relative path, which is what it means if anything is shared there.
            List<String> asReferences = words.stream()
                    .map(word -> isReference(word) ? word : meant(word))
                    .toList();
            if (e.kind() != AgentException.Kind.NOT_FOUND || asReferences.equals(asPaths)) throw e;
            return withdraw(asReferences);
        }
    }

    private List<Share> withdraw(List<String> named) throws IOException, AgentException, InterruptedException {
        agent().checkIfStopped(store -> StoredShares.requireOffered(
                store, NamedTrees.namingNoStoredTree(store, KeptFolders.namingNoneStored(store, named))));
        AgentService agent = agent().start();
        if (!force && !forget) confirmLoss(agent.trees().lastCopies(named));
        try {
            return agent.withdraw(named);
        } catch (AgentException e) {
            if (!e.is(ErrorCode.BAD_REFERENCE)) throw e;
            // The agent advises a snapshot's full name, which is not enough for an only copy.
            List<Reference> last =
                    agent.trees().lastCopies(NamedTrees.referencesNamedBy(home().file(HomeFile.STORE), named));
            if (last.isEmpty()) throw e;
            String version = ShellWord.of(last.getFirst());
            throw e.reworded(
                    last.getFirst()
                            + " is served from a snapshot, which withdrawing deletes, and no other copy is known",
                    Advice.of("to delete it: ")
                            .command("withdraw " + version + " --force")
                            .and("; or save it first: ")
                            .command("get " + version));
        }
    }

    private void confirmLoss(List<Reference> versions) {
        if (versions.isEmpty()) return;
        String loss = "withdrawing deletes the only known copy of "
                + versions.stream().map(Reference::toString).sorted().collect(Collectors.joining(", "));
        Confirmation confirmation = new Confirmation(invocation());
        if (confirmation.isInteractive() && confirmation.ask(loss + ". Delete it?")) return;
        throw new CommandFailure(
                ErrorCode.LAST_COPY,
                "nothing was withdrawn",
                loss,
                Advice.of("add --force to delete it, or save it first: ")
                        .command("get " + ShellWord.of(versions.getFirst())));
    }

    private boolean isReference(String word) {
        return ArtifactLookup.tryParse(word)
                        .filter(reference -> reference.owner() != null)
                        .isPresent()
                && !Files.isRegularFile(
                        surroundings().resolve(PathNames.current().parse(word)));
    }

    /** Returns the real path if the word names a local folder or path, since shares are recorded by that. */
    private String meant(String file) {
        try {
            Path here = surroundings().resolve(PathNames.current().parse(file));
            if (!file.isEmpty() && Files.isDirectory(here))
                return RealPaths.of(here).toString();
            if (PathNames.current().withSlashes(file).contains("/") && Files.isRegularFile(here))
                return Objects.requireNonNull(here.getParent())
                        .toRealPath()
                        .resolve(here.getFileName())
                        .toString();
        } catch (IOException | InvalidPathException e) {
            // The agent takes it as a name.
        }
        return surroundings().absoluteIfPath(file);
    }
}
