package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.output.AgentReporter;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.ArtifactFinder;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PathReference;
import dev.fileswarm.agent.service.artifact.ResolvedVersion;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.artifact.FoundPaths;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds artifacts for commands, and decides whether an argument means an offered file or an artifact. */
@NullMarked
public final class ArtifactLookup {
    /** What an argument names. */
    public sealed interface Meaning {
        record File(ContentResolver.Found found) implements Meaning {}

        record Artifact(Reference reference) implements Meaning {}
    }

    /** Looks an argument up as the name or id of an offered file. */
    @FunctionalInterface
    public interface FileLookup {
        ContentResolver.Found find() throws IOException;
    }

    private static final int MAX_SUGGESTED_PATHS = 3;

    private final Invocation invocation;

    public ArtifactLookup(Invocation invocation) {
        this.invocation = invocation;
    }

    public static Reference parse(String text) {
        if (!text.startsWith("/") && PathNames.current().isAbsolute(text))
            throw new CommandFailure(
                    ErrorCode.BAD_REFERENCE,
                    text + " is a local path, not an artifact",
                    "write [OWNER/]NAME[:VERSION or :TAG], such as anna/model:v7");
        try {
            return Reference.parse(text);
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(
                    ErrorCode.BAD_REFERENCE,
                    e.getMessage(),
                    PathReference.tryParse(text).isPresent()
                            ? "this command takes a whole artifact; only get, ls, verify, link, versions and diff take a path inside one"
                            : "write [OWNER/]NAME[:VERSION or :TAG], such as anna/model:v7");
        }
    }

    /** Like {@link #parse}, for a command that also takes a path inside the artifact. */
    public static PathReference parseWithPath(String text) {
        return PathReference.tryParse(text).orElseGet(() -> PathReference.ofRoot(parse(text)));
    }

