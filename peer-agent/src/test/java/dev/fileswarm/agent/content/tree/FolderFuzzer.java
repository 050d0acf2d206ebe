package dev.fileswarm.agent.content.tree;

import dev.fileswarm.agent.content.store.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** Changes a folder in the ways that people and programs do. It uses few names, so that the changes run into each other. */
public final class FolderFuzzer {
    private static final List<String> NAMES = List.of("a", "b", "c", "d", "a.b", "é", "x.log", "id_rsa");

    private final Random random;
    private int count;

    public FolderFuzzer(long seed) {
        this.random = new Random(seed);
    }

    /** Writes three levels of folders with files and links. */
    public static void fill(Path root) throws IOException {
        for (int number = 0; number < 27; number++) {
            Path folder = Files.createDirectories(
                    root.resolve(NAMES.get(number / 9), NAMES.get(number / 3 % 3), NAMES.get(number % 3)));
            Files.writeString(folder.resolve("a"), "text " + number);
            Files.writeString(folder.resolveSibling("d"), "beside " + number);
            if (number % 3 == 0) Files.createSymbolicLink(folder.resolve("b"), Path.of("a"));
        }
    }

    /** Writes files that only make a tree large. */
    public static void pad(Path folder, int files) throws IOException {
        Files.createDirectories(folder);
        for (int number = 0; number < files; number++)
            Files.writeString(folder.resolve("f" + number), number % 50 == 0 ? "padding" : "");
    }

    /** Makes one change below the root, and returns the paths that the operating system would report. */
    public List<Path> apply(Path root) throws IOException {
        List<Path> all;
        try (Stream<Path> paths = Files.walk(root)) {
            all = paths.sorted().toList();
        }
        Path path = pick(all);
        Path fresh = pick(all.stream().filter(FolderFuzzer::isFolder).toList()).resolve(pick(NAMES));
        boolean isFree = Files.notExists(fresh, LinkOption.NOFOLLOW_LINKS);
        boolean isFile = Files.isRegularFile(path, LinkOption.NOFOLLOW_LINKS);
        int kind = random.nextInt(10);
        if (kind <= 1 && isFile)
            return List.of(overwrite(path, kind == 0 ? (int) Files.size(path) : random.nextInt(40)));
        if (kind == 2 && isFree) return List.of(create(fresh));
        if (path.equals(root)) return apply(root);
        if (kind == 3 || kind == 4) {
            Folders.deleteRecursively(path);
            return List.of(kind == 3 ? path : create(path));
        }
        if (kind == 5 && isFree && !fresh.startsWith(path)) return List.of(path, Files.move(path, fresh));
        if (kind == 6 && isFree && isFile) return List.of(Files.createLink(fresh, path));
        if (kind == 7 && isFile) return List.of(toggle(path, 0100));
        if (kind == 8 && isFolder(path)) return List.of(toggle(path, 0055));
        if (kind == 9 && isFile) return List.of(toggle(path, 0200));
        return apply(root);
    }

    private Path overwrite(Path file, int size) throws IOException {
        if (!Files.isWritable(file)) toggle(file, 0200);
        return Files.writeString(file, (++count + " ").repeat(size).substring(0, size));
    }

    private Path create(Path path) throws IOException {
        return switch (random.nextInt(4)) {
            case 0 -> Files.createSymbolicLink(path, Path.of(pick(NAMES)));
            case 1 -> create(Files.createDirectory(path).resolve(pick(NAMES))).getParent();
            default -> Files.writeString(path, "new " + ++count);
        };
    }

    private static Path toggle(Path path, int bits) throws IOException {
        return Files.setAttribute(path, "unix:mode", ((int) Files.getAttribute(path, "unix:mode") & 0777) ^ bits);
    }

    private static boolean isFolder(Path path) {
        return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS);
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
