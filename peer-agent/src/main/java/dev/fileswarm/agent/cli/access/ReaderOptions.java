package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.ReadersService;
import dev.fileswarm.agent.service.Recipients;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.artifact.ReaderList;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** The option {@code --readers}, and how commands name readers and report a change of them. */
@NullMarked
public final class ReaderOptions {
    @Option(
            names = "--readers",
            paramLabel = "LIST",
            description =
                    "Make the artifact private, with exactly these readers, such as @gpu,ben. Later versions stay private.")
    List<String> lists = new ArrayList<>();

    /** The readers that were given; empty without the option. Fails if one is malformed. */
    public List<String> readers() {
        return parse(lists);
    }

    /** Reports the readers that a push has set. Without {@code describes}, the caller names them. */
    public static void reportAfterPush(
            AgentService agent, ArtifactVersion pushed, Optional<ReaderList> former, Output output, boolean describes)
            throws IOException {
        boolean hadPublicVersions = former.isEmpty() && pushed.number() > 1;
        try {
            agent.readers()
                    .find(pushed.artifact().latest())
                    .map(list -> new ReadersService.Change(list, former.orElse(null), hadPublicVersions))
                    .ifPresent(change -> report(change, output, describes));
        } catch (AgentException e) {
            output.warn("the readers are set, but cannot be listed: " + e.getMessage());
        }
    }

    private static void report(ReadersService.Change change, Output output, boolean describes) {
        if (describes) output.note(describe(change.list()));
        warn(change, output);
        warnOfStale(change.list(), output);
    }

    /** Splits at commas. An empty entry is refused, so that an unset shell variable cannot publish to every machine. */
    public static List<String> parse(List<String> lists) {
        List<String> readers = lists.stream()
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .map(String::strip)
                .toList();
        for (String reader : readers) {
            if (isReader(reader)) continue;
            throw CommandFailure.usage(
                    "invalid reader \"" + reader + "\"", "name machines and groups, such as @gpu,ben");
        }
        return readers;
    }

    /** Whether the word has the form of a machine's or a group's name. */
    public static boolean isReader(String word) {
        return Recipients.isWellFormed(word);
    }

    public static String describe(ReaderList list) {
        List<String> readers = names(list).stream()
                .filter(name -> !name.equals(list.owner().toString()))
                .toList();
        String others = readers.isEmpty() ? " and its writers" : ", its writers and " + String.join(", ", readers);
        return list.owner() + "/" + list.name() + " is private: only " + list.owner() + others + " can read it";
    }

    public static List<String> names(ReaderList list) {
        return list.readers().stream().map(ReaderList.Reader::name).toList();
    }

    /** States what a change does not protect. */
    public static void warn(ReadersService.Change change, Output output) {
        if (change.hadPublicVersions()) {
            output.warn(
                    "its earlier versions were public, and so are files that have not changed since; only new versions are protected");
        }
        if (change.former() == null) return;
        List<String> removed = new ArrayList<>(names(change.former()));
        removed.removeAll(names(change.list()));
        if (!removed.isEmpty())
            output.note("removed " + String.join(", ", removed)
                    + "; copies that were already downloaded cannot be recalled");
    }

    /** Catches a mistyped group, and a reinstalled machine. */
    public static void warnOfStale(ReaderList list, Output output) {
        list.readers().stream()
                .filter(ReaderList.Reader::stale)
                .forEach(reader -> output.warn(reader.name() + " gives no access: " + reader.whyStale()));
    }
}
