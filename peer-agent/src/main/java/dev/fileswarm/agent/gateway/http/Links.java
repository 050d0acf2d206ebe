package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PathReference;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.gateway.LinkRequest;
import dev.fileswarm.agent.service.gateway.SignedLink;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Makes signed links, each to one file, folder or version. Thread-safe. */
public final class Links {
    private static final Duration MAX_LIFETIME = Duration.ofDays(365);

    private final String baseUrl;
    private final boolean isLoopback;
    private final LinkSigner signer;
    private final OfferedFiles offers;
    private final ArtifactReader reader;

    /** Takes the URL of the gateway without a trailing slash, and whether it works only on this machine. */
    public Links(String baseUrl, boolean isLoopback, String token, OfferedFiles offers, ArtifactReader reader) {
        this.baseUrl = baseUrl;
        this.isLoopback = isLoopback;
        this.signer = new LinkSigner(token);
        this.offers = offers;
        this.reader = reader;
    }

    /** A tag is resolved now, so that the link does not grant the versions that are pushed later. */
    public SignedLink create(LinkRequest request) throws AgentException, IOException, InterruptedException {
        if (request.lifetimeSeconds() < 1 || request.lifetimeSeconds() > MAX_LIFETIME.toSeconds()) {
            throw ErrorCode.USAGE.exception(
                    "a link must last between 1 second and 365 days", "use a duration such as 10m, 1h or 7d");
        }
        Instant expiry = Instant.now().plusSeconds(request.lifetimeSeconds()).truncatedTo(ChronoUnit.SECONDS);
        String path = request.artifact() == null
                ? signer.sign(fileScope(Objects.requireNonNull(request.content()), request.name()), expiry)
                : signInVersion(parse(request.artifact()), expiry);
        return new SignedLink(baseUrl + path, expiry, isLoopback);
    }

    private List<String> fileScope(String content, @Nullable String name) throws AgentException, IOException {
        OfferedFiles.File file = offers.find(content);
        return List.of(FilesRoute.PREFIX, file.content().toString(), name == null ? file.name() : name);
    }

    private String signInVersion(PathReference target, Instant expiry)
            throws AgentException, IOException, InterruptedException {
        ArtifactVersion version = reader.artifacts().resolveForLink(target.version());
        List<String> scope = new ArrayList<>(
                List.of(ArtifactsRoute.PREFIX, version.owner(), version.name(), "v" + version.number()));
        if (target.path().isEmpty()) return signer.sign(scope, expiry) + "/";
        scope.addAll(List.of(target.path().split("/", -1)));
        try (OpenTree tree = reader.open(version)) {
            boolean isFile = tree.at(target.path()).index().isSingleFile();
            return signer.sign(scope, expiry) + (isFile ? "" : "/");
        }
    }

    private static PathReference parse(String text) throws AgentException {
        return UserInput.parse(
                () -> PathReference.tryParse(text).orElseGet(() -> PathReference.ofRoot(Reference.parse(text))),
                ErrorCode.BAD_REFERENCE,
                "write [OWNER/]NAME[:VERSION or :TAG], such as anna/model:v7");
    }
}
