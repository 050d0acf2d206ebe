package dev.fileswarm.agent.cli.command.admin;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.model.Fingerprint;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.command.OptionGroup;
import dev.fileswarm.agent.cli.output.ReasonLines;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.output.Style;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Labels;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.tracker.machine.Invitation;
import dev.fileswarm.agent.tracker.machine.Machine;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.Health;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@CommandLine.Command(name = "members", description = "List the machines, or show one")
@OptionGroup(title = "Filter by state", options = "--online --offline --outdated --unreachable --banned")
final class MemberListing extends AdminAction {
    @Parameters(arity = "0..1", paramLabel = "NAME", description = "Show this machine's details.")
    @Nullable
    String name;

    @Option(names = "--group", paramLabel = "GROUP", split = ",", description = "Only the machines in this group.")
    List<String> groups = new ArrayList<>();

    @Option(names = "--site", paramLabel = "SITE", description = "Only those at this site.")
    @Nullable
    String site;

    @Option(names = "--invitation", paramLabel = "ID", description = "Only those that joined by this invitation.")
    @Nullable
    String invitation;

    @Option(names = "--online", description = "Only those that are online.")
    boolean online;

    @Option(names = "--offline", description = "Only those that are offline.")
    boolean offline;

    @Option(names = "--banned", description = "Only those that are banned.")
    boolean banned;

    @Option(names = "--outdated", description = "Only those whose agent is older than the tracker.")
    boolean outdated;

    @Option(names = "--unreachable", description = "Only those that the tracker cannot connect to.")
    boolean unreachable;

    @Option(names = "--all", description = "Also list ephemeral machines that have vanished.")
    boolean all;

    @Override
    void runAs(Operator operator) throws IOException {
        groups = groups.stream().map(Labels::group).toList();
        List<String> options = givenOptions();
        if (name == null) list(operator, filter());
        else if (options.isEmpty()) show(operator.require(Names.parse(name)));
        else
            throw CommandFailure.usage(options.getFirst() + " cannot be combined with a name", "leave one of them out");
    }

    /** The query parameters for the tracker's list. */
    private Map<String, Object> filter() {
        if (online && offline)
            throw CommandFailure.usage("--online cannot be combined with --offline", "leave one of them out");
        Map<String, Object> query = new HashMap<>();
        if (site != null) query.put("site", Labels.site(site));
        if (invitation != null) query.put("invitation", InvitationActions.parseId(invitation));
        if (online || offline) query.put("online", online);
        if (banned) query.put("banned", true);
        if (outdated) query.put("outdated", true);
        if (unreachable) query.put("reachability", "unreachable");
        if (all || banned) query.put("vanished", true);
        return query;
    }

    /** Lists the members that match the tracker's filter and are in all of the groups. */
    private void list(Operator operator, Map<String, Object> filter) throws IOException {
        List<Machine> machines = operator.client().members(filter).stream()
                .filter(machine -> machine.groups().containsAll(groups))
                .toList();
        Instant now = operator.tracker().info().serverTime();
        Table table = new Table(
                        output(),
                        "member",
                        "NAME",
                        "STATE",
                        "AGENT",
                        "GROUPS",
                        "SITE",
                        "REACHABLE",
                        "SEEN",
                        "FREE",
                        "SUBSCRIPTIONS")
                .optional("SUBSCRIPTIONS", "REACHABLE", "SITE", "FREE", "GROUPS");
        for (Machine machine : machines) {
            table.add(
                    RecordFields.of(machine),
                    machine.name(),
                    state(machine),
                    version(machine),
                    Cells.list(machine.groups()),
                    Cells.text(machine.site()),
                    reachable(machine),
                    age(Duration.between(machine.lastSeenAt(), now)),
                    free(machine),
                    Cells.list(machine.subscriptions()));
        }
        table.print(filter.isEmpty() && groups.isEmpty() ? "no machine has joined" : "no machine matches");
        long outdated = machines.stream().filter(Machine::outdated).count();
        if (outdated > 0)
            output().note(Count.of(outdated, "agent")
                    + " older than the tracker; install the new release there, and restart the agent");
        if (filter.equals(Map.of("banned", true, "vanished", true)) && groups.isEmpty())
            noteFormerMembers(operator, machines);
        output().result(Map.of("count", machines.size(), "outdated", outdated));
    }

