package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.NamePattern;
import dev.fileswarm.agent.base.time.Pacer;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.access.ContentResolver;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.NamedPeer;
import dev.fileswarm.agent.cli.failure.FailuresAmongMany;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.content.store.SafeFileName;
import dev.fileswarm.agent.content.store.Spellings;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PathReference;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.history.PathRevision;
import dev.fileswarm.agent.service.offer.FileRow;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Resolves the operands of {@code get}: names, ids, patterns and artifacts. */
@NullMarked
final class Operands {
    private static final Pattern CONTENT_ID = Pattern.compile("[0-9a-f]{8,64}|[0-9a-f]{64}-[0-9]+");

    private final Invocation invocation;
    private final GetOptions options;
    private final Destination destination;
    private final FailuresAmongMany failures;
    private final ContentResolver files;
    private final ArtifactLookup artifacts;
    private final @Nullable PeerName onlyPeer;
    private final List<Wanted> wanted = new ArrayList<>();
    private boolean hasPattern;
    private @Nullable List<FileRow> onlineOffers;

    /**
     * The downloads that the operands ask for.
     *
     * @param isBatch whether there are several operands or a pattern, however many files that comes to
     */
    record Resolved(List<Wanted> wanted, boolean isBatch) {}

    private Operands(Invocation invocation, GetOptions options, Destination destination, FailuresAmongMany failures) {
        this.invocation = invocation;
        this.options = options;
        this.destination = destination;
        this.failures = failures;
        this.files = new ContentResolver(invocation);
        this.artifacts = new ArtifactLookup(invocation);
        this.onlyPeer = options.onlyPeer();
    }

    /** Resolves all operands. Those that are unknown or ambiguous are added to {@code failures}. */
    static Resolved resolve(
            List<String> texts,
            Invocation invocation,
            GetOptions options,
            Destination destination,
            FailuresAmongMany failures)
            throws IOException, AgentException {
        Operands operands = new Operands(invocation, options, destination, failures);
        for (String text : new LinkedHashSet<>(texts)) operands.attempt(() -> operands.add(text));
        return new Resolved(List.copyOf(operands.wanted), texts.size() > 1 || operands.hasPattern);
    }

    private interface Step {
        void run() throws IOException, AgentException;
    }

    private void attempt(Step step) throws IOException, AgentException {
        try {
            step.run();
        } catch (CommandFailure e) {
            failures.addOrEnd(e);
        }
    }

    /** A file may have wildcards in its name, so an exact name comes before a pattern. */
    private void add(String text) throws IOException, AgentException {
        if (options.history) {
            addFromHistory(text);
            return;
        }
        Optional<PathReference> inside = PathReference.tryParse(text);
        if (inside.isPresent()) {
            addArtifact(text, inside.get());
            return;
        }
        ArtifactLookup.Meaning meaning;
        try {
            meaning = artifacts.interpret(text, () -> find(text));
        } catch (CommandFailure e) {
            Optional<NamePattern> pattern = NamePattern.parse(text);
            if (e.status() != ExitStatus.NOT_FOUND || pattern.isEmpty()) throw e;
            addMatches(text, pattern.get());
            return;
        }
        switch (meaning) {
            case ArtifactLookup.Meaning.File(ContentResolver.Found found) ->
                addFile(text, found.content(), found.offer(), nameFor(text, found), isByName(text, found));
            case ArtifactLookup.Meaning.Artifact(Reference reference) ->
                addArtifact(text, PathReference.ofRoot(reference));
        }
    }

    private void addFromHistory(String text) {
        if (CONTENT_ID.matcher(text).matches()) {
            wanted.add(agent -> {
                PathRevision kept = agent.history().findFile(text);
                String name = destination.name() != null || destination.isStdout()
                        ? Objects.requireNonNullElse(destination.name(), text)
                        : requireSafe(TreePaths.name(kept.path()));
                return options.request(
                        ContentId.parse(Objects.requireNonNull(kept.content())),
                        /* offer= */ null,
                        destination.locate(name, destination.name() != null));
            });
            return;
        }
        PathReference source = ArtifactLookup.parseWithPath(text);
        Path target =
                destination.locate(Objects.requireNonNullElse(destination.name(), source.name()), /* isTyped= */ true);
        wanted.add(new Wanted.Artifact(
                agent -> agent.history().resolve(source.version()),
                version -> options.request(source, version, target)));
    }

    private ContentResolver.Found find(String text) throws IOException {
        ContentResolver.Found found;
        try {
            found = files.resolve(text, onlyPeer);
        } catch (CommandFailure e) {
            if (e.status() == ExitStatus.NOT_FOUND) requireOnlyPeer();
            throw e;
        }
        if (!isByName(text, found)) requireOnlyPeer(); // a match by name proves that the peer exists
        return found;
    }

    private void requireOnlyPeer() throws IOException {
        if (onlyPeer != null) NamedPeer.require(invocation, onlyPeer);
    }

