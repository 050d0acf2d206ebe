package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.history.link.GuestLinkRecord;
import dev.fileswarm.agent.history.link.GuestLinkStore;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PathReference;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.gateway.GuestLinkRequest;
import dev.fileswarm.agent.service.gateway.NewGuestLink;
import dev.fileswarm.protocol.content.Digest;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes and checks links of the form {@code /links/ID/PATH}. The id is in the path, not the query, so that the relative links of a listing keep
 * it. Thread-safe.
 */
public final class GuestLinks {
    private static final Logger log = LoggerFactory.getLogger(GuestLinks.class);
    private static final Duration MAX_LIFETIME = Duration.ofDays(365);
    private static final int ID_BYTES = 16;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** The segments of {@code artifacts/OWNER/NAME/VERSION}. */
    private static final int VERSION_DEPTH = 4;

    private final GuestLinkStore store;
    private final String tokenHash;
    private final SignedGuestLinks signer;
    private final OfferedFiles offers;
    private final ArtifactReader reader;
    private final Consumer<String> news;

    /** What a new link opens, and what its maker should know. */
    private record Subject(
            String name,
            List<String> root,
            boolean isFolder,
            GuestLinkRecord.@Nullable Tree tree,
            @Nullable String caveat) {}

    /** Revokes the links of any other token. The owner gets the {@code news}. */
    public GuestLinks(
            GuestLinkStore store, String token, OfferedFiles offers, ArtifactReader reader, Consumer<String> news)
            throws IOException {
        this.store = store;
        this.tokenHash = Digest.sha256(token).toString();
        this.signer = new SignedGuestLinks(token);
        this.offers = offers;
        this.reader = reader;
        this.news = news;
        store.revoke(link -> !tokenHash.equals(link.tokenHash()));
    }

    /** Takes the request's checked folder if it has one, the URL of the gateway without a trailing slash, and whether it works only on this machine. */
    public NewGuestLink create(
            GuestLinkRequest request, GuestLinkRecord.@Nullable Drop drop, String baseUrl, boolean isLoopback)
            throws AgentException, IOException, InterruptedException {
        if (request.lifetimeSeconds() < 1 || request.lifetimeSeconds() > MAX_LIFETIME.toSeconds()) {
            throw ErrorCode.USAGE.exception(
                    "a link must last between 1 second and 365 days", "use a duration such as 10m, 1h or 7d");
        }
        Subject subject;
        if (drop != null)
            subject = new Subject("uploads to " + drop.folder(), List.of("upload"), /* isFolder= */ true, null, null);
        else if (request.artifact() == null) subject = ofFile(request);
        else subject = ofArtifact(parse(request.artifact()), request.follow());
        byte[] random = new byte[ID_BYTES];
        RANDOM.nextBytes(random);
        String id = Base64.getUrlEncoder().withoutPadding().encodeToString(random);
        String url = Stream.concat(
                        Stream.of(baseUrl, SignedGuestLinks.PREFIX, id),
                        subject.root().stream().map(Exchange::encode))
                .collect(Collectors.joining("/", "", subject.isFolder() ? "/" : ""));
        Instant expiry = store.now().plusSeconds(request.lifetimeSeconds()).truncatedTo(ChronoUnit.SECONDS);
        GuestLinkRecord link = new GuestLinkRecord(
                id,
                tokenHash,
                expiry,
                url,
                subject.name(),
                subject.root(),
                subject.tree(),
                drop,
                /* hasEnded= */ false);
        store.deleteExpired();
        store.save(link);
        return new NewGuestLink(link.name(), url, expiry, isLoopback, subject.caveat());
    }

    private Subject ofFile(GuestLinkRequest request) throws AgentException, IOException {
        if (request.follow())
            throw ErrorCode.USAGE.exception(
                    "an offered file has no tag to follow",
                    Advice.of("leave out --follow, or publish it with ").command("push"));
        OfferedFiles.File file = offers.find(Objects.requireNonNull(request.content()));
        String name = Objects.requireNonNullElse(request.name(), file.name());
        return new Subject(
                name,
                List.of(FilesRoute.PREFIX, file.content().toString(), name),
                /* isFolder= */ false,
                null,
                "it works only while a machine offers that file unchanged");
    }

