package dev.fileswarm.agent.cli.command.shell;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.command.people.NoticeText;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.platform.process.LocalZone;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.event.NoticeEntry;
import dev.fileswarm.agent.service.event.NoticeLines;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Notices as a shell prints them: one line each, whatever somebody wrote into it. */
final class ShellNotices {
    private static final Duration OLD = Duration.ofMinutes(1);
    private static final DateTimeFormatter DAY_AND_TIME = DateTimeFormatter.ofPattern("dd MMM HH:mm");

    private static final int MAX_NAMED = 3;

    private final Output output;

    ShellNotices(Output output) {
        this.output = output;
    }

    /** Shows a person several past uploads as one line, and returns the numbers of the notices that it stands for. */
    List<Long> sumUpUploads(List<NoticeEntry> unread) {
        List<Long> numbers = new ArrayList<>();
        Set<String> files = new TreeSet<>();
        Set<String> machines = new TreeSet<>();
        for (NoticeEntry entry : unread) {
            switch (entry.notice()) {
                case Notice.ServeStarted started -> {
                    files.add(started.file());
                    machines.add(started.peer());
                }
                case Notice.ServeFinished finished -> {
                    files.add(finished.file());
                    machines.add(finished.peer());
                }
                default -> {
                    continue;
                }
            }
            numbers.add(entry.number());
        }
        if (!output.isForPerson() || numbers.size() <= 2) return List.of(); // one upload has two notices
        output.note("earlier uploads: " + named(files, "file") + " to " + named(machines, "machine"));
        return numbers;
    }

    private static String named(Set<String> names, String noun) {
        return names.size() > MAX_NAMED ? Count.of(names.size(), noun) : Printable.excerpt(String.join(", ", names));
    }

    void show(NoticeEntry entry) {
        if (isOwnDeed(entry.notice())) return;
        Advice told = NoticeLines.of(entry.notice());
        // A second line of a message could look like anybody's.
        String line = Printable.of(entry.notice().isTalk() ? told.text() : output.render(told));
        boolean isOld = entry.at().isBefore(Instant.now().minus(OLD));
        if (isOld) line = DAY_AND_TIME.format(LocalZone.at(entry.at())) + "  " + line;
        if (entry.notice().isTalk()) {
            output.line(line);
            output.event(NoticeText.typeOf(entry.notice()), NoticeText.fieldsOf(entry));
        } else {
            output.note(line);
        }
    }

    /** What a command of this home did has been told as its answer. */
    private static boolean isOwnDeed(Notice notice) {
        return switch (notice) {
            case Notice.PrivateOpened opened -> !opened.byThem();
            case Notice.PrivateClosed closed -> !closed.byThem() && closed.why().isEmpty();
            default -> false;
        };
    }
}
