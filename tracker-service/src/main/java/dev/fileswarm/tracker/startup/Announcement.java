package dev.fileswarm.tracker.startup;

import dev.fileswarm.protocol.TrackerFile;
import dev.fileswarm.tracker.install.InstallLine;
import dev.fileswarm.tracker.invitation.JoinLinks;
import dev.fileswarm.tracker.startup.data.DataFolder;
import dev.fileswarm.tracker.startup.data.ServerCertificate;
import dev.fileswarm.tracker.startup.failure.StartFailure;
import dev.fileswarm.tracker.startup.options.AdvertisedAddress;
import dev.fileswarm.tracker.startup.options.HostAddresses;
import dev.fileswarm.tracker.startup.options.TrackerOptions;
import java.io.PrintStream;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The banner that a tracker prints when it is ready. Scripts read its labels and wait for its last line.
 *
 * @param certificate null for plain HTTP
 * @param joinSecret null if the standing invitation has been revoked
 * @param addresses this machine's plausible addresses, the likeliest first
 */
@NullMarked
record Announcement(
        TrackerOptions options,
        Path data,
        @Nullable ServerCertificate certificate,
        int port,
        int managementPort,
        @Nullable String joinSecret,
        List<HostAddresses.Address> addresses,
        boolean servesAgent) {

    /** Prints the banner. Piped output has exactly one join link, so further lines with a link go to standard error then. */
    void print(PrintStream out, PrintStream err, boolean terminal) {
        List<String> lines = lines(terminal);
        // Where both streams are merged, the main link still comes first, and the line that signals readiness last.
        lines.subList(0, lines.size() - 1).forEach(out::println);
        out.flush();
        if (!terminal) alternatives().forEach(err::println);
        if (!terminal) installing().forEach(err::println);
        out.println(lines.getLast());
        out.flush();
    }

    /** Prints the banner for a shared log. The lines with the join secret go to a private file instead. */
    void printWithoutSecrets(PrintStream out, DataFolder folder) {
        List<String> lines = lines(/* terminal= */ true);
        List<String> secret = lines.stream()
                .filter(line -> joinSecret != null && line.contains(joinSecret))
                .toList();
        if (!secret.isEmpty()) {
            lines.set(lines.indexOf(secret.getFirst()), line("join link", keep(secret, folder)));
            lines.removeAll(secret);
        }
        lines.forEach(out::println);
        out.flush();
    }

    /** Returns where the lines are. A full disk is no reason to stop a tracker that has started. */
    private static String keep(List<String> lines, DataFolder folder) {
        try {
            folder.writeSecret(TrackerFile.JOIN_LINK, String.join("\n", lines) + "\n");
            return "kept in " + folder.file(TrackerFile.JOIN_LINK);
        } catch (StartFailure e) {
            return "not shown here; " + e.getMessage();
        }
    }

    List<String> lines(boolean terminal) {
        List<String> lines = new ArrayList<>();
        lines.add(line("host", HostAddresses.hostName() + " (" + String.join(", ", HostAddresses.all()) + ")"));
        lines.add(line("interface", publicUrl() + "/swagger-ui.html"));
        lines.add(line(
                "health",
                "http://" + HostAddresses.urlHost(options.managementBind()) + ":" + managementPort
                        + "/actuator/health"));
        lines.add(line("data", data + store()));
        lines.add(line("access", access()));
        if (!options.isOpen()) lines.addAll(joining());
        if (terminal) lines.addAll(alternatives());
        if (terminal) lines.addAll(installing());
        if (!options.isOpen() && certificate != null) lines.add(line("with curl", curl(certificate)));
        lines.add(line("operator", "token kept in " + TrackerFile.OPERATOR_TOKEN.in(data)));
        lines.add("fileswarm tracker listening on " + listeningUrl());
        return lines;
    }

    /** Returns the base URL for other machines. */
    String publicUrl() {
        AdvertisedAddress advertised = options.advertised();
        return advertised == null ? listeningUrl() : advertised.url(scheme(), port);
    }

    /** Gives the tracker's address to the links of invitations, and to {@code fileswarm admin} on this machine. */
    void publishAddress(JoinLinks links, DataFolder folder) {
        String fingerprint = certificate == null ? null : certificate.fingerprintText();
        // Only --advertise knows the address of a proxy that ends TLS.
        if (certificate != null
                || options.advertised() != null
                || options.trustedProxies().isEmpty()) links.advertise(publicUrl(), fingerprint);
        String local = urlAt(options.bind().isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : options.bind());
        String pin = fingerprint == null ? "" : "#" + fingerprint;
        try {
            folder.writeSecret(TrackerFile.ADDRESSES, local + pin + "\n" + publicUrl() + pin + "\n");
        } catch (StartFailure e) {
            LoggerFactory.getLogger(Announcement.class).warn("fileswarm admin may need --tracker: {}", e.getMessage());
        }
    }

    private String listeningUrl() {
        boolean anyAddress = options.bind().isAnyLocalAddress() && !addresses.isEmpty();
        return urlAt(anyAddress ? addresses.getFirst().ip() : options.bind());
    }

    private String urlAt(InetAddress address) {
        return scheme() + "://" + HostAddresses.urlHost(address) + ":" + port;
    }

    private String scheme() {
        return certificate == null ? "http" : "https";
    }

    private String store() {
        return options.mongoUri() != null ? " (the store is in MongoDB)" : " (embedded store)";
    }

    private String access() {
        String who =
                options.isOpen() ? "open: anyone who can connect may read and register" : "closed: join link needed";
        return who + (certificate == null ? ", HTTP" : ", HTTPS");
    }

    /** Without HTTPS, a proxy usually stands in front, whose address only {@code --advertise} can supply. */
    private List<String> joining() {
        if (joinSecret == null) return List.of(line("joining", "by invitation only: fileswarm admin invite"));
        List<String> lines = new ArrayList<>();
        if (certificate == null) lines.add(line("join secret", joinSecret));
        if (certificate != null || options.advertised() != null) lines.add(line("join link", link(publicUrl())));
        return Collections.unmodifiableList(lines);
    }

    /** Returns a line for each further address of a tracker that listens on all of them. */
    private List<String> alternatives() {
        if (!options.bind().isAnyLocalAddress() || options.advertised() != null || addresses.size() < 2)
            return List.of();
        boolean withLinks = !options.isOpen() && certificate != null && joinSecret != null;
        List<String> lines = new ArrayList<>();
        for (HostAddresses.Address address : addresses.subList(1, addresses.size())) {
            String url = urlAt(address.ip());
            lines.add(line("or via " + address.interfaceName(), withLinks ? link(url) : url));
        }
        lines.add(line("", "(use --advertise ADDRESS to choose one)"));
        return Collections.unmodifiableList(lines);
    }

    /** Returns the line that sets up a new machine, if this tracker has an agent to serve and other machines can reach it. */
    private List<String> installing() {
        if (!servesAgent || options.isPrivate() || (joinSecret == null && !options.isOpen())) return List.of();
        String fingerprint = certificate == null ? null : certificate.fingerprintText();
        return List.of(line("install", InstallLine.of(publicUrl(), fingerprint, options.isOpen() ? null : joinSecret)));
    }

    private String link(String url) {
        return url + "#" + (certificate == null ? "" : certificate.fingerprintText()) + "." + joinSecret;
    }

    /** The pin authenticates the server; {@code --insecure} only skips the checks of issuer and host name. */
    private String curl(ServerCertificate pinned) {
        return "curl --insecure --pinnedpubkey '" + pinned.curlPin() + "' " + publicUrl() + "/api/v1/tracker";
    }

    private static String line(String label, String value) {
        return "  %-11s %s".formatted(label, value);
    }
}
