package dev.fileswarm.agent.cli.command.people;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.platform.process.LocalZone;
import dev.fileswarm.agent.service.event.Notice;
import dev.fileswarm.agent.service.event.NoticeEntry;
import dev.fileswarm.agent.service.event.NoticeLines;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** A notice as a line with its time, and as JSON. */
public final class NoticeText {
    private static final DateTimeFormatter TODAY = DateTimeFormatter.ofPattern("HH:mm");
    private static final DateTimeFormatter EARLIER = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

    private NoticeText() {}

    static String of(NoticeEntry entry, Output output) {
        Advice line = NoticeLines.of(entry.notice());
        return timeOf(entry) + "  " + Printable.of(output.render(line));
    }

    /** Such as {@code peer-came}. */
    public static String typeOf(Notice notice) {
        return notice.getClass()
                .getSimpleName()
                .replaceAll("(?<=[a-z])(?=[A-Z])", "-")
                .toLowerCase(Locale.ROOT);
    }

    public static Map<String, Object> fieldsOf(NoticeEntry entry) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("number", entry.number());
        fields.put("at", entry.at());
        fields.putAll(RecordFields.of((Record) entry.notice()));
        return fields;
    }

    private static String timeOf(NoticeEntry entry) {
        ZonedDateTime at =
                LocalZone.at(entry.notice() instanceof Notice.Message message ? message.sentAt() : entry.at());
        boolean isToday = at.toLocalDate().equals(LocalZone.at(Instant.now()).toLocalDate());
        return (isToday ? TODAY : EARLIER).format(at);
    }
}