    /** Returns empty if the text is not a valid reference. */
    public static Optional<Reference> tryParse(String text) {
        try {
            return Optional.of(Reference.parse(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** {@code OWNER/NAME} is always an artifact. Any other argument is an offered file if there is one, and else an artifact. */
    public Meaning interpret(String argument, FileLookup files) throws IOException {
        try {
            return fileOrArtifact(argument, files);
        } catch (CommandFailure e) {
            if (!e.is(ErrorCode.FILE_NOT_FOUND)) throw e;
            throw suggestPaths(argument).map(e::withAdvice).orElse(e);
        }
    }

    /** Advice that names the files of this name in pushed folders. */
    public Optional<Advice> suggestPaths(String name) throws IOException {
        try {
            FoundPaths found = invocation
                    .member()
                    .lookups()
                    .run(lookups -> lookups.paths(OfferFilter.named(name, null), MAX_SUGGESTED_PATHS));
            return found.items().isEmpty() ? Optional.empty() : Optional.of(didYouMean(found, name));
        } catch (CommandFailure | TrackerException e) {
            return Optional.empty(); // the failure that is being explained matters more
        }
    }

    private static Advice didYouMean(FoundPaths found, String name) {
        Advice advice = Advice.didYouMean(found.items().stream()
                .map(item -> ShellWord.printable(String.join("/", item.owner(), item.name(), item.path())))
                .collect(Collectors.joining(" or ")));
        return found.next() == null
                ? advice
                : advice.and(" For more: ").command("search --paths " + ShellWord.printable(name));
    }

    private Meaning fileOrArtifact(String argument, FileLookup files) throws IOException {
        Optional<Reference> reference = tryParse(argument);
        if (reference.isEmpty()) return new Meaning.File(files.find());
        if (reference.get().owner() != null) return new Meaning.Artifact(reference.get());
        ContentResolver.Found found;
        try {
            found = files.find();
        } catch (CommandFailure e) {
            if (e.status() != ExitStatus.NOT_FOUND) throw e;
            if (named(reference.get()).isEmpty()) throw withSimilarArtifact(e, reference.get());
            return new Meaning.Artifact(reference.get());
        }
        List<ArtifactId> others =
                found.isCached() || !argument.equals(found.name()) ? List.of() : named(reference.get());
        if (!others.isEmpty()) {
            invocation
                    .output()
                    .note("using the offered file \"" + argument + "\"; for the artifact, use " + either(others));
        }
        return new Meaning.File(found);
    }

    /** Suggests an artifact where no offered file has a similar name. */
    private CommandFailure withSimilarArtifact(CommandFailure notFound, Reference reference) throws IOException {
        if (!notFound.is(ErrorCode.FILE_NOT_FOUND) || notFound.whatToTry().kind() == Advice.Kind.CORRECTION)
            return notFound;
        return invocation
                .member()
                .lookups()
                .run(lookups -> lookups.suggestArtifact(reference))
                .map(advice -> notFound.withAdvice(Advice.of(advice)))
                .orElse(notFound);
    }

    /** The owner that a reference names. Without one: this peer if it has such an artifact, else the only peer that has. */
    public PeerName ownerOf(Reference reference) throws AgentException, IOException {
        if (reference.owner() != null) return reference.owner();
        List<PeerName> owners = invocation.member().read(_ -> finder().owners(reference.name()));
        Optional<PeerName> self = invocation.member().name().filter(owners::contains);
        return self.isPresent() ? self.get() : finder().onlyOwner(reference, owners);
    }

    private ArtifactFinder finder() {
        return new ArtifactFinder(invocation.tracker().artifacts());
    }

    /** Points out other owners' artifacts with the name of a new one, since a writer may have meant one of those. */
    public void noteNamesakes(ArtifactVersion created) throws IOException {
        ArtifactId own = created.artifact();
        List<ArtifactId> others =
                named(own.latest()).stream().filter(other -> !other.equals(own)).toList();
        if (others.isEmpty()) return;
        invocation
                .output()
                .note(own + " is a new artifact; a writer of " + either(others) + " pushes under that full name");
    }

    private static String either(List<ArtifactId> artifacts) {
        return artifacts.stream().map(ArtifactId::toString).collect(Collectors.joining(" or "));
    }

    private List<ArtifactId> named(Reference reference) throws IOException {
        return invocation.member().lookups().run(lookups -> lookups.namesakes(reference.name()));
    }

    /** Resolves a reference through an agent, which verifies the owner's signature. */
    public ArtifactVersion resolve(AgentService agent, Reference reference)
            throws AgentException, IOException, InterruptedException {
        try {
            return explained(agent.trees().resolve(reference));
        } catch (AgentException e) {
            throw withHistoryAdvice(e, agent, reference);
        }
    }

    /** Points to history if the tracker has forgotten a version or does not answer, and this machine still has it. */
    public static AgentException withHistoryAdvice(AgentException failure, AgentService agent, Reference reference)
            throws IOException {
        if (failure.kind() != AgentException.Kind.NOT_FOUND && !failure.is(ErrorCode.TRACKER_UNREACHABLE))
            return failure;
        try {
            String held = agent.history().resolve(reference).reference().toString();
            return failure.reworded(
                    failure.getMessage(),
                    failure.advice()
                            .and("; this machine still has " + held
                                    + ", which get, diff and versions read with --history"));
        } catch (AgentException notHeld) {
            return failure;
        }
    }

    /** Like {@link #resolve}, but a tag never means a version that is not released. */
    public ArtifactVersion resolveReleased(AgentService agent, Reference reference)
            throws AgentException, IOException, InterruptedException {
        if (reference.selector() instanceof Reference.Version)
            invocation
                    .output()
                    .warn("--released applies to tags; using " + reference + " whether or not it is released");
        return explained(agent.trees().resolveReleased(reference));
    }

    private ArtifactVersion explained(ResolvedVersion resolved) {
        if (resolved.cached()) {
            invocation
                    .output()
                    .note("the tracker is unreachable; using "
                            + resolved.version().reference() + " as last seen");
        }
        if (resolved.halted() != null) {
            invocation
                    .output()
                    .note("the rollout of v" + resolved.halted() + " is halted; using the previous version, "
                            + resolved.version().reference());
        }
        if (resolved.unreleased() != null) {
            invocation
                    .output()
                    .note("v" + resolved.unreleased() + " is not released; using the last good version, "
                            + resolved.version().reference() + "; to use the new one, name it: "
                            + resolved.version().artifact().at(new Reference.Version(resolved.unreleased())));
        }
        return resolved.version();
    }

    /** A version, and the path of its validated index. */
    public record Indexed(ArtifactVersion version, Path indexFile) {}

    /** Resolves a reference and fetches its index, waiting for a source until the timeout, or briefly if that is null. */
    public Indexed fetchIndex(Reference reference, @Nullable Long timeoutSeconds)
            throws AgentException, IOException, InterruptedException {
        return fetchIndex(agent -> resolve(agent, reference), timeoutSeconds);
    }

    /** The same for a version that is found in another way. */
    public Indexed fetchIndex(AgentClient.Call<ArtifactVersion> lookup, @Nullable Long timeoutSeconds)
            throws AgentException, IOException, InterruptedException {
        Indexed indexed = invocation.agent().call(agent -> {
            ArtifactVersion version = lookup.make(agent);
            FetchOptions options = FetchOptions.of(null, timeoutSeconds, null);
            AgentReporter reporter = new AgentReporter(invocation.output());
            return new Indexed(version, Path.of(agent.trees().index(version, options, reporter)));
        });
        invocation.output().progress("");
        return indexed;
    }
}
