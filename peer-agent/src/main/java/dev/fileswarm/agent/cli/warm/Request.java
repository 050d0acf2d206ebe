package dev.fileswarm.agent.cli.warm;

import dev.fileswarm.agent.artifact.WriterKey;
import dev.fileswarm.agent.cli.access.JoinEnvironment;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.cli.values.MissingPath;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A command line and its client's surroundings. The environment may hold secrets, so a request is never logged or stored. */
record Request(
        String calledAs,
        String userHome,
        String workingFolder,
        String umask,
        boolean outIsTerminal,
        boolean errIsTerminal,
        boolean isPerson,
        List<String> arguments,
        Map<String, String> environment) {
    private static final List<String> LOOKUPS = List.of(
            "diff", "downloads", "list", "ls", "search", "shares", "status", "subscriptions", "versions", "who");

    /** These neither read their input, start programs, lock files nor need much memory. {@code packaging/lib/launch.sh} has the same list. */
    static final List<String> COMMANDS = Stream.concat(
                    LOOKUPS.stream(), Stream.of("get", "pull", "push", "rollback", "rollout"))
            .sorted()
            .toList();

    /** A wait outlives the agent, and only {@code push} hands its wait back to the client. */
    private static final String WAIT_OPTION = "--(wait|watch)(=.*)?";

    private static final String COLD_ARGUMENT = String.join(
            "|",
            "--system(=.*)?", // starts a program
            "--(dry-run|limit|patch)(=.*)?", // may need much memory
            "--(keep|rollback-on-failure|wait-copies)(=.*)?", // must outlive the agent
            ".*(dev/(fd|std|tty)|proc/(thread-)?self).*"); // another file in each process

    static Request of(Surroundings client, List<String> arguments) throws IOException {
        return new Request(
                client.program().calledAs(),
                client.userHome().toString(),
                client.workingFolder().toString(),
                ProcessTraits.umask(),
                client.outIsTerminal(),
                client.errIsTerminal(),
                client.answers().isPerson(),
                arguments,
                client.environment());
    }

    /** Whether the command is safe in the agent, and behaves there as in its own process. */
    boolean canRunInAgent() throws IOException {
        String command = GlobalOptions.commandWord(arguments);
        return command != null
                && COMMANDS.contains(command)
                && (command.equals("push") || !hasArgument(WAIT_OPTION))
                && (!List.of("get", "pull", "push").contains(command) || umask.equals(ProcessTraits.umask()))
                && !hasArgument(COLD_ARGUMENT)
                && !MissingPath.isUndecodable(workingFolder)
                && !environment.containsKey(WriterKey.VARIABLE)
                && !environment.containsKey(JoinEnvironment.LINK);
    }

    /** Whether the command changes nothing in the agent's process before its first checkpoint. */
    boolean isRepeatable() {
        String command = GlobalOptions.commandWord(arguments);
        return command != null
                && switch (command) {
                    case "get", "pull" -> true;
                    case "rollout" -> !hasArgument("(?i)start");
                    default -> LOOKUPS.contains(command);
                };
    }

    private boolean hasArgument(String pattern) {
        return arguments.stream().anyMatch(Pattern.compile(pattern).asMatchPredicate());
    }

    List<String> encode() {
        List<String> fields = new ArrayList<>(List.of(calledAs, userHome, workingFolder, umask));
        fields.add(Boolean.toString(outIsTerminal));
        fields.add(Boolean.toString(errIsTerminal));
        fields.add(Boolean.toString(isPerson));
        fields.add(Integer.toString(arguments.size()));
        fields.addAll(arguments);
        environment.forEach((name, value) -> fields.addAll(List.of(name, value)));
        return fields;
    }

    static Request decode(List<String> encoded) {
        Iterator<String> fields = encoded.iterator();
        return new Request(
                fields.next(),
                fields.next(),
                fields.next(),
                fields.next(),
                Boolean.parseBoolean(fields.next()),
                Boolean.parseBoolean(fields.next()),
                Boolean.parseBoolean(fields.next()),
                Stream.generate(fields::next)
                        .limit(Integer.parseInt(fields.next()))
                        .toList(),
                pairs(fields));
    }

    private static Map<String, String> pairs(Iterator<String> fields) {
        Map<String, String> pairs = new HashMap<>();
        while (fields.hasNext()) pairs.put(fields.next(), fields.next());
        return pairs;
    }
}
