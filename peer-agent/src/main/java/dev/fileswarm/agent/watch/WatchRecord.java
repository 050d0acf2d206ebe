package dev.fileswarm.agent.watch;

import dev.fileswarm.agent.base.model.Strategy;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.folder.working.FolderScans;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushTarget;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.content.TreeId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A watch as the home stores it.
 *
 * @param made the versions that the watch has pushed by itself, and not yet pruned
 * @param peak null in an old record, until the next push
 */
record WatchRecord(
        int format,
        Settings settings,
        LastPush last,
        List<Long> made,
        @Nullable Peak peak) {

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
     * @param link the path as it was given, if that leads through a link
     */
    record Settings(
            String path,
            ArtifactId artifact,
            String tag,
            PushOptions options,
            Strategy strategy,
            int keep,
            @Nullable String link) {
        /** The watch that a request starts or releases. */
        static Optional<Settings> of(PushRequest request, Reference tag, Optional<Settings> former) {
            String path = realPathOf(request.path());
            Integer keep = request.watchKeep();
            if (keep == null)
                return former.filter(watch ->
                                watch.path.equals(path) || watch.destination().equals(path))
                        .map(watch -> watch.selectingLike(request, path));
            return Optional.of(new Settings(
                    path,
                    tag.artifact(),
                    tag.selector().toString(),
                    request.options(),
                    request.target().strategy(),
                    keep,
                    path.equals(request.path()) ? null : request.path()));
        }

        /** A missing path is for the push to report. */
        private static String realPathOf(String path) {
            return RealPaths.ofOrSame(Path.of(path)).toString();
        }

        /** Where the given path leads now. */
        String destination() {
            return link == null || !Files.exists(Path.of(link)) ? path : realPathOf(link);
        }

        Path folder() {
            return Path.of(path);
        }

        Reference target() {
            return artifact.at(new Reference.Tag(tag));
        }

        ScanOptions scanOptions() throws AgentException {
            return FolderScans.like(options).withoutEditorFiles();
        }

        /** A push by hand may add patterns and choose how links are taken, but drops no protection of the watch. */
        private Settings selectingLike(PushRequest request, String newPath) {
            List<String> exclude = Stream.concat(
                            options.exclude().stream()
                                    .filter(pattern ->
                                            !request.options().exclude().contains(pattern)
                                                    && !request.dropsPattern(pattern)),
                            request.options().exclude().stream())
                    .toList();
            return new Settings(
                    newPath,
                    artifact,
                    tag,
                    new PushOptions(exclude, request.options().links(), options.snapshot()),
                    strategy,
                    keep,
                    destination().equals(newPath) ? link : null);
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

        /** A push that allows nothing new. */
        PushRequest request() {
            return PushRequest.of(
                            folder(), PushTarget.parse(artifact + ":" + tag).withStrategy(strategy))
                    .options(options)
                    .build();
        }

        /** The arguments of the command that updates the folder by hand. */
        String updateCommand() {
            return "get " + ShellWord.of(target()) + " -o " + ShellWord.of(path);
        }

        /** The arguments of the push by hand that releases the watch. */
        String command() {
            Stream<String> links = switch (options.links()) {
                case INSIDE_ONLY -> Stream.empty();
                case FOLLOW -> Stream.of("--follow-links");
                case KEEP_OUTSIDE -> Stream.of("--outside-links");
            };
            return Stream.of(
                            Stream.of(
                                    "push",
                                    link == null || destination().equals(path) ? path : link,
                                    target().toString()),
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
     * @param mounts the mount points above and in the folder
     */
    record LastPush(long version, TreeId tree, ContentId body, long fingerprint, List<String> mounts) {}

    WatchRecord holding(long nowMillis) {
        return new WatchRecord(format, settings, last, made, peak == null ? null : peak.holding(nowMillis));
    }

    WatchRecord without(List<Long> pruned) {
        return new WatchRecord(
                format,
                settings,
                last,
                made.stream().filter(number -> !pruned.contains(number)).toList(),
                peak);
    }

    /** Whether a word of {@code withdraw} names the folder, the artifact, or the last version. */
    boolean isNamedBy(String word) {
        if (PathNames.current().isAbsolute(word))
            return settings.folder().startsWith(PathNames.current().parse(word))
                    || settings.destination().equals(word);
        return word.equals(last.tree().toString())
                || settings.artifact().isNamedBy(word)
                || settings.artifact().isNamedBy(word, last.version());
    }

    Share toShare() {
        ContentId content = last.body();
        return new Share(
                settings.artifact() + ":v" + last.version(),
                last.body().toString(),
                content.sizeBytes(),
                content.layout().chunkCount(),
                settings.path());
    }
}
