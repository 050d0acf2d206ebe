package dev.fileswarm.tracker.startup.cli;

import dev.fileswarm.tracker.embedded.StoreRunner;
import dev.fileswarm.tracker.startup.data.DataFolder;
import java.nio.file.Path;
import picocli.CommandLine;

@CommandLine.Command(
        name = "store",
        description = "Run the embedded store as a separate process, so that several trackers on this machine"
                + " can share it. They need the file store.uri in its data folder, which has its password.",
        footer = {
            "",
            "Examples:",
            "  fileswarm store",
            "  fileswarm tracker --mongodb-file ~/.fileswarm/tracker/store/store.uri",
            "  fileswarm tracker --mongodb-file ~/.fileswarm/tracker/store/store.uri \\",
            "      --port 8430 --management-port 8431 --data DIR"
        },
        mixinStandardHelpOptions = true,
        sortOptions = false,
        usageHelpWidth = 80)
final class StoreCommand implements Runnable {
    @CommandLine.Spec
    private CommandLine.Model.CommandSpec spec;

    @CommandLine.Option(
            names = "--port",
            paramLabel = "N",
            defaultValue = "27017",
            description = "Loopback port to listen on; 0 picks a free one (default: ${DEFAULT-VALUE}).")
    private String port;

    @CommandLine.Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Data folder (default: ~/.fileswarm/tracker/store, or $FILESWARM_HOME/tracker/store).")
    private Path data;

    @Override
    public void run() {
        PathOptions.check(spec);
        int number = Options.port("--port", port);
        Path folder = data == null ? DataFolder.open(Options.usualData()).store() : data;
        StoreRunner.run(number, folder, System.out);
    }
}
