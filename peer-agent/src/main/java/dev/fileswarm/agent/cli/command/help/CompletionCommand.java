package dev.fileswarm.agent.cli.command.help;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "completion",
        description = "Print a completion script for bash or zsh",
        footer = {
            "",
            "To enable completion in the current terminal only, run:",
            "  source <(fileswarm completion bash)",
            "",
            "Examples:",
            "  fileswarm completion bash >> ~/.bashrc",
            "  fileswarm completion zsh >> ~/.zshrc"
        })
public final class CompletionCommand extends Command {
    @Parameters(index = "0", paramLabel = "bash|zsh", description = "Your shell.")
    String shell;

    @Override
    protected ExitStatus run() {
        CommandLine all = surroundings().program().commandLine(surroundings(), List.of());
        String script = switch (shell) {
            case "bash" -> CompletionScript.bash(all);
            case "zsh" -> CompletionScript.zsh(all);
            default ->
                throw CommandFailure.usage(
                        "unsupported shell \"" + shell + "\" (choose bash or zsh)",
                        Advice.ofCommand("completion bash"));
        };
        output().line(script);
        output().result(Map.of("shell", shell, "script", script));
        return ExitStatus.OK;
    }
}
