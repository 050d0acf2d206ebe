package dev.fileswarm.agent.cli.command.help;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Words that the launcher takes itself, because they run another program: known here for help and for mistyped words. */
public enum LauncherWord {
    TRACKER(
            "Run a tracker, which machines use to find each other",
            "--advertise --agent-archives --allowed-hosts --backup --backup-dir --backup-every --backup-keep"
                    + " --bind --certificate --data --gateway-url --help --insecure-http --invitation-file --limits"
                    + " --management-bind --management-port --mongodb --mongodb-file --open --operator-token-file --port"
                    + " --private-key --recover --restore --trusted-proxies --version",
            "fileswarm tracker",
            "fileswarm tracker --bind 0.0.0.0",
            "fileswarm tracker --help"),
    STORE(
            "Run the embedded store as a separate process",
            "--data --help --port --version",
            "fileswarm store",
            "fileswarm store --help"),
    BUILD("Rebuild Fileswarm from source", "--help", "fileswarm build"),
    PACKAGE(
            "Build the archives and the .deb from source",
            "--help --java --no-caches",
            "fileswarm package",
            "fileswarm package agent"),
    INSTALL(
            "Install Fileswarm from source",
            "--help --no-caches --prefix",
            "fileswarm install",
            "fileswarm install --prefix /opt/tools");

    private final String about;
    private final List<String> options;
    private final List<String> examples;

    /** @param options the other program's, for completion */
    LauncherWord(String about, String options, String... examples) {
        this.about = about;
        this.options = List.of(options.split(" "));
        this.examples = List.of(examples);
    }

    /** The words that work in this installation. The launcher of a package sets {@code fileswarm.package}. */
    public static List<LauncherWord> available() {
        boolean isCheckout = System.getProperty("fileswarm.package") == null;
        return Stream.of(values())
                .filter(word -> isCheckout || !word.needsCheckout())
                .toList();
    }

    private boolean needsCheckout() {
        return this == BUILD || this == PACKAGE || this == INSTALL;
    }

    public String word() {
        return name().toLowerCase(java.util.Locale.ROOT);
    }

    List<String> options() {
        return options;
    }

    static Optional<LauncherWord> of(String word) {
        return Stream.of(values()).filter(known -> known.word().equals(word)).findFirst();
    }

    /**
     * A command that explains itself; where it gets to run, the launcher was not there, or did not see the word for the options
     * in front of it.
     */
    public CommandLine commandLine(List<String> arguments) {
        Runnable refusal = () -> {
            throw refusal(arguments);
        };
        CommandSpec spec = CommandSpec.wrapWithoutInspection(refusal).name(word());
        List<String> footer = new ArrayList<>(List.of("", "Examples:"));
        examples.forEach(example -> footer.add("  " + example));
        spec.usageMessage().description(about).footer(footer.toArray(String[]::new));
        spec.parser().unmatchedArgumentsAllowed(true);
        return new CommandLine(spec);
    }

    private CommandFailure refusal(List<String> arguments) {
        List<String> before = arguments.stream()
                .takeWhile(argument -> !argument.equals(word()))
                .filter(argument -> argument.startsWith("-"))
                .map(option -> option.split("=", 2)[0])
                .distinct()
                .toList();
        if (!before.isEmpty()) return takesNone(before);
        return CommandFailure.usage(
                "\"" + word() + "\" needs the fileswarm launcher", "in the project folder, run: ./fileswarm " + word());
    }

    private CommandFailure takesNone(List<String> options) {
        return new CommandFailure(
                ErrorCode.USAGE,
                Printable.of("\"" + word() + "\" does not take " + String.join(", ", options)),
                "it takes no global options, and its own options go after its name",
                needsCheckout()
                        ? Advice.ofCommand(word())
                        : Advice.of("choose its folder with --data DIR; list its options: ")
                                .command(word() + " --help"));
    }
}
