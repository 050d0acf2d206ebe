package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.TextWidth;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.Style;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.TreeReport;
import dev.fileswarm.agent.service.event.PeerShare;
import dev.fileswarm.agent.service.event.Transports;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Tells what a download came to: how much, how fast, from whom, and the value of the last byte. */
public final class FetchLines {
    private static final String VERIFIED = "verified";
    private static final int MIN_NAME_CELLS = 16;

    /** The short result names the bytes on the wire if deltas or compression have brought them below this share. */
    private static final double SHRUNK_SHARE = 0.75;

    private FetchLines() {}

    /** Prints the short result on one line. To fit, it drops the folder, then details, and then abbreviates the name. */
    public static void printSummary(Output output, String path, FetchReport report) {
        int cells = output.columns() - VERIFIED.length();

        String full = figures(report, /* isBrief= */ false);
        String name = TextWidth.of(path + full) <= cells ? path : path.substring(path.lastIndexOf('/') + 1);
        String figures = TextWidth.of(name + full) <= cells ? full : figures(report, /* isBrief= */ true);
        int nameCells = Math.max(MIN_NAME_CELLS, cells - TextWidth.of(figures));
        output.line(
                Style.STRONG.of(TextWidth.abbreviate(name, nameCells)),
                Style.PLAIN.of(figures),
                Style.SUCCESS.of(VERIFIED));
    }

    /** Returns the short result as plain text. */
    public static String summary(String name, FetchReport report) {
        return name + figures(report, /* isBrief= */ false) + VERIFIED;
    }

    private static boolean hasShrunk(FetchReport report) {
        return report.wireBytes() > 0 && report.wireBytes() < SHRUNK_SHARE * report.bytes();
    }

    private static String figures(FetchReport report, boolean isBrief) {
        boolean showsWire = hasShrunk(report);
        TreeReport tree = report.tree();
        String what = tree != null
                ? Count.of(tree.files(), "file") + ", " + Sizes.of(tree.size())
                : report.complete()
                        ? Sizes.of(report.size())
                        : report.heldChunks() + " of " + Count.of(report.chunks(), "chunk");
        String version = tree == null ? "" : " (" + tree.reference().selector() + ")";
        if (report.reusedBytes() > 0 && report.bytes() > 0) {
            String brief = Sizes.of(report.reusedBytes()) + " reused, " + Sizes.of(report.wireBytes()) + " on the wire";
            return version + ": " + (isBrief ? brief : savings(report)) + ", ";
        }
        if (showsWire) what += " (" + Sizes.of(report.wireBytes()) + " on the wire)";
        return version + ": " + what + (report.bytes() == 0 || (isBrief && showsWire) ? "" : speed(report))
                + (isBrief ? "" : sources(report.peers())) + ", ";
    }

    static String savings(FetchReport report) {
        return Sizes.of(report.reusedBytes()) + " reused, " + Sizes.of(report.bytes()) + " fetched ("
                + Sizes.of(report.wireBytes()) + " on the wire)";
    }

    private static String sources(List<PeerShare> peers) {
        if (peers.isEmpty()) return "";
        return " from " + (peers.size() == 1 ? peers.getFirst().peer() : Count.of(peers.size(), "peer"));
    }

    /** Returns the long result and the id, which scripts read. */
    static List<String> details(String file, FetchReport report) {
        return List.of(of(file, report), id(report));
    }

    public static String of(String file, FetchReport report) {
        String givers = report.peers().stream().map(FetchLines::giver).collect(Collectors.joining(", "));
        String what = report.complete()
                ? "100 %, " + amount(report) + " verified"
                : report.heldChunks() + " of " + Count.of(report.chunks(), "chunk") + " verified";
        return String.format(
                Locale.ROOT,
                "%s: %s%s%s%s%s",
                file,
                what,
                report.bytes() == 0 ? "" : speed(report),
                givers.isEmpty() ? "" : ", from " + givers,
                carriers(report.transports()),
                report.lastByte() == null ? "" : "; the value of its last byte: " + report.lastByte());
    }

    private static String amount(FetchReport report) {
        TreeReport tree = report.tree();
        if (tree == null) return Sizes.of(report.size());
        return tree.reference() + ", " + Count.of(tree.files(), "file") + ", " + Sizes.of(tree.size());
    }

    private static String id(FetchReport report) {
        return report.tree() == null ? report.content() : report.tree().id();
    }

    private static String speed(FetchReport report) {
        return String.format(
                Locale.ROOT, " in %.1f s (%s)", report.seconds(), Count.rate(report.bytes() / report.seconds()));
    }

    private static String carriers(Transports transports) {
        if (transports == null) return "";
        if (transports.udpBytes() == 0) return transports.tcpBytes() == 0 ? "" : ", over TCP" + transports.withLanes();
        String udp = ", over UDP " + Sizes.of(transports.udpBytes()) + " " + transports.udpQuality();
        return transports.tcpBytes() == 0
                ? udp
                : udp + " and TCP " + Sizes.of(transports.tcpBytes()) + transports.withLanes();
    }

    private static String giver(PeerShare peer) {
        return peer.peer() + " " + Sizes.of(peer.bytes());
    }
}
