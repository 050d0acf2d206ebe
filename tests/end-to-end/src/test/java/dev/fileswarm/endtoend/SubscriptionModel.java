package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** What was pushed to one subscription and what its user has written, and the rules that must hold for its folder. */
final class SubscriptionModel {
    /** A version with this file fails its hook. */
    static final String BROKEN = "broken";

    private final Path into;
    private final Path accepted;
    private final Map<Long, Map<String, String>> versions = new HashMap<>();
    private final Set<String> usersLines = new HashSet<>();
    private long tag;
    private long linked;
    private boolean isRolledBack;

    /** The hook lists the versions that it accepts in a file, which is not on the subscriber's disk. */
    SubscriptionModel(Path into, Path accepted) {
        this.into = into;
        this.accepted = accepted;
    }

    String hook() {
        return "echo restarting && [ ! -e current/" + BROKEN + " ] && echo $FILESWARM_VERSION >>'" + accepted + "'";
    }

    long tag() {
        return tag;
    }

    void pushed(long version, Path source) throws IOException {
        versions.put(version, filesIn(source));
        isRolledBack = false;
        tag = version;
    }

    void rolledBack(long version) throws IOException {
        assertThat(Files.readAllLines(accepted))
                .as("the versions that were live")
                .contains("v" + version);
        isRolledBack = true;
        tag = version;
    }

    /** A rollback is not repeated, and needs another version that was live. */
    void rollbackRefused() throws IOException {
        if (isRolledBack) return;
        assertThat(Files.readAllLines(accepted))
                .as("the versions that were live")
                .containsOnly("v" + tag);
    }

    /** The text must not be lost from now on. */
    void userWrote(String line) {
        usersLines.add(line);
    }

    void userDeleted(String text) {
        usersLines.removeIf(text::contains);
    }

    /** Checks the folder against the settled status of the subscription. */
    void check(JsonNode status, boolean isDiskFull) throws IOException {
        List<String> texts = List.copyOf(filesIn(into).values());
        assertThat(usersLines)
                .as("what the user wrote")
                .allMatch(line -> texts.stream().anyMatch(text -> text.contains(line)));

        long former = linked;
        linked = Long.parseLong(
                Files.readSymbolicLink(into.resolve("current")).toString().replace("versions/v", ""));
        assertThat(Files.readAllLines(accepted))
                .as("the versions that were live")
                .contains("v" + linked);
        Map<String, String> found = filesIn(into.resolve("current").toRealPath());
        List<String> differing = versions.get(linked).entrySet().stream()
                .filter(file -> !file.getValue().equals(found.get(file.getKey())))
                .map(Map.Entry::getKey)
                .toList();
        String reason = status.path("reason").asString("");

        if (status.path("state").asString().equals("live")) {
            assertThat(linked).as("current").isEqualTo(tag);
            assertThat(differing)
                    .as("the files that differ from the live version")
                    .isEmpty();
            return;
        }
        if (isDiskFull && reason.contains("space")) return;
        assertThat(linked).as("current after %s", reason).isEqualTo(former);
        if (versions.get(tag).containsKey(BROKEN)) {
            assertThat(reason).contains("the hook exited with status 1");
        } else {
            assertThat(linked).as("current after %s", reason).isEqualTo(tag);
            assertThat(differing)
                    .as("the edited files, for %s", reason)
                    .isNotEmpty()
                    .allMatch(found::containsKey);
            assertThat(reason).contains("edited");
        }
    }

    /** Retention may be deleting files meanwhile, but none that matters here. */
    private static Map<String, String> filesIn(Path root) throws IOException {
        Map<String, String> files = new TreeMap<>();
        Files.walkFileTree(root, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                try {
                    if (attributes.isRegularFile())
                        files.put(
                                root.relativize(file).toString(), Files.readString(file, StandardCharsets.ISO_8859_1));
                    return FileVisitResult.CONTINUE;
                } catch (IOException e) {
                    return visitFileFailed(file, e);
                }
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) return FileVisitResult.CONTINUE;
                throw failure;
            }
        });
        return files;
    }
}
