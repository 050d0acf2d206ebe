package dev.fileswarm.tracker.startup.cli;

import dev.fileswarm.tracker.startup.TrackerProcess;
import dev.fileswarm.tracker.startup.failure.StartFailure;
import dev.fileswarm.tracker.startup.mongo.MongoUri;
import dev.fileswarm.tracker.startup.options.AdvertisedAddress;
import dev.fileswarm.tracker.startup.options.InvitationFile;
import dev.fileswarm.tracker.startup.options.TrackerOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine;

@CommandLine.Command(
        name = "tracker",
        description = {
            "Run a tracker, which machines use to find each other.",
            "",
            "By default it serves only this machine, over HTTP. On any other address it uses HTTPS"
                    + " and prints a join link, which machines need in order to register.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  fileswarm tracker                  # serve this machine only",
            "  fileswarm tracker --bind 0.0.0.0   # serve the network",
            "  fileswarm tracker --bind 0.0.0.0 --advertise files.example",
            "  fileswarm tracker --bind 0.0.0.0 --port 9000 --data /srv/tracker",
            "  fileswarm tracker --mongodb-file /etc/fileswarm/mongodb-uri",
            "  fileswarm tracker --backup tracker.backup",
            "",
            "Environment:",
            "  FILESWARM_MONGODB_URI   MongoDB URI, used if no option gives one",
            "  FILESWARM_GATEWAY_URL   Default for --gateway-url",
            "  FILESWARM_BACKUP_DIR    Default for --backup-dir"
        },
        mixinStandardHelpOptions = true,
        sortOptions = false,
        usageHelpWidth = 80,
        abbreviateSynopsis = true,
        versionProvider = Version.class)
public final class TrackerCommand implements Runnable {
    private static final String GATEWAY_VARIABLE = "FILESWARM_GATEWAY_URL";

    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @CommandLine.Option(
            names = "--port",
            paramLabel = "N",
            defaultValue = "8420",
            description = "Port to listen on, from 1024 to 65535; 0 picks a free one (default: ${DEFAULT-VALUE}).")
    private String port;

    @CommandLine.Option(
            names = "--bind",
            paramLabel = "ADDR",
            defaultValue = "127.0.0.1",
            description = "Address to listen on; 0.0.0.0 or :: for all (default: ${DEFAULT-VALUE}).")
    private String bind;

    @CommandLine.Option(
            names = "--advertise",
            paramLabel = "ADDR",
            description = "Host, HOST:PORT or URL to put in the join link (default: this machine's addresses).")
    private String advertise;

    @CommandLine.Option(
            names = "--gateway-url",
            paramLabel = "URL",
            description = "Send browsers and curl to this gateway for downloads. Anyone who can connect sees the URL.")
    private String gatewayUrl;

    @CommandLine.Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Folder for the embedded store, certificate and operator token (default:"
                    + " ~/.fileswarm/tracker, or $FILESWARM_HOME/tracker).")
    private Path data;

    @CommandLine.Option(
            names = "--mongodb",
            paramLabel = "URI",
            description = "Use MongoDB instead of the embedded store. If the URI has a password, use --mongodb-file.")
    private String mongodb;

    @CommandLine.Option(
            names = "--mongodb-file",
            paramLabel = "FILE",
            description = "Read the MongoDB URI from a file.")
    private Path mongodbFile;

    @CommandLine.Option(
            names = "--open",
            description = "Let anyone who can connect read and register without a join link.")
    private boolean open;

    @CommandLine.Option(
            names = "--insecure-http",
            description = "Use plain HTTP on any address. Tokens and file names are sent unencrypted.")
    private boolean insecureHttp;

    @CommandLine.Option(names = "--certificate", paramLabel = "FILE", description = "PEM certificate chain for HTTPS.")
    private Path certificate;

    @CommandLine.Option(
            names = "--private-key",
            paramLabel = "FILE",
            description = "PEM private key for --certificate.")
    private Path privateKey;

    @CommandLine.Option(
            names = "--operator-token-file",
            paramLabel = "FILE",
            description = "Use the secret in this file as the operator token.")
    private Path operatorTokenFile;