    private static boolean isByName(String text, ContentResolver.Found found) {
        return found.name() != null && Spellings.of(text).contains(found.name());
    }

    /** A name is used as typed. Only a download by id takes a name that another peer has chosen. */
    private String nameFor(String text, ContentResolver.Found found) throws IOException {
        if (destination.name() != null) return destination.name();
        if (destination.isStdout() || isByName(text, found)) return text;
        return requireSafe(files.nameOf(found, onlyPeer));
    }

    private static String requireSafe(String foreignName) {
        try {
            return SafeFileName.foreign(foreignName);
        } catch (StoreException e) {
            throw new CommandFailure(ErrorCode.NAME_REFUSED, e.problem(), "choose a name with -o NAME");
        }
    }

    /** Matches only the offers of online peers, so that the command does not wait for a file that {@code list} omits. */
    private void addMatches(String text, NamePattern pattern) throws IOException, AgentException {
        hasPattern = true;
        if (onlineOffers == null) {
            OfferFilter filter = OfferFilter.named(null, onlyPeer).onlyOnline();
            onlineOffers = invocation
                    .member()
                    .lookups()
                    .offers(filter, Integer.MAX_VALUE)
                    .rows();
        }
        Map<String, List<FileRow>> matches = new TreeMap<>();
        Set<String> agentlessOwners = new TreeSet<>();
        Pacer pacer = new Pacer();
        for (FileRow offer : onlineOffers) {
            pacer.advance(pattern.stepsFor(offer.name()));
            if (!pattern.matches(offer.name())) continue;
            if (offer.agentless()) agentlessOwners.add(offer.owner());
            else matches.computeIfAbsent(offer.name(), _ -> new ArrayList<>()).add(offer);
        }
        if (!agentlessOwners.isEmpty())
            invocation
                    .output()
                    .note("skipping the offers of " + String.join(", ", agentlessOwners) + ": no agent serves them");
        if (matches.isEmpty()) {
            throw new CommandFailure(
                    ErrorCode.FILE_NOT_FOUND,
                    "no offered file matches \"" + text + "\"",
                    Advice.ofCommand("list").and(" shows the offered files"));
        }
        for (Map.Entry<String, List<FileRow>> match : matches.entrySet()) {
            attempt(() -> addMatch(match.getKey(), match.getValue()));
        }
    }

    private void addMatch(String name, List<FileRow> offers) throws IOException, AgentException {
        // For several contents, the resolver fails with the list of candidates.
        ContentId content = offers.stream().map(FileRow::content).distinct().count() == 1
                ? offers.getFirst().contentId()
                : files.resolve(name, onlyPeer).content();
        addFile(
                name,
                content,
                FetchRequest.Offered.among(offers, content.toString(), name),
                destination.name() != null ? destination.name() : requireSafe(name),
                /* isTyped= */ false);
    }

    private void addFile(
            String text, ContentId content, FetchRequest.@Nullable Offered offer, String name, boolean isTyped)
            throws AgentException {
        if (!options.patterns.filter().selectsAll()) {
            throw CommandFailure.usage(
                    "--include and --exclude apply to artifacts, but " + text + " is an offered file",
                    "leave them out");
        }
        if (options.keepBoth)
            throw CommandFailure.usage(
                    "--keep-both applies to artifacts, but " + text + " is an offered file",
                    "choose another name with -o NAME");
        if (options.delete)
            throw CommandFailure.usage(
                    "--delete applies to artifacts, but " + text + " is an offered file", "leave it out");
        if (options.released) {
            throw CommandFailure.usage(
                    "--released applies to artifacts, but " + text + " is an offered file",
                    "leave it out, or name the artifact as OWNER/NAME");
        }
        FetchRequest request =
                options.request(content, offer, destination.locate(name, isTyped || destination.name() != null));
        wanted.add(_ -> request);
    }

    private void addArtifact(String text, PathReference source) throws IOException {

        if (options.chunks != null) {
            throw CommandFailure.usage(
                    "--chunks applies to offered files, but " + text + " is an artifact",
                    "select paths with --include or --exclude");
        }
        requireOnlyPeer();
        String name = Objects.requireNonNullElse(destination.name(), source.name());
        Path target = destination.locate(name, /* isTyped= */ true);
        wanted.add(new Wanted.Artifact(
                agent -> resolve(agent, source), version -> options.request(source, version, target)));
    }

    private ArtifactVersion resolve(AgentService agent, PathReference source)
            throws IOException, AgentException, InterruptedException {
        try {
            return options.released
                    ? artifacts.resolveReleased(agent, source.version())
                    : artifacts.resolve(agent, source.version());
        } catch (AgentException e) {
            // The path may lack its owner.
            if (source.path().isEmpty() || !e.code().equals(ProblemCode.ARTIFACT_NOT_FOUND)) throw e;
            throw artifacts
                    .suggestPaths(source.name())
                    .map(advice -> e.reworded(e.getMessage(), advice))
                    .orElse(e);
        }
    }
}
