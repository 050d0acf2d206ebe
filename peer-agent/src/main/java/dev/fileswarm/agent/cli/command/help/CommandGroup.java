package dev.fileswarm.agent.cli.command.help;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The tasks by which help groups the commands, each with its commands in order of use. */
@NullMarked
enum CommandGroup {
    GET_STARTED("Get started", "tracker join register demo shell page doctor"),
    SHARE("Share", "offer push import tag untag rm link shares withdraw seed"),
    ROLL_OUT("Roll out", "subscribe subscriptions unsubscribe rollout rollback writers"),
    FIND("Find", "list search ls versions diff search-file search-chunk"),
    DOWNLOAD("Download", "get downloads why pause resume cancel verify"),
    PEOPLE("People", "who message broadcast inbox private block unblock blocks"),
    OPERATE(
            "Operate",
            "status peer gateway service stop limit update logout deregister paths store setdir fingerprint id"),
    /** Takes every command that no other group lists. */
    OTHER("Other", "");

    private final String title;
    private final String names;

    CommandGroup(String title, String names) {
        this.title = title;
        this.names = names;
    }

    String title() {
        return title;
    }

    /** The commands of this group among those that exist. */
    List<String> select(List<String> commands) {
        if (this != OTHER) return listed().filter(commands::contains).toList();
        List<String> grouped = Stream.of(values()).flatMap(CommandGroup::listed).toList();
        return commands.stream()
                .filter(name -> !grouped.contains(name))
                .sorted()
                .toList();
    }

    private Stream<String> listed() {
        return Stream.of(names.split(" "));
    }
}
