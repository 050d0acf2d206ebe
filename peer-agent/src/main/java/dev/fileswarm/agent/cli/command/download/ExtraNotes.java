package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.service.download.TreeReport;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.history.Extras;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Names the files that a restored folder has besides those of its version. */
@NullMarked
final class ExtraNotes {
    private static final int MAX_NAMED = 20;

    private ExtraNotes() {}

    static void print(Output output, TreeReport tree, String shownPath) {
        Extras extra = tree.extra();
        if (extra == null || extra.files().count() == 0) return;
        PathList unpublished = extra.unpublished();
        output.warn(describe(tree, extra, shownPath));
        if (unpublished.count() == extra.files().count())
            output.warn("they have not been pushed, so removing them leaves their only copy in history");
        else if (unpublished.count() > 0)
            output.warn("some have not been pushed, so removing them leaves their only copy in history: "
                    + unpublished.names(MAX_NAMED));
        output.note(Advice.of("to remove them: ").and(extra.advice()));
    }

    /** Fails unless {@code --delete} has removed them all. */
    static void requireDeleted(Output output, TreeReport tree, Path target) {
        Extras extra = Objects.requireNonNull(tree.extra(), "the report of a download with --delete");
        if (extra.files().count() == 0) return;
        if (tree.superseded() != null && !output.isJson()) SupersededNotes.print(output, tree.superseded(), target);
        throw new CommandFailure(
                ErrorCode.FILE_EXISTS,
                describe(tree, extra, target.toString()),
                "--delete spares a file that is open or protected, and an unpushed one that history cannot keep",
                Advice.toRepeat("remove them by hand, or close them and repeat the command"));
    }

    private static String describe(TreeReport tree, Extras extra, String folder) {
        return Printable.escaped(folder) + " still has "
                + Count.of(extra.files().count(), "file") + " that " + tree.reference() + " lacks: "
                + extra.files().names(MAX_NAMED);
    }
}
