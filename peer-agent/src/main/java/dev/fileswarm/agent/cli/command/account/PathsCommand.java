package dev.fileswarm.agent.cli.command.account;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

@CommandLine.Command(
        name = "paths",
        description = "Show file locations and the tracker in use",
        footer = {"", "Examples:", "  fileswarm paths", "  fileswarm --as bob paths --json"})
public final class PathsCommand extends Command {
    @Override
    protected ExitStatus run() {
        Map<String, Object> paths = new LinkedHashMap<>();
        paths.put("home", home().folder());
        paths.put("key", home().file(HomeFile.KEY));
        paths.put("config", home().file(HomeFile.CONFIG));
        paths.put("session", home().file(HomeFile.SESSION));
        paths.put("knownPeers", home().file(HomeFile.KNOWN_PEERS));
        paths.put("table", home().file(HomeFile.TABLE));
        paths.put("store", home().file(HomeFile.STORE));
        paths.put("log", home().file(HomeFile.LOGS));
        config().sharedFolder().ifPresent(folder -> paths.put("sharedFolder", folder));
        List<String> trackers = invocation().trackers().addresses().stream()
                .map(TrackerAddress::url)
                .toList();
        paths.forEach((name, value) -> output().line(String.format("%-13s %s", name, value)));
        output().line(String.format("%-13s %s", "tracker", String.join(", ", trackers)));
        paths.put("trackers", trackers);
        output().result(paths);
        return ExitStatus.OK;
    }
}
