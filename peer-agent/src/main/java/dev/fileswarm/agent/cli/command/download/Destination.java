package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.cli.values.MissingPath;
import dev.fileswarm.agent.content.store.SafeFileName;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.store.Umask;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.platform.process.ProcessPaths;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Where {@code get} saves, according to {@code --into} and {@code -o}.
 *
 * @param folder absolute; may not exist yet
 * @param name the name given with {@code -o}; null if each download keeps its own
 * @param isStdout whether the data goes to standard output, so that the folder and name do not apply
 */
@NullMarked
record Destination(Path folder, @Nullable String name, boolean isStdout) {
    /** Fails if the options cannot name a destination. Creates nothing. */
    static Destination of(Surroundings surroundings, @Nullable Path into, @Nullable String output) {
        Path base = surroundings.resolve(into == null ? Path.of("") : into);
        if (meansStdout(output)) return new Destination(base, null, /* isStdout= */ true);
        if (output == null) return onDisk(base, null);
        if (into != null && PathNames.current().isAbsolute(output)) {
            throw CommandFailure.usage(
                    "an absolute path for -o cannot be combined with --into",
                    "leave out --into, or make the path relative");
        }
        if (MissingPath.isUndecodable(output)) throw invalidOutput("the path given for -o is not valid UTF-8");
        if (output.chars().anyMatch(Character::isISOControl))
            throw invalidOutput("the path given for -o contains control characters");
        String last = output.substring(PathNames.current().withSlashes(output).lastIndexOf('/') + 1);
        try {
            if ((last.isEmpty() && !output.isEmpty()) || last.equals(".") || last.equals(".."))
                return onDisk(surroundings.resolve(base.resolve(output)), null);
            SafeFileName.chosen(last);
            return onDisk(
                    Objects.requireNonNull(
                            surroundings.resolve(base.resolve(output)).getParent()),
                    last);
        } catch (StoreException e) {
            throw invalidOutput(e.problem());
        } catch (InvalidPathException e) {
            throw invalidOutput("the path given for -o is invalid: " + e.getReason());
        }
    }

    /** Saving to such a path would replace the file that standard output is redirected to. */
    static boolean meansStdout(@Nullable String output) {
        return output != null && (output.equals("-") || ProcessPaths.namesStandardOutput(output));
    }

    private static Destination onDisk(Path folder, @Nullable String name) {
        Path existing = folder;
        while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS))
            existing = Objects.requireNonNull(existing.getParent());
        if (!Files.isDirectory(existing)) {
            throw new CommandFailure(ErrorCode.NO_SUCH_FOLDER, existing + " is not a folder", "choose another folder");
        }
        Optional<CommandFailure> undecodable = MissingPath.undecodable(folder, ErrorCode.NO_SUCH_FOLDER);
        if (undecodable.isPresent() && !existing.equals(folder)) throw undecodable.get();
        return new Destination(folder, name, /* isStdout= */ false);
    }

    private static CommandFailure invalidOutput(String message) {
        return new CommandFailure(ErrorCode.OUTPUT_NAME_REFUSED, message, "choose another name for -o");
    }

    /**
     * The path to save to. A link under a name that the user has typed is followed. One under a name that another member
     * has chosen is not, since that member could otherwise direct the download out of the folder.
     */
    Path locate(String fileName, boolean isTyped) {
        Path path = name == null ? PathNames.current().locate(folder, fileName) : folder.resolve(fileName);
        if (isStdout || !isTyped || !Files.isSymbolicLink(path)) return path;
        requireNoSpecialFile(path);
        try {
            // Unlike toRealPath, this obeys the kernel's rule against other users' links in folders such as /tmp.
            Files.readAttributes(path, BasicFileAttributes.class);
            Path real = path.toRealPath();
            if (real.getParent() != null) return real;
        } catch (IOException e) {
            // reported below
        }
        throw new CommandFailure(
                ErrorCode.FILE_EXISTS,
                "cannot save to " + path,
                "it is a link whose target does not exist or cannot be used",
                "create its target or mount that disk, or remove the link");
    }

    /** Creates the folder if it is missing, and returns the request with the umask of this command. */
    FetchRequest prepare(FetchRequest request) throws StoreException {
        if (isStdout) return request;
        requireNoSpecialFile(request.target());
        try {
            if (!Files.isDirectory(folder)) Files.createDirectories(folder);
        } catch (IOException e) {
            throw StoreException.of(e, "create", folder);
        }
        Path creatingIn = Files.isDirectory(request.target()) ? request.target() : request.folderPath();
        return Umask.effectiveIn(creatingIn).map(request::withUmask).orElse(request);
    }

    /** A download is renamed to its target, which with {@code --force} would destroy {@code /dev/null}. */
    private static void requireNoSpecialFile(Path target) {
        if (!Files.exists(target) || Files.isRegularFile(target) || Files.isDirectory(target)) return;
        throw new CommandFailure(
                ErrorCode.FILE_EXISTS,
                "cannot save to " + target,
                "it is a device, a pipe or a socket",
                "use -o - and redirect standard output");
    }
}
