package dev.fileswarm.agent.cli.process;

import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.platform.process.ProcessPaths;
import dev.fileswarm.agent.platform.process.StandardStreams;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;

/**
 * What a command sees of the machine: streams, environment, folders. Tests give their own.
 *
 * @param in for commands that read data; questions are asked through {@code answers}
 * @param outIsTerminal whether a person reads the answer, and no program
 * @param errIsTerminal whether progress, and colour, may be drawn on {@code err}
 * @param columns the current width of the terminal
 * @param program the program that the command is part of
 */
public record Surroundings(
        PrintStream out,
        PrintStream err,
        InputStream in,
        Answers answers,
        Map<String, String> environment,
        Path userHome,
        Path workingFolder,
        boolean outIsTerminal,
        boolean errIsTerminal,
        IntSupplier columns,
        Program program) {
    private static final int BUFFER_BYTES = 8 * 1024;

    public static Surroundings ofProcess(Program program) {
        StandardStreams streams = StandardStreams.current();
        boolean outIsTerminal = streams.isTerminal(StandardStreams.OUT);
        boolean errIsTerminal = streams.isTerminal(StandardStreams.ERR);
        InputStream in = streams.input();
        PrintStream err = buffered(StandardStreams.ERR);
        return new Surroundings(
                buffered(StandardStreams.OUT),
                err,
                in,
                Answers.from(in, err, errIsTerminal && streams.isTerminal(StandardStreams.IN)),
                System.getenv(),
                Path.of(System.getProperty("user.home")),
                Path.of("").toAbsolutePath(),
                outIsTerminal,
                errIsTerminal,
                new TerminalWidth(outIsTerminal ? StandardStreams.OUT : StandardStreams.ERR, System.getenv()),
                program);
    }

    /** The same machine, with other streams and somebody else to ask. */
    public Surroundings with(PrintStream newOut, PrintStream newErr, Answers newAnswers) {
        return new Surroundings(
                newOut,
                newErr,
                in,
                newAnswers,
                environment,
                userHome,
                workingFolder,
                outIsTerminal,
                errIsTerminal,
                columns,
                program);
    }

    /** The same machine, where no progress is drawn. */
    public Surroundings withoutProgress() {
        return new Surroundings(
                out, err, in, answers, environment, userHome, workingFolder, outIsTerminal, false, columns, program);
    }

    /** The same machine, with output that nobody sees. */
    public Surroundings unseen() {
        PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
        return with(nowhere, nowhere, answers);
    }

    /** A path as the person wrote it, made absolute. As for the kernel, {@code LINK/..} is the parent of the link's target. */
    public Path resolve(Path path) {
        // On Windows, \a and C:a have a root, and still depend on the working folder.
        Path resolved = path.getRoot() == null
                ? workingFolder
                : workingFolder.resolve(path.getRoot()).toAbsolutePath();
        for (Path name : path) {
            if (name.toString().equals("..") && Files.isSymbolicLink(resolved))
                resolved = realPath(resolved).orElse(resolved);
            resolved = resolved.resolve(name).normalize();
        }
        return resolved;
    }

    /** As {@link #resolve}, for a path that the agent opens. In that process, {@code /dev/stdin} would be another file. */
    public Path resolveForAgent(Path path) {
        Path resolved = resolve(path);
        if (!ProcessPaths.isPerProcess(resolved)) return resolved;
        return realPath(resolved)
                .orElseThrow(() -> new CommandFailure(
                        ErrorCode.FILE_NOT_FOUND,
                        path + " is not a file or folder on a disk",
                        "save its data to a file first"));
    }

    /** Whether a path as the person wrote it means another file in the agent's process. */
    public boolean isPerProcess(Path path) {
        return ProcessPaths.isPerProcess(workingFolder.resolve(path));
    }

    private static Optional<Path> realPath(Path path) {
        try {
            return Optional.of(path.toRealPath());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** What holds a separator is a path; the agent does not know this command's folder. */
    public String absoluteIfPath(String file) {
        return PathNames.current().withSlashes(file).contains("/")
                ? resolve(PathNames.current().parse(file)).toString()
                : file;
    }

    private static PrintStream buffered(int number) {
        return new ProcessOutput(
                new BufferedOutputStream(StandardStreams.current().output(number), BUFFER_BYTES), number);
    }
}
