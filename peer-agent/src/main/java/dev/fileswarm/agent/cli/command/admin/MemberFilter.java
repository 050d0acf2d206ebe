package dev.fileswarm.agent.cli.command.admin;

import dev.fileswarm.agent.cli.process.CommandFailure;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that only {@code admin members} takes. */
final class MemberFilter {
    @Option(
            names = "--invitation",
            paramLabel = "ID",
            description = "With members: only those that joined by this invitation.")
    @Nullable
    String invitation;

    @Option(names = "--online", description = "With members: only those that are online.")
    boolean online;

    @Option(names = "--offline", description = "With members: only those that are offline.")
    boolean offline;

    @Option(names = "--banned", description = "With members: only those that are banned.")
    boolean banned;

    @Option(names = "--outdated", description = "With members: only those whose agent is older than the tracker.")
    boolean outdated;

    @Option(names = "--unreachable", description = "With members: only those that the tracker cannot connect to.")
    boolean unreachable;

    /** The query parameters for the tracker's list. */
    Map<String, Object> parameters(@Nullable String site, boolean withVanished) {
        if (online && offline)
            throw CommandFailure.usage("--online cannot be combined with --offline", "leave one of them out");
        Map<String, Object> query = new HashMap<>();
        if (site != null) query.put("site", site);
        if (invitation != null) query.put("invitation", InvitationActions.parseId(invitation));
        if (online || offline) query.put("online", online);
        if (banned) query.put("banned", true);
        if (outdated) query.put("outdated", true);
        if (unreachable) query.put("reachability", "unreachable");
        if (withVanished || banned) query.put("vanished", true);
        return query;
    }
}
