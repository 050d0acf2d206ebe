package dev.fileswarm.agent.cli.command.help;

import dev.fileswarm.agent.cli.output.Screen;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** The help of the whole program. Both forms open with the commands that a newcomer needs. */
@NullMarked
public final class Overview {
    private final CommandSpec program;
    private final HelpPage page;
    private final List<String> commands;

    private Overview(CommandSpec program, Screen screen) {
        this.program = program;
        this.page = new HelpPage(screen);
        this.commands = program.subcommands().values().stream()
                .map(CommandLine::getCommandName)
                .distinct()
                .toList();
    }

    /** The names of the commands, on one screen of 80 by 24. */
    public static String brief(CommandSpec program, Screen screen) {
        Overview overview = new Overview(program, screen);
        overview.addOpening();
        overview.addNames();
        return overview.page.toString();
    }

    /** Every command with its summary, the global options and the exit statuses. */
    public static String full(CommandSpec program, Screen screen) {
        Overview overview = new Overview(program, screen);
        overview.addOpening();
        overview.addSummaries();
        overview.addReference();
        return overview.page.toString();
    }

    private void addOpening() {
        page.paragraph(HelpPage.plain(program.usageMessage().description()));
        page.blank();
        SequencedMap<String, String> first = new LinkedHashMap<>();
        first.put("fileswarm join 'LINK'", "Join with the link that \"fileswarm tracker\" prints");
        first.put("fileswarm offer FILE", "Share a file");
        first.put("fileswarm get FILE", "Download a file that a peer shares");
        page.list(first);
        page.blank();
        page.field("Usage", "fileswarm COMMAND [options] [arguments]");
    }

    private void addNames() {
        SequencedMap<String, String> groups = new LinkedHashMap<>();
        for (CommandGroup group : CommandGroup.values()) {
            groups.put(group.title(), String.join(", ", group.select(commands)));
        }
        page.heading("Commands");
        page.list(groups);
        page.blank();
        page.paragraph("Options and examples of one command: fileswarm help COMMAND");
        page.paragraph("Summaries, global options and exit statuses: fileswarm help --all");
    }

    private void addSummaries() {
        int nameCells = commands.stream().mapToInt(String::length).max().orElse(0);
        for (CommandGroup group : CommandGroup.values()) {
            SequencedMap<String, String> summaries = new LinkedHashMap<>();
            for (String name : group.select(commands)) summaries.put(name, summary(name));
            page.heading(group.title());
            page.list(summaries, nameCells);
        }
    }

    private String summary(String command) {
        CommandSpec spec =
                Objects.requireNonNull(program.subcommands().get(command)).getCommandSpec();
        return HelpPage.plain(spec.usageMessage().description()[0]);
    }

    private void addReference() {
        page.heading("Global options");
        page.options(program.options());
        page.heading("Exit status");
        page.list(new LinkedHashMap<>(program.usageMessage().exitCodeList()));
        page.blank();
        page.paragraph("Options and examples of one command: fileswarm help COMMAND");
    }
}
