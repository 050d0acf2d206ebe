package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.base.model.Fingerprint;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.home.Config;
import dev.fileswarm.agent.cli.home.Tilde;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.gateway.http.GatewaySettings;
import dev.fileswarm.agent.gateway.http.TlsFiles;
import dev.fileswarm.agent.huggingface.client.HubClient;
import dev.fileswarm.agent.huggingface.client.RepositoryPattern;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.gateway.MirrorOptions;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of the gateway. Each has a setting of the same name after {@code gateway-}, which it overrides. */
@NullMarked
public final class GatewayOptions {
    private static final String DEFAULT_PORT = "7380";
    private static final long DEFAULT_CACHE_BYTES = 10L << 30;
    private static final long MIN_CACHE_BYTES = 1 << 20;
    private static final int MAX_PATTERN_CHARS = 16_384;

    @Option(
            names = "--port",
            paramLabel = "N",
            description = "The HTTP port, or 0 for any free one. Default: " + DEFAULT_PORT + ".")
    @Nullable
    String port;

    @Option(
            names = "--bind",
            paramLabel = "ADDR",
            description = "The address for HTTP, such as 0.0.0.0 for all. Default: 127.0.0.1.")
    @Nullable
    String bind;

    @Option(names = "--cache-size", paramLabel = "SIZE", description = "Disk space for fetched data. Default: 10GiB.")
    @Nullable
    String cacheSize;

    @Option(names = "--open", description = "Let everybody who can reach the port read everything, without a token.")
    boolean isOpen;

    @Option(names = "--tls-cert", paramLabel = "FILE", description = "Serve HTTPS with this PEM certificate chain.")
    @Nullable
    String tlsCert;

