package dev.fileswarm.agent.cli.command.admin;

import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.tracker.Invitation;
import dev.fileswarm.agent.tracker.TrackerAddress;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that only {@code admin invite} takes. */
final class InviteOptions {
    private static final int MAX_USES = 1_000_000;

    @Option(
            names = "--uses",
            paramLabel = "N",
            description = "With invite: how many machines may join, or unlimited (default: 1).")
    String uses = "1";

    @Option(
            names = "--expires",
            paramLabel = "D",
            description = "With invite: how long it is valid, such as 2h, 30d or never (default: 1d).")
    String expires = "1d";

    @Option(names = "--ephemeral", description = "With invite: its machines vanish when they stop.")
    boolean ephemeral;

    @Option(names = "--reusable-names", description = "With invite: a reinstalled machine takes over its former name.")
    boolean reusableNames;

    @Option(names = "--note", paramLabel = "TEXT", description = "With invite: what it is for.")
    @Nullable
    String note;

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            description = "With invite: put this address of the tracker into the link.")
    @Nullable
    String address;

    @Option(names = "--standing", description = "With invite: replace the tracker's own join link.")
    boolean standing;

    @Option(
            names = "--replace",
            paramLabel = "NAME",
            description = "With invite: let a machine with a new key take over this name and its artifacts.")
    @Nullable
    String replace;

    Invitation.Terms terms(List<String> groups, @Nullable String site) {
        int count = parseUses();
        if (replace != null && (count != 1 || !groups.isEmpty() || site != null || ephemeral || reusableNames)) {
            throw CommandFailure.usage(
                    "--replace is for one machine, which keeps the former one's groups and site",
                    "combine it only with --expires, --note and --address");
        }
        if (reusableNames && ephemeral) {
            throw CommandFailure.usage(
                    "--reusable-names cannot be combined with --ephemeral, whose names are never reused",
                    "leave one of them out");
        }
        if (reusableNames && count == 1) {
            throw CommandFailure.usage(
                    "--reusable-names needs more than one use, because each reinstallation takes one",
                    "add --uses N or --uses unlimited");
        }
        return new Invitation.Terms(
                count,
                parseLifetimeSeconds(),
                groups,
                site,
                ephemeral,
                reusableNames,
                note,
                replace == null ? null : Names.parse(replace));
    }

    /** The value of {@code --address}, always with a port. */
    Optional<String> hostAndPort() {
        try {
            return Optional.ofNullable(address)
                    .map(text -> TrackerAddress.parse("https://" + text.replaceFirst("^https://", "")))
                    .map(parsed -> parsed.host() + ":" + parsed.port());
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage("invalid value for --address", "use HOST:PORT, such as files.example:8420");
        }
    }

    private int parseUses() {
        if (uses.equals("unlimited")) return 0;
        if (uses.matches("[1-9][0-9]{0,6}") && Integer.parseInt(uses) <= MAX_USES) return Integer.parseInt(uses);
        throw CommandFailure.usage(
                "invalid value \"" + uses + "\" for --uses", "use 1 to " + MAX_USES + ", or unlimited");
    }

    private long parseLifetimeSeconds() {
        if (expires.equals("never")) return 0;
        long seconds = Times.parse("--expires", expires).toSeconds();
        if (seconds > 0) return seconds;
        throw CommandFailure.usage("--expires must be at least one second", "use a duration such as 2h, or never");
    }
}
