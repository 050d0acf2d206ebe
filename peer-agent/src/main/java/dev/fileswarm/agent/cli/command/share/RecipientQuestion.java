package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.LimitOptions;
import dev.fileswarm.agent.cli.access.ReaderOptions;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Asks a person whose operand seems to mean something else, before every machine can read the files: a recipient, as in
 * {@code push review.pdf ben}, or a second path to exclude.
 */
@NullMarked
record RecipientQuestion(Invocation invocation) {
    /** Fails unless the person wants a new public artifact of that name. */
    void beforePush(Path path, String name, LimitOptions limits)
            throws IOException, AgentException, InterruptedException {
        if (!new Confirmation(invocation).isInteractive() || !namesReaders(name) || artifactExists(name, limits))
            return;
        String command = Files.isDirectory(invocation.surroundings().resolve(path)) ? "push " : "offer ";
        confirm(
                "this makes an artifact named " + name + ", which every machine can read",
                command + ShellWord.of(path),
                name);
    }

    /** For a name that follows a pattern, as when a shell expands {@code --exclude *.log}. A script is only warned. */
    void afterExclude(Path source, String name, boolean isDryRun, LimitOptions limits)
            throws IOException, AgentException, InterruptedException {
        Path typed = invocation
                .surroundings()
                .workingFolder()
                .resolve(PathNames.current().parse(name));
        boolean isInSource = Files.exists(source.resolve(name)) || (typed.startsWith(source) && Files.exists(typed));
        if (!isInSource || typed.equals(source) || (!isDryRun && artifactExists(name, limits))) return;
        invocation
                .output()
                .warn(name + " is taken as the artifact's name, and is not left out; --exclude takes one pattern");
        Confirmation confirmation = new Confirmation(invocation);
        if (isDryRun || !confirmation.isInteractive() || confirmation.ask("Push anyway?")) return;
        throw new CommandFailure(
                ErrorCode.NOT_CONFIRMED, "nothing was pushed", "write --exclude " + ShellWord.of(name));
    }

    /** The same for {@code offer}, where a recipient is an operand that does not name a file. */
    void beforeOffer(List<String> files, List<String> missing) throws IOException {
        if (files.isEmpty() || !new Confirmation(invocation).isInteractive()) return;
        List<String> readers = new ArrayList<>();
        for (String word : missing) {
            if (namesReaders(word)) readers.add(word);
        }
        if (readers.isEmpty()) return;
        confirm(
                "every machine can read an offer without --readers",
                files.stream().map(ShellWord::of).collect(Collectors.joining(" ", "offer ", "")),
                String.join(",", readers));
    }

    private void confirm(String effect, String command, String readers) {
        invocation.output().warn(readers + " looks like a recipient, but " + effect);
        if (new Confirmation(invocation).ask("Share with every machine?")) return;
        throw new CommandFailure(
                ErrorCode.NOT_CONFIRMED,
                "nothing was shared",
                Advice.of("share only with " + readers + ", adding your other options: ")
                        .command(command + " --readers " + readers));
    }

    /** Only the operator can list groups, so a group is known by its {@code @}. */
    private boolean namesReaders(String word) throws IOException {
        List<String> names = List.of(word.split(",", -1));
        if (!names.stream().allMatch(ReaderOptions::isReader)) return false;
        for (String name : names) {
            if (name.startsWith("@") || isOtherMachine(name)) return true;
        }
        return false;
    }

    private boolean isOtherMachine(String name) throws IOException {
        if (PeerName.RESERVED.contains(name.toLowerCase(Locale.ROOT))) return false;
        PeerName self = invocation.member().requireName();
        try {
            return !invocation
                    .member()
                    .read(tracker -> tracker.peer(new PeerName(name)))
                    .name()
                    .equals(self);
        } catch (TrackerProblemException e) {
            if (e.is(ProblemCode.UNKNOWN_PEER)) return false;
            throw e;
        }
    }

    private boolean artifactExists(String name, LimitOptions limits)
            throws IOException, AgentException, InterruptedException {
        try {
            invocation.agent().start(limits).readers().list(UserInput.reference(name));
            return true;
        } catch (AgentException e) {
            if (e.kind() == AgentException.Kind.NOT_FOUND) return false;
            throw e;
        }
    }
}
