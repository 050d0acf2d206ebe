package dev.fileswarm.agent.cli.command.people;

import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.service.PeopleService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.event.NoticeEntry;
import dev.fileswarm.agent.service.event.NoticeLines;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Option;

@CommandLine.Command(
        name = "inbox",
        description = "Show unread messages",
        footer = {
            "",
            "Also shows news, such as guests' uploads and colleagues' pushes, and warnings, such as a watch that is held. Everything shown is marked as read. Starts the agent if needed.",
            "",
            "Examples:",
            "  fileswarm inbox",
            "  fileswarm inbox --follow",
            "  fileswarm inbox --all"
        })
public final class InboxCommand extends Command {
    @Option(names = "--follow", description = "Wait for new messages until Ctrl-C.")
    boolean follow;

    @Option(names = "--all", description = "Include notices about machines, the tracker and uploads.")
    boolean all;

    private int count;
    private boolean hasNotes;

    @Override
    protected ExitStatus run() throws IOException, AgentException, InterruptedException {
        PeopleService people = agent().start().people();
        people.refresh();
        if (follow) new NoticeFollower(people).follow(entry -> show(people, entry));
        for (NoticeEntry entry : people.unread()) show(people, entry);
        if (count == 0 && (!hasNotes || output().isJson())) output().note("no unread messages");
        output().result(Map.of("count", count));
        return ExitStatus.OK;
    }

    private void show(PeopleService people, NoticeEntry entry) throws AgentException, IOException {
        if (!all && !entry.notice().isForInbox()) return;
        if (entry.notice() instanceof Notice.Note note && !all && !output().isForPerson()) {
            // A program gets such rows only with --all.
            if (note.isNews() && !output().isJson()) output().news(NoticeText.of(entry, output()));
            else output().warn(NoticeLines.of(note));
            hasNotes = true;
        } else {
            output().line(NoticeText.of(entry, output()));
            output().event(NoticeText.typeOf(entry.notice()), NoticeText.fieldsOf(entry));
            count++;
        }
        output().requireWritten();
        people.markRead(List.of(entry.number()));
    }
}
