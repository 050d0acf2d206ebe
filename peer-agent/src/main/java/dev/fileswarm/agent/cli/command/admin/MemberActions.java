package dev.fileswarm.agent.cli.command.admin;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Labels;
import dev.fileswarm.agent.cli.values.Names;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.machine.Invitation;
import dev.fileswarm.agent.tracker.machine.Machine;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Groups, bans and removes members. */
final class MemberActions {
    private static final int MAX_NAMES_SHOWN = 10;

    private MemberActions() {}

    @CommandLine.Command(name = "group", description = "Add machines to a group, or remove them")
    static final class Group extends AdminAction {
        enum Change {
            ADD,
            REMOVE
        }

        @Parameters(index = "0", paramLabel = "add|remove", description = "The change.")
        Change change = Change.ADD;

        @Parameters(index = "1", paramLabel = "GROUP", description = "The group's name.")
        String label = "";

        @Parameters(index = "2..*", arity = "1..*", paramLabel = "NAME", description = "The machines' names.")
        List<String> machines = new ArrayList<>();

        /** Checks all names first, so that a typing error changes nothing. */
        @Override
        void runAs(Operator operator) throws IOException {
            List<PeerName> names =
                    machines.stream().map(Names::parse).distinct().toList();
            String group = Labels.group(label);
            boolean isInGroup = change == Change.ADD;
            List<PeerName> changed = new ArrayList<>();
            for (PeerName name : names) {
                List<String> groups = operator.require(name).member().groups();
                if (groups.contains(group) != isInGroup) changed.add(name);
                else if (!isInGroup
                        && !groups.isEmpty()
                        && operator.client().members(Map.of("group", group)).isEmpty())
                    throw CommandFailure.usage(
                            "no machine is in @" + group,
                            "check the group's name; " + name + " is in @" + String.join(", @", groups));
            }
            for (PeerName name : names) {
                operator.client().setInGroup(name, group, isInGroup);
                if (changed.contains(name))
                    output().done(name + (isInGroup ? " is now in @" : " is no longer in @") + group);
                else output().warn(name + (isInGroup ? " was already in @" : " was not in @") + group);
            }
            output().result(Map.of("group", group, "changed", changed));
        }
    }

    @CommandLine.Command(name = "ban", description = "Lock a machine out, and keep its artifacts")
    static final class Ban extends Expulsion {
        @Option(names = "--force", description = "Ban a name that is not registered.")
        boolean force;

        @Override
        void runAs(Operator operator) throws IOException {
            PeerName name = Names.parse(machine);
            Optional<Machine.Details> details = operator.find(name);
            if (details.isEmpty() && (!force || revoke)) {
                throw new CommandFailure(
                        ErrorCode.UNKNOWN_PEER,
                        "no machine is named " + name,
                        Advice.of("check the name, or ban it anyway: ").command("admin ban " + name + " --force"));
            }
            Invitation invitation = details.isEmpty() ? null : invitationOf(operator, details.get());
            List<Invitation.Issued> replacements = operator.client().ban(name, keepsInvitation);
            output().done("banned " + name);
            List<String> writes = details.map(Machine.Details::writes).orElse(List.of());
            if (!writes.isEmpty())
                output().warn("its key is still a writer of " + abbreviated(writes) + "; ask the owner to remove it");
            reportWaysBack(operator, name, invitation, replacements);
        }
    }

    @CommandLine.Command(name = "unban", description = "Lift a ban")
    static final class Unban extends AdminAction {
        @Parameters(paramLabel = "NAME", description = "The machine's name.")
        String machine = "";

        @Override
        void runAs(Operator operator) throws IOException {
            PeerName name = Names.parse(machine);
            boolean wasBanned = operator.client().bannedNames().contains(name);
            if (wasBanned) operator.client().unban(name);
            else operator.require(name);
            output().done(wasBanned ? "lifted the ban of " + name : name + " was not banned");
            output().result(Map.of("name", name, "wasBanned", wasBanned));
        }
    }

    @CommandLine.Command(name = "remove", description = "Remove a machine from the cluster")
    static final class Remove extends Expulsion {
        @Option(names = "--force", description = "Remove an owner with its artifacts.")
        boolean force;

