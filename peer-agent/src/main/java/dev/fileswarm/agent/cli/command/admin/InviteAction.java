package dev.fileswarm.agent.cli.command.admin;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.command.OptionGroup;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Labels;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.machine.Invitation;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

@CommandLine.Command(name = "invite", description = "Create a join link")
@OptionGroup(title = "Replace a link or a key", options = "--standing --replace")
final class InviteAction extends AdminAction {
    private static final int MAX_USES = 1_000_000;

    @Option(names = "--uses", paramLabel = "N", description = "How many machines may join, or unlimited (default: 1).")
    String uses = "1";

    @Option(
            names = "--expires",
            paramLabel = "D",
            description = "How long it is valid, such as 2h, 30d or never (default: 1d).")
    String expires = "1d";

    @Option(names = "--group", paramLabel = "GROUP", split = ",", description = "Put the machines in this group.")
    List<String> groups = new ArrayList<>();

    @Option(names = "--site", paramLabel = "SITE", description = "The machines' site.")
    @Nullable
    String site;

    @Option(names = "--ephemeral", description = "Its machines vanish when they stop.")
    boolean ephemeral;

    @Option(names = "--reusable-names", description = "A reinstalled machine takes over its former name.")
    boolean reusableNames;

    @Option(names = "--note", paramLabel = "TEXT", description = "What it is for.")
    @Nullable
    String note;

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            description = "Put this address of the tracker into the link.")
    @Nullable
    String address;

    @Option(names = "--standing", description = "Replace the tracker's own join link.")
    boolean standing;

    @Option(
            names = "--replace",
            paramLabel = "NAME",
            description = "Let a machine with a new key take over this name and its artifacts.")
    @Nullable
    String replace;

    @Override
    void runAs(Operator operator) throws IOException, AgentException {
        groups = groups.stream().map(Labels::group).toList();
        if (site != null) site = Labels.site(site);
        if (standing) {
            replaceStanding(operator);
            return;
        }
        Invitation.Terms terms = terms();
        Optional<String> hostAndPort = hostAndPort();
        Invitation.Issued issued = terms.replaces() == null
                ? operator.client().invite(terms)
                : inviteSuccessor(operator, terms.replaces(), terms);
        output().result(printLink(operator, issued, hostAndPort));
    }

    private Invitation.Issued inviteSuccessor(Operator operator, PeerName name, Invitation.Terms terms)
            throws IOException, AgentException {
        boolean isBanned = operator.require(name).member().banned();
        Invitation.Issued issued = operator.client().invite(terms);
        output().note(Advice.of("the holder of this link takes over " + name + " and its artifacts, in a new home: ")
                .commandForOthers("join LINK --former-key FILE")
                .and(" (or --lost-key)"));
        if (!isBanned) {
            output().warn(Advice.of(
                            "the former key works until then, and can delete the artifacts; if it has leaked, run: ")
                    .command("admin ban " + name));
        }
        return issued;
    }

    private void replaceStanding(Operator operator) throws IOException {
        if (givenOptions().size() > 1)
            throw CommandFailure.usage("the standing invitation has no terms", "use --standing alone, or leave it out");
        output().result(printLink(operator, operator.client().replaceStandingInvitation(), Optional.empty()));
        output().note("the former standing join link no longer works; its machines remain members");
    }

    private Invitation.Terms terms() {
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
    private Optional<String> hostAndPort() {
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