    /** Unless the link follows it, a tag is resolved now, so that the link does not open the versions that are pushed later. */
    private Subject ofArtifact(PathReference target, boolean follows)
            throws AgentException, IOException, InterruptedException {
        if (follows && target.version().selector() instanceof Reference.Version)
            throw ErrorCode.USAGE.exception(
                    "--follow needs a tag, but " + target.version() + " is a version",
                    "leave out the number, or name a tag");
        GuestLinkRecord.Tree tree = reader.artifacts().resolveForLink(target, follows);
        ArtifactVersion version = tree.version();
        boolean isFolder = true;
        // Scripts append a name to the link of a public artifact, also if that is a single file.
        if (!target.path().isEmpty() || (tree.isPrivate() && version.files() == 1)) {
            try (OpenTree open = reader.openForLinking(tree)) {
                TreeIndex view = open.at(target.path()).index();
                isFolder = !view.isSingleFile();
                String path = open.index().isSingleFile()
                        ? view.ceiling("").orElseThrow().path()
                        : view.rootPath();
                tree = new GuestLinkRecord.Tree(version, tree.tag(), path, tree.isPrivate(), tree.isPinned());
            }
        }
        String selector = Objects.requireNonNullElse(tree.tag(), "v" + version.number());
        List<String> root = new ArrayList<>(List.of(
                ArtifactsRoute.PREFIX, version.owner().value(), version.name().value(), selector));
        if (!tree.path().isEmpty()) root.addAll(List.of(tree.path().split("/", -1)));
        Optional<String> obstacle = follows ? Optional.empty() : reader.findObstacleToPinning(tree);
        return new Subject(
                version.artifact() + ":" + String.join("/", root.subList(VERSION_DEPTH - 1, root.size())),
                root,
                isFolder,
                tree,
                obstacle.map(reason ->
                                "it works only while a machine serves " + version.reference() + ", because " + reason)
                        .orElse(null));
    }

    /** Checks a path that starts with {@code links}, and returns the path that it opens. */
    AdmittedPath admit(List<String> path) throws Refusal {
        GuestLinkRecord link = path.size() < 2 ? null : store.find(path.get(1)).orElse(null);
        if (link == null) return signer.verify(path, store.now());
        List<String> target = path.subList(2, path.size());
        if (Collections.indexOfSubList(target, link.root()) != 0) throw invalid();
        if (link.hasEnded()) throw noLongerShared();
        if (!store.isLive(link)) throw expired(link.expires());
        return new AdmittedPath(target, link.tree() == null ? 0 : link.root().size() - VERSION_DEPTH, link);
    }

    /** A link that has merely expired is not revoked, so a download that began in time can finish. */
    boolean isRevoked(GuestLinkRecord link) {
        return store.find(link.id()).map(GuestLinkRecord::hasEnded).orElse(true);
    }

    /** Counts a request that has been answered, if it is a link's download. Only the first is news, so that a guest cannot flood the inbox. */
    void answered(Exchange exchange) {
        GuestLinkRecord link = exchange.link();
        if (link != null && exchange.hasSentEndOfFile() && store.countUse(link))
            news.accept("a guest has downloaded from " + link.subject() + " through " + link.name());
    }

    /** Words a failure for a guest, who knows no content ids and has no commands. The status stays, and the log gets the cause. */
    static AgentException explain(AgentException failure) {
        int status = Refusal.statusOf(failure);
        boolean isMissingPath = status == 404 && failure.advice().isEmpty();
        if (failure instanceof Refusal || status == 400 || isMissingPath) return failure;
        if (status == 404) return noLongerShared();
        log.info("A guest's request has failed: {}", failure.getMessage());
        return new Refusal(
                status,
                failure.kind() == AgentException.Kind.NO_PEERS
                        ? "the computer that has these files cannot be reached"
                        : "these files cannot be sent right now",
                "open the link again later, or tell its owner");
    }

    public static Refusal invalid() {
        return new Refusal(
                403, "this link is not valid, or has been revoked", "copy the whole link, or ask for a new one");
    }

    static Refusal noLongerShared() {
        return new Refusal(404, "the files of this link are no longer shared", "ask for a new link");
    }

    public static Refusal expired(Instant expiry) {
        return new Refusal(410, "this link expired at " + expiry, "ask for a new one");
    }

    private static PathReference parse(String text) throws AgentException {
        return UserInput.parse(
                () -> PathReference.tryParse(text).orElseGet(() -> PathReference.ofRoot(Reference.parse(text))),
                ErrorCode.BAD_REFERENCE,
                "write [OWNER/]NAME[:VERSION or :TAG], such as anna/model:v7");
    }
}
