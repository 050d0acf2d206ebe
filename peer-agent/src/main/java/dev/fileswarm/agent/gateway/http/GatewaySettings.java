package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.download.reader.ContentReader;
import dev.fileswarm.agent.service.GatewayService;
import dev.fileswarm.agent.service.gateway.MirrorOptions;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a gateway listens, whom it admits and how much it caches.
 *
 * @param port 0 for any free port
 * @param isOpen whether clients need no token on an address other than loopback
 * @param tls null for plain HTTP
 * @param url the start of every URL that the gateway writes, without a trailing slash; null to derive it from the address
 * @param trusted the members whose imports and mirrors are served under their names on the Hugging Face hub, in order of precedence
 * @param fingerprints the keys that some of the trusted members must have
 * @param privateArtifacts the private artifacts that are served to all clients
 * @param released whether a tag never means a version that is not released
 */
public record GatewaySettings(
        InetAddress bind,
        int port,
        long cacheBytes,
        boolean isOpen,
        @Nullable TlsFiles tls,
        @Nullable String url,
        List<PeerName> trusted,
        Map<PeerName, String> fingerprints,
        List<Reference> privateArtifacts,
        boolean released,
        MirrorOptions mirror,
        Bounds bounds) {

    /**
     * The resources that clients may take.
     *
     * @param connections further connections wait in the kernel's queue
     * @param idleTimeout closes a connection whose client asks for nothing
     * @param requestIdleTimeout fails a request whose client neither sends nor reads
     */
    public record Bounds(
            int connections, Duration idleTimeout, Duration requestIdleTimeout, ContentReader.Timeouts sources) {
        /** The first byte is given up on before the 10 s after which Hugging Face's clients would, so that they see the reason. */
        public static final Bounds STANDARD = new Bounds(
                512, Duration.ofSeconds(60), new ContentReader.Timeouts(Duration.ofSeconds(8), Duration.ofSeconds(30)));

        /** Gives a client the same time between its requests and within one. */
        public Bounds(int connections, Duration idleTimeout, ContentReader.Timeouts sources) {
            this(connections, idleTimeout, idleTimeout, sources);
        }
    }

    public static GatewaySettings of(GatewayService.Options options) {
        List<Path> tls = options.tlsFiles().stream().map(Path::of).toList();
        return new GatewaySettings(
                InetAddress.ofLiteral(options.bind()),
                options.port(),
                options.cacheBytes(),
                options.open(),
                tls.isEmpty() ? null : new TlsFiles(tls.getFirst(), tls.getLast()),
                options.url(),
                options.trusted().stream().map(PeerName::new).toList(),
                options.fingerprints().entrySet().stream()
                        .collect(Collectors.toMap(entry -> new PeerName(entry.getKey()), Map.Entry::getValue)),
                options.privateArtifacts().stream().map(Reference::parse).toList(),
                options.released(),
                options.mirror(),
                Bounds.STANDARD);
    }

    /** The form in which settings are sent to a running agent. */
    public GatewayService.Options toOptions() {
        return new GatewayService.Options(
                bind.getHostAddress(),
                port,
                cacheBytes,
                isOpen,
                tls == null
                        ? List.of()
                        : List.of(tls.certificate().toString(), tls.key().toString()),
                url,
                trusted.stream().map(PeerName::value).toList(),
                fingerprints.entrySet().stream()
                        .collect(Collectors.toMap(entry -> entry.getKey().value(), Map.Entry::getValue)),
                privateArtifacts.stream().map(Reference::toString).toList(),
                released,
                mirror);
    }

    /** The trusted members. A mirror also trusts itself, and comes first unless it is listed. */
    public List<PeerName> trustedBy(PeerName self) {
        if (mirror.patterns().isEmpty() || trusted.contains(self)) return trusted;
        return Stream.concat(Stream.of(self), trusted.stream()).toList();
    }

    /** A gateway on loopback that has a public URL is behind a proxy, whose clients look local. Private artifacts are not for the other accounts of this machine. */
    public boolean needsToken() {
        return !isOpen && (!bind.isLoopbackAddress() || url != null || !privateArtifacts.isEmpty());
    }
}
