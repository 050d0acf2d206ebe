package dev.fileswarm.agent.cli.command.search;

import dev.fileswarm.agent.base.text.Utf8;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.command.search.PatchGaps.Reason;
import dev.fileswarm.agent.cli.output.Style;
import dev.fileswarm.agent.content.tree.EntryPair;
import dev.fileswarm.agent.content.tree.TreeDiff;
import dev.fileswarm.agent.content.tree.TreeEntry;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.history.TextPatch;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads the two sides of changed files, and prints their unified diffs. */
@NullMarked
record PatchPrinter(Invocation invocation, AgentService agent, FetchOptions options, boolean isFromHistory) {
    private static final byte[] NOTHING = {};

    /** Prints a change with its patch, and returns why it has none, if so. With {@code --json}, the patch joins the change's fields. */
    Optional<Reason> print(
            TreeDiff.Change change, Map<String, Object> fields, ArtifactVersion before, ArtifactVersion after)
            throws AgentException, IOException, InterruptedException {
        EntryPair pair = change.kind() == TreeDiff.Kind.REMOVED
                ? new EntryPair(change.entry(), null)
                : new EntryPair(change.previous(), change.entry());
        if (pair.former() instanceof TreeEntry.File former
                && pair.next() instanceof TreeEntry.File next
                && former.content().equals(next.content())) return print(TextPatch.of(pair, NOTHING, NOTHING), fields);
        if (isTooLarge(pair.former()) || isTooLarge(pair.next())) return omit(change, Reason.LARGE, fields);
        try {
            byte[] former = read(pair.former(), before);
            if (!TextPatch.isText(former)) return omit(change, Reason.BINARY, fields);
            byte[] next = read(pair.next(), after);
            return TextPatch.isText(next)
                    ? print(TextPatch.of(pair, former, next), fields)
                    : omit(change, Reason.BINARY, fields);
        } catch (AgentException e) {
            if (!e.is(ErrorCode.NOT_IN_HISTORY)) throw e;
            return omit(change, Reason.MISSING, fields);
        }
    }

    private static boolean isTooLarge(@Nullable TreeEntry entry) {
        return entry instanceof TreeEntry.File file && file.sizeBytes() > TextPatch.MAX_FILE_BYTES;
    }

    private byte[] read(@Nullable TreeEntry entry, ArtifactVersion version)
            throws AgentException, IOException, InterruptedException {
        if (entry instanceof TreeEntry.Link link) return link.target().getBytes(StandardCharsets.UTF_8);
        if (!(entry instanceof TreeEntry.File file) || file.sizeBytes() == 0) return NOTHING;
        FetchRequest request = FetchRequest.toStream(version, file.path(), options);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        if (isFromHistory) agent.history().stream(request, bytes);
        else
            agent.stream(request, bytes, event -> {
                if (event instanceof AgentEvent.Note note) invocation.output().note(note.text());
            });
        return bytes.toByteArray();
    }

    private Optional<Reason> print(byte[] patch, Map<String, Object> fields) {
        if (invocation.output().isJson()) {
            if (Utf8.isValid(patch)) fields.put("patch", new String(patch, StandardCharsets.UTF_8));
            else fields.put("patchBase64", Base64.getEncoder().encodeToString(patch));
            invocation.output().event("change", fields);
        } else {
            write(patch);
        }
        return Optional.empty();
    }

    private Optional<Reason> omit(TreeDiff.Change change, Reason reason, Map<String, Object> fields) {
        if (invocation.output().isJson()) {
            fields.put("omitted", DiffCommand.word(reason));
            invocation.output().event("change", fields);
        } else {
            String comment = "# " + (reason == Reason.MISSING ? "missing" : "binary or large") + " file "
                    + DiffCommand.word(change.kind()) + ": "
                    + TreePaths.quote(change.entry().path()) + "\n";
            write(comment.getBytes(StandardCharsets.UTF_8));
            write(TextPatch.ofOmitted(change.entry().path()));
        }
        return Optional.of(reason);
    }

    /** A terminal gets colours and no control characters, and a pipe the exact bytes. */
    private void write(byte[] patch) {
        if (!invocation.surroundings().outIsTerminal()) {
            invocation.surroundings().out().writeBytes(patch);
            invocation.output().requireWritten();
            return;
        }
        new String(patch, StandardCharsets.UTF_8)
                .lines()
                .forEach(line -> invocation.output().line(styleOf(line).of(line.replace("\t", "    "))));
    }

    private static Style styleOf(String line) {
        if (line.startsWith("+")) return Style.SUCCESS;
        if (line.startsWith("-")) return Style.ERROR;
        return line.startsWith(" ") ? Style.PLAIN : Style.FAINT;
    }
}
