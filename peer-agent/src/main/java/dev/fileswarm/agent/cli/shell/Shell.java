package dev.fileswarm.agent.cli.shell;

import dev.fileswarm.agent.base.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Reads lines and has them run, until the input ends or somebody says so. No line ends it by accident. */
public final class Shell {
    private static final Set<String> ENDINGS = Set.of("quit", "exit");

    /** Words for what runs until it is stopped. */
    public static final Set<String> OUTSIDE =
            Set.of("tracker", "store", "build", "package", "install", "demo", "peer", "gateway", "seed", "shell");

    private static final Set<String> CONSENTS = Set.of("y", "yes");
    private static final Set<String> REFUSALS = Set.of("n", "no");
    private static final int MAX_TRIES = 3;
    private static final int MAX_ROUNDS = 5; // of questions for one command
    private static final int USAGE = 2;
    private static final int INTERRUPTED = 130;

    private final ShellConsole console;
    private final ShellHost host;
    private final PathExpansion paths;
    private int status;
    private String pasted = ""; // lines that came with one before them and wait for their turn

    public Shell(ShellConsole console, ShellHost host, PathExpansion paths) {
        this.console = console;
        this.host = host;
        this.paths = paths;
    }

    /** @return 0 when a person ended it; for a pipe, the status of the last command that failed, 0 where none did */
    public int run() {
        if (console.isTerminal()) {
            say("Type \"help\" for commands. Tab completes, Ctrl-D exits.");
            new SignIn(console, host).ask();
        }
        boolean wasSignedIn = host.isSignedIn();
        while (true) {
            Typed typed = pasted.isEmpty() ? console.readCommand(prompt()) : nextPasted();
            switch (typed) {
                case Typed.End _ -> {
                    return leave();
                }
                case Typed.Interrupted _ -> say("Press Ctrl-D to exit");
                case Typed.Line(String text) -> {
                    ShellLine cut = ShellLine.of(cutOff(text));
                    if (isEnding(cut)) return leave();
                    handle(cut);
                }
            }
            boolean isSignedIn = host.isSignedIn();
            if (wasSignedIn && !isSignedIn && console.isTerminal()) new SignIn(console, host).ask();
            wasSignedIn = host.isSignedIn();
        }
    }

    /**
     * The first line of what was pasted, where it is a command by itself; the others wait. A text keeps all of its lines, and
     * so does what is no command and may become a text.
     */
    private String cutOff(String text) {
        int end = text.indexOf('\n');
        if (end < 0) return text;
        ShellLine first = ShellLine.of(text.substring(0, end));
        if (!first.isEmpty() && !isOneCommand(withoutOwnName(first))) return text;
        pasted = text.substring(end + 1);
        return text.substring(0, end);
    }

    private Typed nextPasted() {
        String text = pasted;
        pasted = "";
        console.err()
                .println(prompt() + Printable.excerpt(text.lines().findFirst().orElse("")));
        return new Typed.Line(text);
    }

    private boolean isOneCommand(ShellLine line) {
        return isKnown(line) && !TextLines.hasText(line);
    }

    private boolean isKnown(ShellLine line) {
        String word = lower(line.word(0));
        return OldWords.meaningOf(line) != null
                || OUTSIDE.contains(word)
                || ENDINGS.contains(word)
                || host.commands().contains(word);
    }

    private String prompt() {
        String name = host.isSignedIn() ? host.name().orElse("fileswarm") : "fileswarm";
        return name + "> ";
    }

    private int leave() {
        return console.isTerminal() ? 0 : status;
    }

    private static boolean isEnding(ShellLine line) {
        return line.size() == 1 && ENDINGS.contains(lower(line.word(0)));
    }

    private void handle(ShellLine typed) {
        ShellLine line = withoutOwnName(typed);
        if (line.isEmpty()) return;
        String word = lower(line.word(0));
        String unclosed = line.unclosed();
        if (!unclosed.isEmpty() && isOneCommand(line)) {
            refuse("unclosed quote: " + Printable.excerpt(unclosed) + "; close it, or escape it with a backslash");
            return;
        }
        if (isOneCommand(line)) line = paths.expand(line);
        switch (OldWords.meaningOf(line)) {
            case OldWords.Run old -> run(old.arguments());
            case OldWords.Explained explained -> refuse(explained.why());
            case null -> {
                if (OUTSIDE.contains(word))
                    refuse("\"" + word + "\" cannot run inside the shell; in another terminal, run: fileswarm " + word);
                else if (host.commands().contains(word) || word.startsWith("-")) run(TextLines.arguments(line));
                else unknown(line);
            }
        }
    }

