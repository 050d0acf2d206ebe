package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.LimitOptions;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.content.tree.PathFilter;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.content.tree.scan.MisspeltPatterns;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.Recipients;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.review.Finding;
import dev.fileswarm.agent.service.review.Review;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Stops a command whose operand seems to mean something else, before every machine can read the files: a recipient, as in
 * {@code push review.pdf ben}, a second path to exclude, or a misspelt one.
 */
@NullMarked
record RecipientQuestion(Invocation invocation, List<String> allowed) {
    /** Fails unless the user wants this source in a public artifact of that name. */
    void beforePush(Path path, String name, PushRequest request, LimitOptions limits)
            throws IOException, AgentException, InterruptedException {
        if (!namesReaders(name)
                || !Recipients.isNewToPublicName(invocation.agent().start(limits), request)) return;
        String verb = Files.isDirectory(invocation.surroundings().resolve(path)) ? "push " : "offer ";
        String command = path.equals(PushSource.STANDARD_INPUT) ? "push - NAME" : verb + ShellWord.of(path);
        confirm(Recipients.doubtAbout(name), "Share with every machine?", toReaders(command, name));
    }

    /** For a name that follows a pattern, as when a shell expands {@code --exclude *.log}. */
    void afterExclude(Path source, String name, boolean isDryRun, LimitOptions limits)
            throws IOException, AgentException, InterruptedException {
        Path typed = invocation
                .surroundings()
                .workingFolder()
                .resolve(PathNames.current().parse(name));
        boolean isInSource = Files.exists(source.resolve(name)) || (typed.startsWith(source) && Files.exists(typed));
        if (!isInSource || typed.equals(source) || (!isDryRun && artifactExists(name, limits))) return;
        String doubt = name + " is taken as the artifact's name, and is not left out; --exclude takes one pattern";
        if (isDryRun) invocation.output().warn(doubt);
        else confirm(doubt, "Push anyway?", Advice.of("write --exclude " + ShellWord.of(name)));
    }

    /** For patterns that are relative to the folder. */
    void checkSpelling(Path source, List<String> patterns) throws IOException, AgentException, InterruptedException {
        MisspeltPatterns misspelt = MisspeltPatterns.ofOptions(patterns);
        try {
            misspelt.seeFolder(source, PathFilter.of(List.of(), patterns)::selects);
        } catch (IllegalArgumentException e) {
            return; // the push reports a malformed pattern or name
        }
        for (Map.Entry<String, String> slip : misspelt.foundIn(source).entrySet())
            confirm(
                    "--exclude " + TreePaths.quote(slip.getKey()) + " matches nothing, and "
                            + TreePaths.quote(slip.getValue()) + " would be published",
                    "Push anyway?",
                    Advice.of("write --exclude " + ShellWord.of("/" + slip.getValue())));
    }

    /**
     * The same for {@code offer}, where a recipient is an operand that does not name a file.
     *
     * @return whether all missing operands are recipients, and the user wants to offer the files to every machine all the same
     */
    boolean beforeOffer(List<String> files, List<String> missing)
            throws IOException, AgentException, InterruptedException {
        if (files.isEmpty() || missing.isEmpty()) return false;
        for (String word : missing) {
            if (!namesReaders(word)) return false;
        }
        String readers = String.join(",", missing);
        confirm(
                readers + " looks like a recipient, but every machine can read an offer without --readers",
                "Share with every machine?",
                toReaders(files.stream().map(ShellWord::of).collect(Collectors.joining(" ", "offer ", "")), readers));
        return true;
    }

    private static Advice toReaders(String command, String readers) {
        return Advice.of("share only with " + readers + ", adding your other options: ")
                .command(command + " --readers " + readers);
    }

    private void confirm(String doubt, String question, Advice remedy)
            throws IOException, AgentException, InterruptedException {
        new Confirmation(invocation).reviewed(question, allowed, words -> {
            Review review = new Review(words);
            review.add(Finding.Kind.NAME, doubt, remedy);
            review.enforce("shared");
            return words;
        });
    }

    private boolean namesReaders(String word) throws AgentException, IOException {
        return new Recipients(this::isOtherMachine).areNamedBy(word);
    }

    private boolean isOtherMachine(String name) throws IOException {
        PeerName self = invocation.member().requireName();
        return invocation.member().read(tracker -> Recipients.isOtherMachine(tracker, self, name));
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
