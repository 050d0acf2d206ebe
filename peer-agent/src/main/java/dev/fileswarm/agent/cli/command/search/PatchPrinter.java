package dev.fileswarm.agent.cli.command.search;

import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.output.Style;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.history.TextPatch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads the two sides of changed files, and prints their unified diffs. */
@NullMarked
record PatchPrinter(Invocation invocation, AgentService agent, FetchOptions options, boolean isFromHistory) {
    /** Empty for a binary or very large file. Both entries have their paths in their whole trees. */
    Optional<String> patchOf(EntryPair change, ArtifactVersion before, ArtifactVersion after)
            throws AgentException, IOException, InterruptedException {
        if (change.former() instanceof TreeEntry.File former
                && change.next() instanceof TreeEntry.File next
                && former.content().equals(next.content())) return Optional.of(TextPatch.of(change, "", ""));
        if (isTooLarge(change.former()) || isTooLarge(change.next())) return Optional.empty();
        Optional<String> formerText = textOf(change.former(), before);
        return formerText.isEmpty()
                ? formerText
                : textOf(change.next(), after).map(text -> TextPatch.of(change, formerText.get(), text));
    }

    private static boolean isTooLarge(@Nullable TreeEntry entry) {
        return entry instanceof TreeEntry.File file && file.sizeBytes() > TextPatch.MAX_FILE_BYTES;
    }

    private Optional<String> textOf(@Nullable TreeEntry entry, ArtifactVersion version)
            throws AgentException, IOException, InterruptedException {
        if (entry instanceof TreeEntry.Link link) return Optional.of(link.target());
        if (!(entry instanceof TreeEntry.File file) || file.sizeBytes() == 0) return Optional.of("");
        FetchRequest request = FetchRequest.toStream(version, file.path(), options);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        if (isFromHistory) agent.history().stream(request, bytes);
        else
            agent.stream(request, bytes, event -> {
                if (event instanceof AgentEvent.Note note) invocation.output().note(note.text());
            });
        return TextPatch.asText(bytes.toByteArray());
    }

    /** A terminal gets colours and no control characters, and a pipe the exact bytes. */
    void print(String patch) {
        if (!invocation.surroundings().outIsTerminal()) {
            invocation.surroundings().out().writeBytes(patch.getBytes(StandardCharsets.UTF_8));
            invocation.output().requireWritten();
            return;
        }
        patch.lines().forEach(line -> invocation.output().line(styleOf(line).of(line.replace("\t", "    "))));
    }

    private static Style styleOf(String line) {
        if (line.startsWith("+")) return Style.SUCCESS;
        if (line.startsWith("-")) return Style.ERROR;
        return line.startsWith(" ") ? Style.PLAIN : Style.FAINT;
    }
}
