package dev.fileswarm.agent.cli.command.help;

import dev.fileswarm.agent.cli.output.Screen;
import dev.fileswarm.agent.platform.Ability;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Model.CommandSpec;

/** Help about more than one command: the program in brief, one topic, or everything. */
@NullMarked
public final class Overview {
    private static final String ONE_COMMAND = "Options and examples of one command: fileswarm help COMMAND";

    private final CommandSpec program;
    private final HelpPage page;

    public Overview(CommandSpec program, Screen screen) {
        this.program = program;
        this.page = new HelpPage(screen);
    }

    /** The main commands and the topics, on one screen of 80 by 24. */
    public String brief() {
        addOpening();
        SequencedMap<String, String> topics = new LinkedHashMap<>();
        for (HelpTopic topic : HelpTopic.values()) topics.put(topic.word(), topic.summary());
        page.heading("Topics");
        page.list(topics);
        page.paragraph("More: fileswarm help TOPIC, fileswarm help COMMAND, fileswarm help --all");
        return page.toString();
    }

    /** The commands of one topic, with their summaries. */
    String of(HelpTopic topic) {
        page.paragraph(topic.summary());
        page.blank();
        page.list(summaries(topic));
        page.blank();
        page.paragraph(ONE_COMMAND);
        return page.toString();
    }

    /** Every command with its summary, the global options and the exit statuses. */
    String full() {
        addOpening();
        page.blank();
        page.field("Usage", "fileswarm COMMAND [options] [arguments]");
        int nameCells = program.subcommands().keySet().stream()
                .mapToInt(String::length)
                .max()
                .orElse(0);
        for (HelpTopic topic : HelpTopic.values()) {
            page.heading(topic.summary());
            page.list(summaries(topic), nameCells);
        }
        page.heading("Global options");
        page.options(program.options());
        page.heading("Exit status");
        page.list(new LinkedHashMap<>(program.usageMessage().exitCodeList()));
        page.blank();
        page.paragraph(ONE_COMMAND);
        return page.toString();
    }

    private void addOpening() {
        page.paragraph(HelpPage.plain(program.usageMessage().description()));
        page.blank();
        SequencedMap<String, String> first = new LinkedHashMap<>();
        first.put("fileswarm join 'LINK'", "Join with the tracker's link");
        first.put("fileswarm sync DIR --with ben,carl", "Work in one folder together");
        first.put("fileswarm push DIR NAME [--watch]", "Publish a folder [at every change]");
        if (Ability.SUBSCRIPTIONS.isAvailable())
            first.put("fileswarm subscribe OWNER/NAME --into DIR", "Keep a copy of it up to date");
        first.put("fileswarm offer FILE [--readers ben]", "Share a file [only with ben]");
        first.put("fileswarm search WORD", "Find files, also inside folders");
        first.put("fileswarm get NAME", "Download a file or folder once");
        first.put("fileswarm page", "Use Fileswarm in a browser");
        page.examples(first);
    }

    private SequencedMap<String, String> summaries(HelpTopic topic) {
        SequencedMap<String, String> summaries = new LinkedHashMap<>();
        for (CommandSpec command : topic.commands(program))
            summaries.put(command.name(), HelpPage.plain(command.usageMessage().description()[0]));
        return summaries;
    }
}