    @CommandLine.Option(
            names = InvitationFile.OPTION,
            paramLabel = "FILE",
            description =
                    "Admit machines that have the secret in this file; repeatable. Terms may follow after commas: group=NAME, ephemeral[=GRACE_SECONDS].")
    private List<String> invitationFiles = List.of();

    @CommandLine.Option(
            names = "--trusted-proxies",
            paramLabel = "CIDR",
            split = ",",
            description = "Trust X-Forwarded-For from these networks (comma-separated).")
    private List<String> trustedProxies = List.of();

    @CommandLine.Option(
            names = "--allowed-hosts",
            paramLabel = "NAME",
            split = ",",
            description = "Accept only these host names and localhost (comma-separated). An open tracker on"
                    + " loopback accepts only localhost by default.")
    private List<String> allowedHosts = List.of();

    @CommandLine.Option(
            names = "--limits",
            paramLabel = "NAME=N",
            split = ",",
            description = "Override per-minute rate limits and quotas (comma-separated): requests-per-address,"
                    + " body-bytes-per-address, sign-ins-per-address, sign-ins-per-name, messages-per-sender,"
                    + " broadcasts-per-sender, offers-per-peer, holdings-per-peer, publishes-per-peer,"
                    + " artifacts-per-peer, versions-per-peer, tags-per-artifact, connections-per-address,"
                    + " wrong-secrets-per-address, subscriptions-per-peer, subscribes-per-peer, reports-per-peer,"
                    + " status-reports-per-peer, groups-per-peer, audit-entries-per-action, mirror-records-per-peer,"
                    + " listing-bytes-per-peer, change-bytes-per-peer.")
    private List<String> limits = List.of();

    @CommandLine.Option(
            names = "--agent-archives",
            paramLabel = "DIR",
            description = "Serve the agent archives in this folder to new machines. A packaged tracker also serves its"
                    + " own.")
    private Path agentArchives;

    @CommandLine.Option(
            names = "--management-port",
            paramLabel = "N",
            defaultValue = "8421",
            description = "Port for health checks and metrics; 0 picks a free one (default: ${DEFAULT-VALUE}).")
    private String managementPort;

    @CommandLine.Option(
            names = "--management-bind",
            paramLabel = "ADDR",
            defaultValue = "127.0.0.1",
            description = "Address for health checks and metrics, which need no token (default: ${DEFAULT-VALUE}).")
    private String managementBind;

    @CommandLine.Mixin
    private BackupOptions backups;

    @Override
    public void run() {
        PathOptions.check(spec);
        TrackerOptions options = options(System.getenv());
        if (options.mongoUri() != null && options.mongoUri().exposesPassword())
            throw StartFailure.wrong("other accounts can see a password in --mongodb; use " + MongoUri.FILE_OPTION
                    + " or " + MongoUri.VARIABLE);
        backups.runOnce(options)
                .ifPresentOrElse(spec.commandLine().getOut()::println, () -> TrackerProcess.run(options));
    }

    public TrackerOptions options(Map<String, String> environment) {
        return new TrackerOptions(
                Options.bindAddress("--bind", bind),
                Options.port("--port", port),
                Options.bindAddress("--management-bind", managementBind),
                Options.port("--management-port", managementPort),
                data == null ? Options.usualData() : data.toAbsolutePath(),
                MongoUri.resolve(mongodb, mongodbFile, environment).orElse(null),
                open,
                insecureHttp,
                certificate == null ? null : Options.readable("--certificate", certificate),
                privateKey == null ? null : Options.readable("--private-key", privateKey),
                Options.networks(trustedProxies),
                Options.hosts(allowedHosts),
                Options.limits(limits),
                advertise == null ? null : AdvertisedAddress.parse(advertise),
                gatewayUrl(environment),
                agentArchives == null ? null : Options.agentArchives(agentArchives),
                operatorTokenFile,
                InvitationFile.readAll(invitationFiles),
                backups.plan(environment));
    }

    private Optional<String> gatewayUrl(Map<String, String> environment) {
        if (gatewayUrl != null) return Optional.of(Options.baseUrl("--gateway-url", gatewayUrl));
        return Optional.ofNullable(environment.get(GATEWAY_VARIABLE))
                .filter(text -> !text.isBlank())
                .map(text -> Options.baseUrl(GATEWAY_VARIABLE, text));
    }
}
