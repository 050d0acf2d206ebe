package dev.fileswarm.agent.cli.command.help;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The tasks by which help groups the commands, each with its commands in order of use. No topic has a command's name. */
@NullMarked
enum HelpTopic {
    SETUP("Start a tracker, join it and check this machine", "tracker admin join register service doctor demo store"),
    ARTIFACTS(
            "Publish, inspect and tag versions of folders",
            "push sync import versions ls diff tag untag rm writers readers"),
    ROLLOUTS(
            "Keep machines at a version, with canaries and rollbacks",
            "subscribe subscriptions unsubscribe attach rollout rollback"),
    TRANSFERS(
            "Download, mount, pause, limit and verify", "get mount downloads why pause resume cancel limit verify id"),
    FILES("Offer and find single files", "offer seed shares withdraw setdir list search search-file search-chunk"),
    WEB("Use Fileswarm from a browser or over HTTP", "page gateway link"),
    CHAT("Find, message and block other machines", "who message broadcast inbox private block unblock blocks"),
    AGENT("Manage this machine's agent and identity", "status peer stop update fingerprint paths logout deregister"),
    /** Takes every command that no other topic lists. */
    TOOLS("The shell, completion and other tools", "");

    private final String summary;
    private final String names;

    HelpTopic(String summary, String names) {
        this.summary = summary;
        this.names = names;
    }

    static Optional<HelpTopic> of(String word) {
        return Stream.of(values()).filter(topic -> topic.word().equals(word)).findFirst();
    }

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    String summary() {
        return summary;
    }

    /** The commands of this topic among those of the program. */
    List<CommandSpec> commands(CommandSpec program) {
        Stream<String> words = listed();
        if (this == TOOLS) {
            List<String> taken = Stream.of(values()).flatMap(HelpTopic::listed).toList();
            words = program.subcommands().values().stream()
                    .map(CommandLine::getCommandName)
                    .filter(name -> !taken.contains(name))
                    .distinct()
                    .sorted();
        }
        return words.flatMap(word -> Stream.ofNullable(program.subcommands().get(word)))
                .map(CommandLine::getCommandSpec)
                .toList();
    }

    private Stream<String> listed() {
        return Stream.of(names.split(" "));
    }
}
