package dev.fileswarm.agent.cli.command.admin;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.TrackerProblems;
import dev.fileswarm.agent.tracker.Invitation;
import dev.fileswarm.protocol.TrackerFeature;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates, lists and revokes invitations. */
final class InvitationActions {
    private final Operator operator;
    private final Invocation invocation;
    private final Output output;

    InvitationActions(Operator operator, Invocation invocation) {
        this.operator = operator;
        this.invocation = invocation;
        this.output = invocation.output();
    }

    /** The error does not quote the text, which may be a join link. */
    static String parseId(String text) {
        if (text.matches("[0-9a-f]{12}")) return text;
        throw CommandFailure.usage(
                "an invitation's id has 12 hexadecimal digits",
                Advice.of("look it up: ").command("admin invitations"));
    }

    void create(Invitation.Terms terms, Optional<String> hostAndPort) throws IOException, AgentException {
        if (terms.replaces() == null) print(operator.client().invite(terms), hostAndPort);
        else createReplacing(terms.replaces(), terms, hostAndPort);
    }

    private void createReplacing(PeerName name, Invitation.Terms terms, Optional<String> hostAndPort)
            throws IOException, AgentException {
        TrackerProblems.requireFeature(operator.tracker(), TrackerFeature.SUCCESSIONS, "--replace");
        boolean isBanned = operator.require(name).member().banned();
        Invitation.Issued issued = operator.client().invite(terms);
        output.note(Advice.of("the holder of this link takes over " + name + " and its artifacts, in a new home: ")
                .commandForOthers("join LINK --former-key FILE")
                .and(" (or --lost-key)"));
        if (!isBanned) {
            output.warn(
                    Advice.of("the former key works until then, and can delete the artifacts; if it has leaked, run: ")
                            .command("admin ban " + name));
        }
        print(issued, hostAndPort);
    }

    void replaceStanding() throws IOException {
        print(operator.client().replaceStandingInvitation(), Optional.empty());
        output.note("the former standing join link no longer works; its machines remain members");
    }

    void list(boolean all) throws IOException {
        List<Invitation> invitations = operator.client().invitations();
        Table table = new Table(
                        output, "invitation", "ID", "STATE", "USED", "EXPIRES", "KIND", "GROUPS", "SITE", "NOTE")
                .optional("SITE", "NOTE", "GROUPS");
        invitations.stream()
                .filter(one -> all || one.isUsable())
                .sorted(Comparator.comparing(Invitation::createdAt))
                .forEach(one -> table.add(
                        RecordFields.of(one),
                        one.id(),
                        one.state(),
                        one.used() + (one.uses() == null ? "" : "/" + one.uses()),
                        expiry(one),
                        kind(one),
                        Cells.list(one.groups()),
                        Cells.text(one.site()),
                        Cells.text(one.note())));
        table.print("no invitation is usable");
        int hidden = invitations.size() - table.size();
        if (hidden > 0) output.note("--all also lists " + Count.of(hidden, "unusable invitation"));
        output.result(Map.of("count", table.size()));
    }

    void revoke(String idOrStanding) throws IOException {
        String id = idOrStanding.equals("standing") ? idOrStanding : parseId(idOrStanding);
        Invitation revoked = operator.client().revoke(id);
        output.done("revoked invitation " + revoked.id());
        output.note(Advice.of("its machines remain members: ").command("admin members --invitation " + revoked.id()));
        if (operator.tracker().info().open())
            output.warn("this tracker is open, so machines can join without an invitation");
        output.result(Map.of("invitation", RecordFields.of(revoked)));
    }

    private void print(Invitation.Issued issued, Optional<String> hostAndPort) throws IOException {
        Invitation invitation = issued.invitation();
        String link = withAddress(
                issued.link() != null ? issued.link() : operator.tracker().url() + "#." + issued.secret(), hostAndPort);
        String installLine = issued.installLine() == null ? null : withAddress(issued.installLine(), hostAndPort);
        output.line(link);
        output.note("invitation " + invitation.id() + " admits "
                + (invitation.uses() == null ? "any number of machines" : Count.of(invitation.uses(), "machine"))
                + " until " + (invitation.expiresAt() == null ? "it is revoked" : expiry(invitation))
                + "; its link is shown only once");
        if (installLine != null && !output.isJson() && !invocation.options().quiet) {
            output.note("to install the agent and join, run this on a new machine:");
            // A note would be wrapped, which breaks a pasted command.
            invocation.surroundings().err().println(Printable.of(installLine));
        }
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("link", link);
        fields.put("installLine", installLine);
        fields.put("invitation", RecordFields.of(invitation));
        output.result(fields);
    }

    private static String withAddress(String text, Optional<String> hostAndPort) {
        return hostAndPort
                .map(address -> text.replaceAll("://[^/#]+", "://" + address))
                .orElse(text);
    }

    private static String expiry(Invitation invitation) {
        return invitation.expiresAt() == null ? "never" : Cells.time(invitation.expiresAt());
    }

    private static String kind(Invitation invitation) {
        if (invitation.standing()) return "standing";
        if (invitation.replaces() != null) return "replaces:" + invitation.replaces();
        if (invitation.ephemeral()) return "ephemeral";
        return invitation.reusableNames() ? "reusable-names" : "-";
    }
}
