package dev.fileswarm.agent.cli.command.admin;

import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.CommandGroup;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The operator's actions, and the options that all of them take. */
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
            "  fileswarm admin ban laptop-7",
            "  fileswarm admin unban laptop-7",
            "  fileswarm admin remove web-2",
            "  fileswarm admin invite --replace anna",
            "  fileswarm admin writer disable anna/model ci",
            "  fileswarm admin prune anna/model --keep 5",
            "  fileswarm admin log web-1"
        })
public final class AdminCommand extends CommandGroup {
    @Option(
            names = "--token-file",
            paramLabel = "FILE",
            scope = ScopeType.INHERIT,
            description = "Read the operator token from this file.")
    @Nullable
    Path tokenFile;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            scope = ScopeType.INHERIT,
            description = "Take the token and the address from this tracker's data folder.")
    @Nullable
    Path dataFolder;

    @Override
    public List<Command> actions() {
        return List.of(
                new InviteAction(),
                new InvitationActions.Listing(),
                new InvitationActions.Revoke(),
                new MemberListing(),
                new MemberActions.Group(),
                new MemberActions.Ban(),
                new MemberActions.Unban(),
                new MemberActions.Remove(),
                new ArtifactActions.Writer(),
                new ArtifactActions.Prune(),
                new LogAction());
    }
}
