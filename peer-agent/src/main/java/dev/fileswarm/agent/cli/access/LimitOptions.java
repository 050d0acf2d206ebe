package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.home.Config;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.values.Rates;
import dev.fileswarm.agent.service.Limits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/** The limits of an agent that a command starts. */
public final class LimitOptions {
    static final LimitOptions NONE = new LimitOptions();

    @Option(
            names = "--limit-up",
            paramLabel = "RATE",
            description = "Upload limit for the whole agent, such as 10MB/s.")
    String up;

    @Option(
            names = "--limit-down",
            paramLabel = "RATE",
            description = "Download limit for the whole agent, such as 80Mbit/s.")
    String down;

    /** What was given, else what the settings say, else none. */
    Limits orConfigured(Config config) {
        return new Limits(rate(up, "limit-up", config), rate(down, "limit-down", config));
    }

    /** Moves the limits to the result, for an agent that is started before the command runs. */
    public LimitOptions take() {
        LimitOptions taken = new LimitOptions();
        taken.up = up;
        taken.down = down;
        up = null;
        down = null;
        return taken;
    }

    /** What is wrong is told before anything is done. */
    public void requireSense() {
        if (up != null) Rates.parse(up, "--limit-up");
        if (down != null) Rates.parse(down, "--limit-down");
    }

    /** An agent that runs keeps its limits, which hold for all that it does. */
    public void requireNoAgent(AgentClient agent) throws IOException {
        if (up == null && down == null || !agent.isRunning()) return;
        String change = (up == null ? "" : " --up " + up) + (down == null ? "" : " --down " + down);
        throw CommandFailure.usage(
                "the agent is already running, and its limits apply to all transfers",
                Advice.ofCommand("limit" + change));
    }

    /** As words of a command line. */
    List<String> words() {
        List<String> words = new ArrayList<>();
        if (up != null) words.addAll(List.of("--limit-up", up));
        if (down != null) words.addAll(List.of("--limit-down", down));
        return words;
    }

    private static Long rate(String given, String key, Config config) {
        if (given != null) return Rates.parse(given, "--" + key);
        return config.text(key)
                .map(text -> Rates.parse(text, config.locate(key)))
                .orElse(0L);
    }
}
