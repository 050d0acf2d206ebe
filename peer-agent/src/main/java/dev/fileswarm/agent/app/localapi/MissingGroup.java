package dev.fileswarm.agent.app.localapi;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Explains "permission denied" from an agent that started before its account joined a group. */
@NullMarked
final class MissingGroup {
    private MissingGroup() {}

    /** Replaces the advice if a path lies in a folder of a group that only the caller has. */
    static AgentException advise(AgentException failure, List<Path> paths, long agentPid) {
        if (!failure.is(ErrorCode.NO_PERMISSION)) return failure;
        try {
            String agent = Long.toString(agentPid);
            if (!ids("self", "Uid").equals(ids(agent, "Uid"))) return failure;
            Set<String> missing = ids("self", "Gid|Groups");
            missing.removeAll(ids(agent, "Gid|Groups"));
            for (Path path : paths) {
                for (Path step = path; step != null; step = step.getParent()) {
                    if (Files.exists(step) && missing.contains(String.valueOf(Files.getAttribute(step, "unix:gid"))))
                        return failure.reworded(String.valueOf(failure.getMessage()), restartForGroupOf(step));
                }
            }
        } catch (IOException e) {
            // without /proc, the groups are unknown
        }
        return failure;
    }

    private static Advice restartForGroupOf(Path path) throws IOException {
        String group =
                Files.readAttributes(path, PosixFileAttributes.class).group().getName();
        return Advice.of("the agent started without your group " + group + "; restart its service, or first run: ")
                .command("stop");
    }

    /** Returns the numbers in the lines of a process's status whose names match. */
    private static Set<String> ids(String process, String namePattern) throws IOException {
        Set<String> ids = new HashSet<>();
        for (String line : Files.readAllLines(Path.of("/proc", process, "status"))) {
            List<String> words = List.of(line.strip().split("[:\\s]+", -1));
            if (words.getFirst().matches(namePattern)) ids.addAll(words.subList(1, words.size()));
        }
        return ids;
    }
}
