package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.app.page.LimitStore;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.home.Config;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.Limits;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Saves the limits that are set on the page as {@code limit-up} and {@code limit-down} in the home's settings. */
@NullMarked
record ConfiguredLimits(Home home) implements LimitStore {
    private static final long KILOBYTE = 1_000;

    @Override
    public void save(Limits limits) throws AgentException, IOException {
        Map<String, String> changes = new HashMap<>();
        if (limits.upBytesPerSecond() != null) changes.put("limit-up", format(limits.upBytesPerSecond()));
        if (limits.downBytesPerSecond() != null) changes.put("limit-down", format(limits.downBytesPerSecond()));
        if (!changes.isEmpty()) save(home, changes);
    }

    /** Changes settings on behalf of a running agent. */
    static void save(Home home, Map<String, ?> changes) throws AgentException, IOException {
        try {
            Config.read(home, Path.of(System.getProperty("user.home"))).set(changes);
        } catch (CommandFailure e) {
            throw AgentException.relayed(
                    AgentException.Kind.FAILED,
                    e.code(),
                    e.getMessage(),
                    Advice.of("check the settings: ").command("doctor"),
                    null);
        }
    }

    private static String format(long bytesPerSecond) {
        if (bytesPerSecond == 0) return "off";
        return bytesPerSecond % KILOBYTE == 0 ? bytesPerSecond / KILOBYTE + "KB/s" : bytesPerSecond + "B/s";
    }
}