    @Option(names = "--tls-key", paramLabel = "FILE", description = "The certificate's PEM private key.")
    @Nullable
    String tlsKey;

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "How others reach the gateway, for links. Default: its address and port.")
    @Nullable
    String url;

    @Option(
            names = "--trust",
            paramLabel = "NAME",
            description =
                    "Serve this machine's imports and mirror under Hugging Face names (repeatable). NAME=FINGERPRINT also fixes its key.")
    List<String> trust = new ArrayList<>();

    @Option(
            names = "--mirror",
            paramLabel = "PATTERN",
            description = "Fetch these repositories from the hub on demand, such as 'hf://Qwen/*' (repeatable).")
    List<String> mirror = new ArrayList<>();

    @Option(
            names = "--hub",
            paramLabel = "URL",
            description = "The hub to mirror. Default: HF_ENDPOINT, or else https://huggingface.co.")
    @Nullable
    String hub;

    @Option(
            names = "--private",
            paramLabel = "OWNER/NAME",
            description =
                    "Serve this private artifact to clients with the token, which is then needed on loopback too (repeatable).")
    List<String> privateArtifacts = new ArrayList<>();

    @Option(
            names = "--released",
            description = "For a tag, serve only a released version, even if the tag has no subscribers.")
    boolean released;

    /** Returns the gateway that the settings ask every agent of the home to run; empty unless they give its port. */
    public static Optional<GatewaySettings> configured(Invocation invocation) {
        return invocation.config().text("gateway-port").map(_ -> new GatewayOptions().settings(invocation));
    }

    /** Whether the configured gateway runs only while a guest link needs it. */
    public static boolean isForLinks(Config config) {
        return config.flag("gateway-for-links");
    }

    /** Combines options, settings and defaults. Fails if a value is invalid. */
    public GatewaySettings settings(Invocation invocation) {
        Config config = invocation.config();
        int httpPort = port(value("port", port, config).orElse(new Value(DEFAULT_PORT, "--port", true)));
        return new GatewaySettings(
                value("bind", bind, config)
                        .map(GatewayOptions::address)
                        .orElseGet(() -> InetAddress.ofLiteral("127.0.0.1")),
                httpPort,
                value("cache-size", cacheSize, config)
                        .map(GatewayOptions::cacheBytes)
                        .orElse(DEFAULT_CACHE_BYTES),
                isOpen || config.flag("gateway-open"),
                tls(invocation),
                value("url", url, config).map(GatewayOptions::baseUrl).orElse(null),
                values("trust", trust, config)
                        .map(GatewayOptions::member)
                        .distinct()
                        .toList(),
                fingerprints(config),
                values("private", privateArtifacts, config)
                        .map(GatewayOptions::artifact)
                        .toList(),
                released || config.flag("gateway-released"),
                mirror(invocation, httpPort),
                GatewaySettings.Bounds.STANDARD);
    }

    private MirrorOptions mirror(Invocation invocation, int httpPort) {
        List<String> patterns = values("mirror", mirror, invocation.config())
                .map(GatewayOptions::pattern)
                .distinct()
                .toList();
        if (patterns.isEmpty()) {
            if (hub == null) return MirrorOptions.NONE;
            throw CommandFailure.usage("--hub needs --mirror", "add the repositories, such as --mirror 'hf://Qwen/*'");
        }
        if (String.join(" ", patterns).length() > MAX_PATTERN_CHARS) {
            throw CommandFailure.usage(
                    "the mirror's patterns have more than " + MAX_PATTERN_CHARS + " characters", "combine some with *");
        }
        Map<String, String> variables = hubVariables(invocation);
        String endpoint = variables.getOrDefault("HF_ENDPOINT", "");
        if (endpoint.matches("https?://(localhost|127\\.0\\.0\\.1|\\[::1]):" + httpPort + "/")) {
            throw CommandFailure.usage(
                    "the mirror's hub, " + endpoint + ", is this gateway itself",
                    "unset HF_ENDPOINT for this command, or name the hub: --hub https://huggingface.co, or \"gateway-hub\" in config.toml");
        }
        return new MirrorOptions(patterns, variables);
    }

    private Map<String, String> hubVariables(Invocation invocation) {
        Map<String, String> environment =
                new HashMap<>(invocation.surroundings().environment());
        value("hub", hub, invocation.config()).ifPresent(value -> environment.put("HF_ENDPOINT", baseUrl(value)));
        try {
            return HubClient.variablesOf(environment);
        } catch (AgentException e) {
            throw CommandFailure.usage(String.valueOf(e.getMessage()), e.advice());
        }
    }

    private static String pattern(Value value) {
        try {
            return RepositoryPattern.parse(value.text()).toString();
        } catch (IllegalArgumentException e) {
            throw value.invalid(
                    "pattern",
                    "write 'hf://ORG/REPO' or 'hf://datasets/ORG/REPO' without a revision; * matches any text");
        }
    }

    /** The text of an option or a setting, and where it was given. */
    private record Value(String text, String source, boolean isOption) {
        CommandFailure invalid(String what, String advice) {
            return invalid(what, Advice.of(advice));
        }

        CommandFailure invalid(String what, Advice advice) {
            return CommandFailure.usage("invalid " + what + " \"" + text + "\" for " + source, advice);
        }
    }

    private static Optional<Value> value(String name, @Nullable String option, Config config) {
        if (option != null) return Optional.of(new Value(option, "--" + name, true));
        String key = "gateway-" + name;
        return config.text(key).map(text -> new Value(text, config.locate(key), false));
    }

    private static Stream<Value> values(String name, List<String> options, Config config) {
        if (!options.isEmpty()) return options.stream().map(text -> new Value(text, "--" + name, true));
        String key = "gateway-" + name;
        return config.texts(key).stream().map(text -> new Value(text, config.locate(key), false));
    }

    private static Reference artifact(Value value) {
        CommandFailure invalid =
                value.invalid("artifact", "write OWNER/NAME without a version or tag, such as anna/model");
        if (!value.text().contains("/") || value.text().contains(":")) throw invalid;
        try {
            return Reference.parse(value.text());
        } catch (IllegalArgumentException e) {
            throw invalid;
        }
    }

    private Map<PeerName, String> fingerprints(Config config) {
        Map<PeerName, String> fingerprints = new HashMap<>();
        for (Value value : values("trust", trust, config).toList()) {
            String[] parts = value.text().split("=", 2);
            if (parts.length == 1) continue;
            String fingerprint = Fingerprint.parse(parts[1])
                    .orElseThrow(() -> value.invalid(
                            "fingerprint",
                            Advice.of("give all 32 hex digits that this prints on " + parts[0] + ": ")
                                    .commandForOthers("fingerprint")));
            String other = fingerprints.put(member(value), fingerprint);
            if (other != null && !other.equals(fingerprint))
                throw CommandFailure.usage(
                        value.source() + " has two fingerprints for " + parts[0], "keep one of them");
        }
        return fingerprints;
    }

    private static PeerName member(Value value) {
        try {
            return new PeerName(value.text().split("=", 2)[0]);
        } catch (IllegalArgumentException e) {
            throw value.invalid(
                    "name", Advice.of("name one machine, as ").command("who").and(" lists it"));
        }
    }

    private static InetAddress address(Value value) {
        CommandFailure invalid = value.invalid("address", "use an address of this machine, or 0.0.0.0 for all");
        if (value.text().isBlank()) throw invalid;
        try {
            return InetAddress.getByName(value.text());
        } catch (UnknownHostException e) {
            throw invalid;
        }
    }

    private static int port(Value value) {
        if (value.text().matches("[0-9]{1,5}") && Integer.parseInt(value.text()) <= 65_535)
            return Integer.parseInt(value.text());
        throw value.invalid("port", "use a number from 1 to 65535, or 0 for any free port");
    }

    private static long cacheBytes(Value value) {
        long bytes = Sizes.parse(value.text(), value.source());
        if (bytes < MIN_CACHE_BYTES) throw value.invalid("size", "use at least 1MiB, such as 50GiB");
        return bytes;
    }

    private static String baseUrl(Value value) {
        CommandFailure invalid = value.invalid("URL", "use a URL such as https://files.example.org");
        try {
            URI uri = new URI(value.text());
            boolean isHttp = "http".equals(uri.getScheme()) || "https".equals(uri.getScheme());
            if (!isHttp || uri.getRawAuthority() == null || uri.getRawQuery() != null || uri.getRawFragment() != null)
                throw invalid;
            return uri.toASCIIString().replaceFirst("/+$", "");
        } catch (URISyntaxException e) {
            throw invalid;
        }
    }

    private @Nullable TlsFiles tls(Invocation invocation) {
        Optional<Value> certificate = value("tls-cert", tlsCert, invocation.config());
        Optional<Value> key = value("tls-key", tlsKey, invocation.config());
        if (certificate.isEmpty() && key.isEmpty()) return null;
        if (certificate.isEmpty() || key.isEmpty()) {
            throw CommandFailure.usage(
                    "HTTPS needs both a certificate and its key",
                    "give --tls-cert and --tls-key, or \"gateway-tls-cert\" and \"gateway-tls-key\" in config.toml");
        }
        return new TlsFiles(path(certificate.get(), invocation), path(key.get(), invocation));
    }

    /** A relative path starts in the working folder for an option, and in the home for a setting. */
    private static Path path(Value value, Invocation invocation) {
        try {
            Path path = Tilde.expand(Path.of(value.text()), invocation.surroundings());
            return value.isOption()
                    ? invocation.surroundings().resolve(path)
                    : invocation.home().folder().resolve(path);
        } catch (InvalidPathException e) {
            throw value.invalid("path", "name a PEM file");
        }
    }
}