        @Override
        void runAs(Operator operator) throws IOException {
            PeerName name = Names.parse(machine);
            Machine.Details details = operator.require(name);
            if (!details.owns().isEmpty() && !force) {
                throw new CommandFailure(
                        ErrorCode.OWNS_ARTIFACTS,
                        name + " owns " + abbreviated(details.owns()),
                        "removing a machine deletes its artifacts",
                        Advice.of("lock it out and keep them: ")
                                .command("admin ban " + name)
                                .and(
                                        "; restore it from its saved key (join with --key FILE); give it a new key (admin invite --replace); or add --force"));
            }
            Invitation invitation = invitationOf(operator, details);
            List<Invitation.Issued> replacements = operator.client().remove(name, keepsInvitation);
            output().done("removed " + name + (details.member().banned() ? "; its name and key stay banned" : ""));
            reportWaysBack(operator, name, invitation, replacements);
        }
    }

    abstract static class Expulsion extends AdminAction {
        @Parameters(paramLabel = "NAME", description = "The machine's name.")
        String machine = "";

        @Option(names = "--revoke", description = "Revoke the machine's invitation instead of replacing it.")
        boolean revoke;

        @Option(
                names = "--keep-invitation",
                description = "Leave the machine's invitation usable instead of replacing it.")
        boolean keepsInvitation;

        /** Revoking comes before the ban or removal, so that the machine cannot join again in between. */
        @Nullable
        Invitation invitationOf(Operator operator, Machine.Details details) throws IOException {
            if (revoke && keepsInvitation)
                throw CommandFailure.usage(
                        "--revoke cannot be combined with --keep-invitation", "leave one of them out");
            Invitation invitation = details.invitation();
            if (invitation == null || !revoke) return invitation;
            Invitation revoked = operator.client().revoke(invitation.id());
            output().done("revoked invitation " + revoked.id());
            if (revoked.standing())
                output().note(Advice.of("that was the tracker's own join link; for a new one, run: ")
                        .command("admin invite --standing"));
            return revoked;
        }

        void reportWaysBack(
                Operator operator, PeerName name, @Nullable Invitation invitation, List<Invitation.Issued> replacements)
                throws IOException {
            // The links come first, because the tracker shows them only once and a later call may fail.
            List<Map<String, @Nullable Object>> links = new ArrayList<>();
            for (Invitation.Issued issued : replacements) {
                output().note("the join link that " + name
                        + " had no longer works; other members stay, and new machines need this one:");
                links.add(printLink(operator, issued, Optional.empty()));
                if (issued.invitation().file() != null)
                    output().warn("no machine can join with the file "
                            + issued.invitation().file() + " until you put the part after the link's last dot into it");
            }
            boolean canRejoin = operator.tracker().info().open();
            if (canRejoin) output().warn("this tracker is open, so the machine can join again without an invitation");
            List<String> others = List.of();
            if (invitation != null) {
                others = operator.client().members(Map.of("invitation", invitation.id(), "vanished", true)).stream()
                        .map(Machine::name)
                        .filter(other -> !other.equalsIgnoreCase(name.value()))
                        .toList();
                if (invitation.isUsable() && !keepsInvitation && replacements.isEmpty())
                    output().warn(Advice.of(
                                    "its invitation was replaced, but the new link did not arrive; make another: ")
                            .command("admin invite" + (invitation.standing() ? " --standing" : "")));
                if (invitation.isUsable() && keepsInvitation) {
                    canRejoin = true;
                    output().warn(Advice.of(
                                    "its invitation is still usable, so a machine that has the link can join again; to prevent that: ")
                            .command("admin revoke " + invitation.id()));
                }
                if (!others.isEmpty())
                    output().note("also joined by invitation " + invitation.id() + ": " + abbreviated(others));
            }
            Map<String, @Nullable Object> fields = new LinkedHashMap<>();
            fields.put("name", name);
            fields.put("canRejoin", canRejoin);
            fields.put("invitation", invitation == null ? null : invitation.id());
            fields.put("alsoJoined", others);
            fields.put("replacements", links);
            output().result(fields);
        }
    }

    private static String abbreviated(List<String> names) {
        return Count.listed(names.stream(), names.size(), MAX_NAMES_SHOWN);
    }
}
