package dev.fileswarm.agent.cli.command.admin;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.tracker.machine.Invitation;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists and revokes invitations. */
final class InvitationActions {
    private InvitationActions() {}

    @CommandLine.Command(name = "invitations", description = "List the usable invitations")
    static final class Listing extends AdminAction {
        @Option(names = "--all", description = "Also list unusable invitations.")
        boolean all;

        @Override
        void runAs(Operator operator) throws IOException {
            List<Invitation> invitations = operator.client().invitations();
            Table table = new Table(
                            output(), "invitation", "ID", "STATE", "USED", "EXPIRES", "KIND", "GROUPS", "SITE", "NOTE")
                    .optional("SITE", "NOTE", "GROUPS");
            invitations.stream()
                    .filter(one -> all || one.isUsable())
                    .sorted(Comparator.comparing(Invitation::createdAt))
                    .forEach(one -> table.add(
                            RecordFields.of(one),
                            one.id(),
                            one.state(),
                            one.used() + (one.uses() == null ? "" : "/" + one.uses()),
                            one.expiresAt() == null ? "never" : Cells.time(one.expiresAt()),
                            kind(one),
                            Cells.list(one.groups()),
                            Cells.text(one.site()),
                            Cells.text(one.note())));
            table.print("no invitation is usable");
            int hidden = invitations.size() - table.size();
            if (hidden > 0) output().note("--all also lists " + Count.of(hidden, "unusable invitation"));
            output().result(Map.of("count", table.size()));
        }
    }

    @CommandLine.Command(name = "revoke", description = "Revoke an invitation")
    static final class Revoke extends AdminAction {
        @Parameters(paramLabel = "ID", description = "An invitation's id, or standing for the tracker's own.")
        String idOrStanding = "";

        @Override
        void runAs(Operator operator) throws IOException {
            String id = idOrStanding.equals("standing") ? idOrStanding : parseId(idOrStanding);
            Invitation revoked = operator.client().revoke(id);
            output().done("revoked invitation " + revoked.id());
            output().note(Advice.of("its machines remain members: ")
                    .command("admin members --invitation " + revoked.id()));
            if (operator.tracker().info().open())
                output().warn("this tracker is open, so machines can join without an invitation");
            output().result(Map.of("invitation", RecordFields.of(revoked)));
        }
    }

    /** The error does not quote the text, which may be a join link. */
    static String parseId(String text) {
        if (text.matches("[0-9a-f]{12}")) return text;
        throw CommandFailure.usage(
                "an invitation's id has 12 hexadecimal digits",
                Advice.of("look it up: ").command("admin invitations"));
    }

    private static String kind(Invitation invitation) {
        if (invitation.standing()) return "standing";
        if (invitation.replaces() != null) return "replaces:" + invitation.replaces();
        if (invitation.ephemeral()) return "ephemeral";
        return invitation.reusableNames() ? "reusable-names" : "-";
    }
}