    private void show(Machine.Details details) {
        Machine machine = details.member();
        Invitation invitation = details.invitation();
        field("name", machine.name() + (machine.ephemeral() ? " (ephemeral)" : ""));
        field("state", state(machine) + ", last seen " + Cells.time(machine.lastSeenAt()));
        field("agent", version(machine));
        field("fingerprint", machine.key() == null ? null : Fingerprint.of(PeerKey.parse(machine.key())));
        field("groups", Cells.list(machine.groups()));
        field("site", machine.site());
        machine.addresses()
                .forEach(address -> field(
                        "address", address.host() + (address.tcpPort() == 0 ? "" : " port " + address.tcpPort())));
        field("reachable", reachable(machine));
        field("free disk", free(machine));
        field(
                "joined",
                Cells.time(machine.registeredAt())
                        + (machine.joinedFrom() == null ? "" : " from " + machine.joinedFrom()));
        field(
                "invitation",
                invitation == null ? machine.invitation() : invitation.id() + " (" + invitation.state() + ")");
        details.owns().forEach(artifact -> field("owns", artifact));
        details.writes().forEach(artifact -> field("writes", artifact));
        machine.subscriptions().forEach(subscription -> field("subscribes", subscription));
        for (Machine.Report report : details.reports()) {
            String text = describe(report);
            field("last report", ReasonLines.cause(text));
        }
        output().result(RecordFields.of(details));
    }

    static String describe(Machine.Report report) {
        Health health = report.health();
        String details = (report.liveVersion() == null ? "" : ", runs v" + report.liveVersion())
                + (report.reason() == null ? "" : ": " + report.reason());
        if (health == null || health.is(Health.Status.HEALTHY)) return report.tag() + " " + report.state() + details;
        String trouble =
                health.status() + " on v" + health.version() + (health.reason() == null ? "" : ": " + health.reason());
        return report.tag() + " " + (report.state() == State.LIVE ? "" : report.state() + details + "; ") + trouble;
    }

    /** A ban outlives its member. */
    private void noteFormerMembers(Operator operator, List<Machine> banned) throws IOException {
        Set<PeerName> listed =
                banned.stream().map(machine -> new PeerName(machine.name())).collect(Collectors.toSet());
        String former = operator.client().bannedNames().stream()
                .filter(name -> !listed.contains(name))
                .map(PeerName::value)
                .collect(Collectors.joining(", "));
        if (!former.isEmpty()) output().note("banned, and not registered: " + former);
    }

    private void field(String label, @Nullable String value) {
        output().line(Style.FAINT.of("%-13s".formatted(label)), Style.PLAIN.of(Printable.of(Cells.text(value))));
    }

    private static String state(Machine machine) {
        if (machine.banned()) return "banned";
        if (machine.online()) return "online";
        return machine.ephemeral() ? "vanished" : "offline";
    }

    private static String version(Machine machine) {
        return machine.outdated() ? Cells.text(machine.agentVersion()) + " OLD" : Cells.text(machine.agentVersion());
    }

    private static String reachable(Machine machine) {
        return switch (machine.reachability()) {
            case "reachable" -> "yes";
            case "unreachable" -> "NO";
            case "not-listening" -> "no agent";
            default -> "-";
        };
    }

    private static String free(Machine machine) {
        return machine.freeDiskBytes() == null ? "-" : Sizes.of(machine.freeDiskBytes());
    }

    private static String age(Duration age) {
        if (age.toDays() > 0) return age.toDays() + "d ago";
        if (age.toHours() > 0) return age.toHours() + "h ago";
        return age.toMinutes() > 0 ? age.toMinutes() + "m ago" : "now";
    }
}
