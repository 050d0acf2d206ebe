package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.mount.MountStore;
import dev.fileswarm.agent.platform.mounts.FuseSetup;
import dev.fileswarm.agent.service.mount.MountStatus;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Finds and prints the mounts of a home, whose agent need not be running. */
@NullMarked
public record MountRows(Invocation invocation) {
    public static String describe(MountStatus mount) {
        String start = Printable.escaped(mount.subject() + " at " + mount.path());
        if (!mount.mounted()) return "not mounted: " + start;
        List<String> facts = new ArrayList<>();
        if (mount.files() != null && mount.sizeBytes() != null)
            facts.addAll(List.of(Count.of(mount.files(), "file"), Sizes.of(mount.sizeBytes())));
        if (mount.follows() != null) facts.add("follows " + mount.follows());
        if (mount.prefetchedBytes() != null)
            facts.add((mount.prefetchedBytes().equals(mount.sizeBytes()) ? "all" : Sizes.of(mount.prefetchedBytes()))
                    + " prefetched");
        return "mounted " + start + (facts.isEmpty() ? "" : " (" + String.join(", ", facts) + ")");
    }

    /** Adds the field {@code mounts}, unless there are none. */
    public void print(List<MountStatus> mounts, Map<String, Object> fields) {
        for (MountStatus mount : mounts) {
            invocation.output().line(describe(mount));
            if (mount.problem() != null) invocation.output().line("  " + Printable.escaped(mount.problem()));
        }
        if (!mounts.isEmpty())
            fields.put("mounts", mounts.stream().map(RecordFields::of).toList());
    }

    public List<MountStatus> withoutAgent() throws IOException {
        return new MountStore(invocation.home().file(HomeFile.STORE))
                .requests().stream()
                        .map(request -> MountStatus.notMounted(
                                request,
                                (FuseSetup.mountPoints().contains(request.folder())
                                                ? "its agent was killed, so the folder gives errors; "
                                                : "")
                                        + "it comes back when the agent starts, as it does if you repeat the mount"))
                        .toList();
    }

    /** Points to the folder if a word that names nothing else is a mounted artifact. */
    public Optional<Advice> toEndMountOf(String word) throws IOException {
        return withoutAgent().stream()
                .filter(mount -> word.equals(mount.artifact().toString()) || word.equals(mount.subject()))
                .findFirst()
                .map(mount -> Advice.of("to end its mount, name the folder: ")
                        .command("withdraw " + ShellWord.of(mount.path())));
    }

    /** The path of the mount whose folder a word names. */
    public Optional<String> namedBy(String word) throws IOException {
        List<MountStatus> stored = withoutAgent();
        if (stored.isEmpty() || word.isEmpty()) return Optional.empty();
        String path;
        try {
            path = RealPaths.ofNearest(
                            invocation.surroundings().resolve(Path.of(word)).normalize())
                    .toString();
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
        return stored.stream().map(MountStatus::path).filter(path::equals).findFirst();
    }
}
