package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.layout.OwnFiles;
import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.Answers;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Keeps {@code offer DIR}, which offers single files under their base names, from surprising anyone who meant the folder. */
@NullMarked
final class FolderOffers {
    private final Command command;
    private long links;
    private long dotFiles;
    private long ownFiles;

    FolderOffers(Command command) {
        this.command = command;
    }

    /** Asks a person whether to push the folder instead. Scripts, and the end of the input, get no push. */
    boolean prefersPush(Path folder) {
        Answers answers = command.surroundings().answers();
        if (!answers.isPerson() || command.output().isJson()) return false;
        String question = Printable.escaped(folder.toString())
                + " is a folder. \"offer\" shares its files one by one, without their paths.\nPush it as a whole instead? [Y/n] ";
        while (true) {
            Optional<String> answer = answers.ask(question).map(text -> text.toLowerCase(Locale.ROOT));
            if (answer.isEmpty())
                throw new CommandFailure(ErrorCode.INTERRUPTED, "no answer; nothing was shared", Advice.NONE);
            if (Set.of("", "y", "yes").contains(answer.get())) return true;
            if (Set.of("n", "no").contains(answer.get())) return false;
            question = "Answer y or n: ";
        }
    }

    /** Says what offering the files of a folder loses. */
    void explain(Path folder) {
        links = 0;
        dotFiles = 0;
        ownFiles = 0;
        countLeftOut(folder);
        command.output()
                .note(Advice.of("offering the files in " + Printable.escaped(folder.toString())
                                + " under their base names: paths are dropped, and " + Count.of(links, "link") + " and "
                                + Count.of(dotFiles, "dot-file") + " are left out. To share the folder as a whole: ")
                        .command("push " + ShellWord.of(folder.toString())));
        if (ownFiles > 0) command.output().note("left out " + Count.of(ownFiles, "path") + " (Fileswarm's own files)");
    }

    private void countLeftOut(Path folder) {
        try (DirectoryStream<Path> children = Files.newDirectoryStream(folder)) {
            for (Path child : children) {
                if (String.valueOf(child.getFileName()).startsWith(".")) dotFiles++;
                else if (Files.isSymbolicLink(child)) links++;
                else if (OwnFiles.isOne(child)) ownFiles++;
                else if (Files.isDirectory(child)) countLeftOut(child);
            }
        } catch (IOException | DirectoryIteratorException e) {
            // The agent reports a folder that cannot be read.
        }
    }
}
