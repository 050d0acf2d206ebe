package dev.fileswarm.agent.cli.command.admin;

import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.OptionGroup;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.values.Arguments;
import dev.fileswarm.agent.cli.values.Labels;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.tracker.MemberClient;
import dev.fileswarm.agent.tracker.TrackerProblemException;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Parses the operator's commands, and hands each to the class that performs it. */
@CommandLine.Command(
        name = "admin",
        description = "Invite, list, group, ban and remove machines",
        footer = {
            "",
            "Needs the operator token: from --token-file, --data, FILESWARM_OPERATOR_TOKEN,",
            "or the data folder of a tracker on this machine.",
            "",
            "Examples:",
            "  fileswarm admin invite    a join link for one machine, valid for a day",
            "  fileswarm admin invite --group gpu --uses 50 --expires 7d",
            "  fileswarm admin invitations",
            "  fileswarm admin revoke standing    the tracker's own join link",
            "  fileswarm admin members --outdated",
            "  fileswarm admin members web-1",
            "  fileswarm admin group add gpu web-1 web-2",
            "  fileswarm admin ban laptop-7 --revoke",
            "  fileswarm admin unban laptop-7",
            "  fileswarm admin remove web-2",
            "  fileswarm admin invite --replace anna",
            "  fileswarm admin writer disable anna/model ci",
            "  fileswarm admin prune anna/model --keep 5",
            "  fileswarm admin log web-1"
        })
@OptionGroup(
        title = "Invite machines",
        options = "--uses --expires --note --ephemeral --reusable-names --address --standing --replace")
@OptionGroup(title = "List machines", options = "--online --offline --outdated --unreachable --banned --invitation")
@OptionGroup(title = "Ban or remove a machine", options = "--revoke --force")
@OptionGroup(title = "Remove old versions", options = "--keep --dry-run --yes")
@OptionGroup(title = "Read the log", options = "--action --limit")
@OptionGroup(title = "Sign in as the operator", options = "--token-file --data")
public final class AdminCommand extends Command {
    @Parameters(
            index = "0",
            paramLabel = "ACTION",
            description = "invite, invitations, revoke, members, group, ban, unban, remove, writer, prune or log.")
    Action action = Action.MEMBERS;

    @Parameters(
            index = "1..*",
            paramLabel = "ARG",
            description =
                    "A machine's name. For revoke: an invitation's id. For group: add or remove, a group, and names."
                            + " For writer: disable or enable, an artifact, and a writer. For prune: an artifact.")
    List<String> operands = new ArrayList<>();

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            split = ",",
            description = "With invite: put the machines in this group. With members: only those in it.")
    List<String> groups = new ArrayList<>();

    @Option(
            names = "--site",
            paramLabel = "SITE",
            description = "With invite: the machines' site. With members: only those there.")
    @Nullable
    String site;

    @Mixin
    InviteOptions invite = new InviteOptions();

    @Mixin
    MemberFilter filter = new MemberFilter();

    @Mixin
    PruneOptions prune = new PruneOptions();

    @Option(names = "--all", description = "Also list unusable invitations, or ephemeral machines that have vanished.")
    boolean all;

    @Option(names = "--revoke", description = "With ban or remove: also revoke the machine's invitation.")
    boolean revoke;

    @Option(
            names = "--force",
            description = "Ban a name that is not registered, or remove an owner with its artifacts.")
    boolean force;

    @Option(
            names = "--action",
            paramLabel = "KIND",
            description = "With log: only this kind of entry, such as join, ban or push.")
    @Nullable
    String loggedAction;

    @Option(names = "--limit", paramLabel = "N", description = "With log: show the newest N entries (default: 100).")
    int limit = 100;

    @Option(names = "--token-file", paramLabel = "FILE", description = "Read the operator token from this file.")
    @Nullable
    Path tokenFile;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Take the token and the address from this tracker's data folder.")
    @Nullable
    Path dataFolder;

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        List<String> options = Action.optionsIn(spec.commandLine().getParseResult());
        action.check(operands, options);
        groups = groups.stream().map(Labels::group).toList();
        if (site != null) site = Labels.site(site);
        try (Operator operator = new Operator(invocation(), tokenFile, dataFolder)) {
            InvitationActions invitations = new InvitationActions(operator, invocation());
            MemberActions members = new MemberActions(operator, output());
            ArtifactActions artifacts = new ArtifactActions(operator, invocation());
            switch (action) {
                case INVITE -> invite(invitations, options);
                case INVITATIONS -> invitations.list(all);
                case REVOKE -> invitations.revoke(operands.getFirst());
                case MEMBERS -> show(new MemberListing(operator, output()), options);
                case GROUP -> changeGroup(members);
                case BAN -> members.ban(name(), revoke, force);
                case UNBAN -> members.unban(name());
                case REMOVE -> members.remove(name(), revoke, force);
                case WRITER -> changeWriter(artifacts);
                case PRUNE -> artifacts.prune(operands.getFirst(), prune);
                case LOG -> printLog(operator);
            }
        } catch (TrackerProblemException e) {
            if (!e.isTokenEnded() && !e.is("not-allowed")) throw e;
            throw Operator.rejected();
        }
        return ExitStatus.OK;
    }

    private PeerName name() {
        return Names.parse(operands.getFirst());
    }

    private void invite(InvitationActions invitations, List<String> options) throws IOException, AgentException {
        if (!invite.standing) invitations.create(invite.terms(groups, site), invite.hostAndPort());
        else if (options.size() == 1) invitations.replaceStanding();
        else
            throw CommandFailure.usage("the standing invitation has no terms", "use --standing alone, or leave it out");
    }

    private void show(MemberListing listing, List<String> options) throws IOException {
        if (operands.isEmpty()) listing.list(filter.parameters(site, all), groups);
        else if (options.isEmpty()) listing.show(name());
        else
            throw CommandFailure.usage(options.getFirst() + " cannot be combined with a name", "leave one of them out");
    }

    private void changeGroup(MemberActions members) throws IOException {
        String change = operands.getFirst();
        if (!Set.of("add", "remove").contains(change)) throw action.usage("admin group needs add or remove first");
        members.setInGroup(
                operands.stream().skip(2).map(Names::parse).distinct().toList(),
                Labels.group(operands.get(1)),
                change.equals("add"));
    }

    private void changeWriter(ArtifactActions artifacts) throws IOException, AgentException {
        String change = operands.getFirst();
        if (!Set.of("disable", "enable").contains(change))
            throw action.usage("admin writer needs disable or enable first");
        artifacts.setWriterDisabled(operands.get(1), Names.parse(operands.get(2)), change.equals("disable"));
    }

    private void printLog(Operator operator) throws IOException {
        Arguments.requireLimit(limit);
        Map<String, Object> query = new HashMap<>();
        if (!operands.isEmpty()) query.put("name", name());
        if (loggedAction != null) query.put("action", loggedAction);
        Table table = new Table(output(), "audit", "TIME", "ACTION", "SUBJECT", "BY", "FROM", "DETAIL")
                .optional("DETAIL", "FROM");
        for (MemberClient.AuditEntry entry : operator.client().log(query, limit).reversed()) {
            table.add(
                    RecordFields.of(entry),
                    Cells.time(entry.time()),
                    entry.action(),
                    entry.subject(),
                    entry.actor(),
                    Cells.text(entry.address()),
                    Cells.text(entry.detail()));
        }
        table.print("no entries");
        if (table.size() == limit) output().note("there may be older entries; raise --limit to see them");
        output().result(Map.of("count", table.size()));
    }
}
