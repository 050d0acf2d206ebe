package dev.fileswarm.agent.people;

import dev.fileswarm.agent.content.store.PlainFiles;
import dev.fileswarm.agent.platform.process.LocalZone;
import dev.fileswarm.agent.service.LookupService.OfferedFile;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.offer.FileRow;
import dev.fileswarm.protocol.content.ContentId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The error for an argument that means several offered files, with what tells them apart. */
@NullMarked
final class AmbiguousFiles {
    static final int MAX_LISTED = 10;

    private static final int SHORT_ID_DIGITS = 12;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    private AmbiguousFiles() {}

    static AgentException failure(String text, List<OfferedFile> files, List<FileRow> offers) {
        StringBuilder message = new StringBuilder("\"" + text + "\" matches " + files.size() + " different files:");
        for (OfferedFile file : files.subList(0, Math.min(files.size(), MAX_LISTED))) {
            message.append("\n    " + shortId(file, files) + "  "
                    + PlainFiles.size(ContentId.parse(file.content()).sizeBytes()));
            if (file.name() != null && !file.name().equals(text)) message.append("  " + file.name());
            offers.stream()
                    .filter(offer -> offer.content().equals(file.content()))
                    .findFirst()
                    .ifPresent(offer -> message.append("  " + origin(offer)));
        }
        if (files.size() > MAX_LISTED) message.append("\n    ...");
        return ErrorCode.AMBIGUOUS.exception(message.toString(), "use one of these ids instead");
    }

    /** The same bytes in other chunks have an id that differs only at its end. */
    private static String shortId(OfferedFile file, List<OfferedFile> files) {
        String prefix = file.content().substring(0, SHORT_ID_DIGITS);
        long matches = files.stream()
                .filter(other -> other.content().startsWith(prefix))
                .count();
        return matches == 1 ? prefix : file.content();
    }

    private static String origin(FileRow offer) {
        String owner = "offered by " + offer.owner();
        return offer.offeredAt() == null ? owner : owner + ", " + TIME.format(LocalZone.at(offer.offeredAt()));
    }
}
