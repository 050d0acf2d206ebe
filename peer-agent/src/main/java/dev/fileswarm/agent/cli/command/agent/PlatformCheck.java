package dev.fileswarm.agent.cli.command.agent;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Platform;
import dev.fileswarm.agent.platform.mounts.FuseSetup;
import dev.fileswarm.agent.platform.usage.FileUsage;
import dev.fileswarm.agent.tracker.http.ConnectFailures;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The checks of {@code doctor} that depend on the operating system: the platform in use, and the guards that it lacks. */
@NullMarked
record PlatformCheck(Platform platform, FileUsage usage) {
    private static final String GUARD = "guard";

    /** What Fileswarm can miss without an ability, and how the user can make up for it. */
    private record Gap(Ability ability, String what, String why, String whatToTry) {}

    private static final List<Gap> GAPS = List.of(
            new Gap(
                    Ability.MAPPED_FILES,
                    "get can replace a file that a program writes through a memory map",
                    "lsof shows such a writer only while it keeps the file open",
                    "close such programs before you update their files"),
            new Gap(
                    Ability.ACCESS_LISTS,
                    "a file that get replaces loses its access control list",
                    "Java cannot read those lists on this platform",
                    "set an inherited list on the folder instead"),
            new Gap(
                    Ability.PROCESS_DETAILS,
                    "subscribe --run does not wait until the former server's port is free",
                    "this platform does not show the sockets of other processes",
                    "start the server with exec, so that it is the only process"));

    private static final List<Gap> GAPS_OF_WINDOWS = List.of(
            new Gap(
                    Ability.MAPPED_FILES,
                    "a push can miss what a program has written through a memory map",
                    "Windows may leave the times of such a file as they are",
                    "close the program, and push with --rehash"),
            new Gap(
                    Ability.FILE_MODES,
                    "a push does not warn of a file that fewer accounts may read than its folder",
                    "access control lists are not compared",
                    "list such files in .fileswarmignore"),
            new Gap(
                    Ability.SYMBOLIC_LINKS,
                    "the symbolic links of a folder are not created here",
                    "Windows reserves that for administrators; a push keeps them",
                    "open the files that they lead to"));

    static PlatformCheck current() {
        return new PlatformCheck(Platform.current(), FileUsage.current());
    }

    /** None of them is a problem, because Fileswarm works without these guards. */
    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>(List.of(Finding.fine("platform", platform.toString())));
        usage.problem()
                .ifPresent(problem -> findings.add(Finding.caution(
                        GUARD,
                        "get and sync may refuse to replace files, and subscriptions keep their old versions",
                        problem,
                        FileUsage.REMEDY)));
        for (Gap gap : platform == Platform.WINDOWS ? GAPS_OF_WINDOWS : GAPS) {
            if (!platform.has(gap.ability()))
                findings.add(Finding.caution(GUARD, gap.what(), gap.why(), gap.whatToTry()));
        }
        return findings;
    }

    /** Only {@code mount} needs FUSE, and only Linux can have it. */
    Optional<Finding> ofFuse() {
        if (!platform.has(Ability.MOUNT_TABLE)) return Optional.empty();
        return Optional.of(FuseSetup.findLack()
                .map(lack -> Finding.caution("fuse", "the command mount does not work here", lack.why(), lack.remedy()))
                .orElseGet(() -> Finding.fine("fuse", "installed, so folders can be mounted")));
    }

    /** For an agent whose tracker this command has just reached. macOS allows that to a terminal, and can deny it to a service. */
    static Optional<Finding> ofAgentWithoutRoute(Platform platform, String trackerState) {
        if (!trackerState.contains(ConnectFailures.NO_ROUTE)) return Optional.empty();
        return Optional.of(Finding.wrong(
                Reachability.ABOUT,
                "this command reaches the tracker, but the agent does not",
                "the agent gets \"" + ConnectFailures.NO_ROUTE + "\"",
                ConnectFailures.adviceWithoutRoute(platform)));
    }
}
