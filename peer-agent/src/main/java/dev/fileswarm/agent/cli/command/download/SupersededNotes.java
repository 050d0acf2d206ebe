package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.history.Superseded;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Says what an update has replaced or removed, and how to get it back. */
@NullMarked
final class SupersededNotes {
    private static final int MAX_NAMED = 10;
    private static final int ID_DIGITS = 12;

    private SupersededNotes() {}

    static void print(Output output, Superseded files, Path target) {
        if (files.replaced().count() > 0)
            output.note("replaced " + files.replaced().names(MAX_NAMED));
        if (files.removed().count() > 0)
            output.note("removed " + files.removed().names(MAX_NAMED));
        if (files.setAside().count() > 0)
            output.note(
                    "kept yours as " + files.setAside().names() + "; pushes leave such a file out until you rename it");
        files.discarded().entrySet().stream()
                .limit(MAX_NAMED)
                .forEach(edit -> output.note(Advice.of("to get your " + TreePaths.quote(edit.getKey()) + " back: ")
                        .command("get --history " + edit.getValue().substring(0, ID_DIGITS)
                                + saveAs("my-", edit.getKey()))));
        if (files.discarded().size() > MAX_NAMED)
            output.note(Advice.of("the other discarded edits are listed by: ").command("versions OWNER/NAME/"));
        String former = files.former();
        if (former == null) return;
        Stream.concat(files.removed().paths().stream(), files.replaced().paths().stream())
                .filter(path -> !files.notKept().paths().contains(path)
                        && !files.discarded().containsKey(path)
                        && files.setAside().count() == 0)
                .findFirst()
                .ifPresent(path -> output.note(Advice.of("to get a former file back: ")
                        .command("get --history "
                                + ShellWord.printable(Files.isDirectory(target) ? former + "/" + path : former)
                                + saveAs("old-", path))));
    }

    private static String saveAs(String prefix, String path) {
        String name = prefix + TreePaths.name(path);
        // -o refuses a name that this system cannot store as it is.
        if (PathNames.current().problemWith(name).isPresent()) name = name.replaceAll("[^\\p{L}\\p{N}.]|\\.$", "-");
        return " -o " + ShellWord.printable(name);
    }
}