    private static ShellLine withoutOwnName(ShellLine line) {
        boolean hasOwnName = line.size() > 1 && line.word(0).equals("fileswarm");
        return hasOwnName ? line.withoutFirst() : line;
    }

    private void run(List<String> arguments) {
        List<String> whole = new ArrayList<>(arguments);
        if (!askMissing(whole)) {
            pasted = "";
            refuse("cancelled");
            return;
        }
        int result = host.run(whole);
        if (result != 0) status = result;
        if (result == INTERRUPTED) pasted = "";
    }

    /** Adds the answers to what the command lacks; an answer may leave more to ask. @return whether nothing is lacking */
    private boolean askMissing(List<String> arguments) {
        for (int rounds = 0; rounds < MAX_ROUNDS; rounds++) {
            List<ShellHost.Question> questions = host.missing(arguments);
            for (ShellHost.Question question : questions) {
                String answer = console.answer(question.text() + " ").orElse("");
                if (answer.isEmpty() && question.isNeeded()) return false;
                if (!answer.isEmpty()) add(arguments, question, answer);
            }
            if (questions.stream().noneMatch(ShellHost.Question::isNeeded)) return true;
        }
        return true;
    }

    private void add(List<String> arguments, ShellHost.Question question, String answer) {
        if (!question.option().isEmpty()) {
            arguments.addAll(paths.expand(arguments, question.option() + "=" + answer));
            return;
        }
        if (answer.startsWith("-") && !arguments.contains("--") && TextLines.takesOptions(arguments))
            arguments.add("--");
        arguments.addAll(paths.expand(arguments, answer));
    }

    /** An unknown command is a typo, or a message whose command was left out. */
    private void unknown(ShellLine line) {
        String nearest = host.nearest(line.word(0))
                .map(near -> "; did you mean \"" + near + "\"?")
                .orElse("");
        String what = "unknown command \"" + Printable.excerpt(line.word(0)) + "\"" + nearest;
        if (!host.isSignedIn() || !console.isTerminal()) { // what a script mistypes is no message
            refuse(what);
            return;
        }
        say(what);
        askHowToSend()
                .ifPresentOrElse(
                        command -> run(TextLines.arguments(ShellLine.of(command + " " + line.rest(0)))),
                        () -> say("nothing sent"));
    }

    /** The command that sends the line as a message. Pressing Enter at every question sends nothing. */
    private Optional<String> askHowToSend() {
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            String name = answerUnlessCommand("Send it as a message? Machine name, or Enter for everyone: ")
                    .orElse(null);
            if (name == null) break;
            if (name.isEmpty())
                return confirms("Send it to everyone online?") ? Optional.of("broadcast") : Optional.empty();
            if (REFUSALS.contains(lower(name))) break;
            if (isName(name)) return Optional.of("message " + name);
            say("invalid machine name \"" + Printable.excerpt(name) + "\"");
        }
        return Optional.empty();
    }

    private boolean confirms(String question) {
        return answerUnlessCommand(question + " [y/N] ")
                .map(Shell::lower)
                .filter(CONSENTS::contains)
                .isPresent();
    }

    /** Returns empty if the user types a command instead of an answer. The shell runs that command next. */
    private Optional<String> answerUnlessCommand(String question) {
        Optional<String> answer = console.answer(question);
        ShellLine line = withoutOwnName(ShellLine.of(answer.orElse("")));
        if (line.isEmpty() || !isKnown(line)) return answer;
        if (line.size() == 1 && OUTSIDE.contains(lower(line.word(0)))) return answer; // a machine such as "build"
        pasted = answer.orElseThrow();
        return Optional.empty();
    }

    private static boolean isName(String text) {
        return text.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,31}");
    }

    private void refuse(String why) {
        host.refuse(why);
        status = USAGE;
    }

    private void say(String sentence) {
        console.err().println("fileswarm: " + sentence);
        console.err().flush();
    }

    private static String lower(String word) {
        return word.toLowerCase(Locale.ROOT);
    }
}
