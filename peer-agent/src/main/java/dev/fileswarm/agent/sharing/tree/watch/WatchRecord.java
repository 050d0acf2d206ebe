package dev.fileswarm.agent.sharing.tree.watch;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.agent.sharing.tree.work.FolderScans;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.Reference;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A watch as the home stores it.
 *
 * @param made the versions that the watch has pushed by itself, and not yet pruned
 */
record WatchRecord(int format, Settings settings, LastPush last, List<Long> made) {

    static final int FORMAT = 1;

    WatchRecord {
        Objects.requireNonNull(settings);
        Objects.requireNonNull(last);
        made = List.copyOf(made);
    }

    /**
     * What the user has asked for.
     *
     * @param path the folder's real path
     * @param artifact {@code OWNER/NAME}
     */
    record Settings(String path, String artifact, String tag, PushOptions options, Strategy strategy, int keep) {

        Path folder() {
            return Path.of(path);
        }

        Reference target() {
            return Reference.parse(artifact).withSelector(new Reference.Tag(tag));
        }

        ScanOptions scanOptions() throws AgentException {
            return FolderScans.like(options).withoutEditorFiles();
        }

        /** A push by hand may add patterns and choose how links are taken, but drops no protection of the watch. */
        Settings selectingLike(PushRequest request) {
            List<String> exclude = Stream.concat(
                            options.exclude().stream()
                                    .filter(pattern ->
                                            !request.options().exclude().contains(pattern)),
                            request.options().exclude().stream())
                    .toList();
            return new Settings(
                    path,
                    artifact,
                    tag,
                    new PushOptions(exclude, request.options().links(), options.snapshot()),
                    strategy,
                    keep);
        }

        /** Gives a push by hand the patterns of this watch. */
        PushRequest applyTo(PushRequest request) {
            return request.toBuilder()
                    .options(new PushOptions(
                            options.exclude(),
                            options.links(),
                            request.options().snapshot()))
                    .build();
        }

        /** A push that any concern stops. */
        PushRequest request() {
            return PushRequest.of(
                            folder(), PushTarget.parse(artifact + ":" + tag).withStrategy(strategy))
                    .options(options)
                    .accepted(List.of())
                    .build();
        }

        /** The arguments of the push by hand that releases the watch. */
        String command() {
            Stream<String> links = switch (options.links()) {
                case INSIDE_ONLY -> Stream.empty();
                case FOLLOW -> Stream.of("--follow-links");
                case KEEP_OUTSIDE -> Stream.of("--outside-links");
            };
            return Stream.of(
                            Stream.of("push", path, target().toString()),
                            options.exclude().stream().flatMap(pattern -> Stream.of("--exclude", pattern)),
                            links,
                            options.snapshot() ? Stream.of("--snapshot") : Stream.<String>empty())
                    .flatMap(words -> words)
                    .map(ShellWord::of)
                    .collect(Collectors.joining(" "));
        }
    }

    /**
     * What the last push has published and found.
     *
     * @param fingerprint see {@code FolderFingerprint}
     * @param findings what a person has been warned of already
     * @param mounts the mount points above and in the folder
     */
    record LastPush(
            long version, String tree, String body, long fingerprint, Set<String> findings, List<String> mounts) {}

    WatchRecord without(List<Long> pruned) {
        return new WatchRecord(
                format,
                settings,
                last,
                made.stream().filter(number -> !pruned.contains(number)).toList());
    }

    /** Whether a word of {@code withdraw} names the folder, the artifact, or the last version. */
    boolean isNamedBy(String word) {
        if (word.startsWith("/")) return settings.folder().startsWith(word);
        return word.equals(last.tree())
                || Stream.of(settings.artifact(), toShare().name())
                        .anyMatch(name -> name.equals(word) || name.endsWith("/" + word));
    }

    Share toShare() {
        ContentId content = ContentId.parse(last.body());
        return new Share(
                settings.artifact() + ":v" + last.version(),
                last.body(),
                content.sizeBytes(),
                content.layout().chunkCount(),
                settings.path());
    }
}
