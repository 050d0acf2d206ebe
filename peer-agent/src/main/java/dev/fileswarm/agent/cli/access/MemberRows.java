package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.output.Table;
import dev.fileswarm.agent.cli.values.Times;
import dev.fileswarm.agent.service.artifact.SyncMember;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Shows the members of a synced folder. */
@NullMarked
public final class MemberRows {
    private MemberRows() {}

    public static void print(Output output, List<SyncMember> members) {
        Table table = new Table(output, "member", "MEMBER", "ROLE", "VERSION", "STATE").whole("STATE");
        for (SyncMember member : members)
            table.add(
                    fieldsOf(member),
                    member.name(),
                    member.role(),
                    member.version() == 0 ? "-" : "v" + member.version(),
                    stateOf(member));
        table.print("no members");
    }

    static Map<String, Object> fieldsOf(SyncMember member) {
        Map<String, Object> fields = RecordFields.of(member);
        fields.put("activity", member.activity());
        return fields;
    }

    /** Such as {@code behind since 2027-01-04 14:05:07 (its disk has no room)}. */
    public static String stateOf(SyncMember member) {
        return member.activity()
                + (member.since() == null
                        ? ""
                        : " since " + Times.local(member.since().toString()))
                + (member.reason() == null ? "" : " (" + Printable.escaped(member.reason()) + ")");
    }
}
