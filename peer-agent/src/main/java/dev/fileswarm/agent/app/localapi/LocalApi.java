package dev.fileswarm.agent.app.localapi;

import dev.fileswarm.agent.service.AgentService;
import io.javalin.Javalin;
import io.javalin.compression.CompressionStrategy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The HTTP server, on loopback, through which commands ask the agent that runs. */
public final class LocalApi implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LocalApi.class);

    private final Path addressFile;
    private final LocalApiAddress address;
    private final Javalin server;

    private LocalApi(AgentService service, Path addressFile, List<Extension> extensions) throws IOException {
        this.addressFile = addressFile;
        String token = LocalApiAddress.newToken();
        AccessCheck access = new AccessCheck(token, extensions);
        this.server = Javalin.create(config -> {
            config.startup.showJavalinBanner = false;
            config.startup.showOldJavalinVersionWarning = false;
            config.concurrency.useVirtualThreads = true;
            config.http.compressionStrategy = CompressionStrategy.NONE;
            config.routes.before(access::check);
            Routes routes = new Routes(config.routes, extensions);
            routes.serve(AgentService.class, service);
            routes.serve(FilesService.class, new OwnFileSystem());
            for (Extension extension : extensions) extension.addRoutes(routes);
        });
        server.start("127.0.0.1", 0);
        this.address = new LocalApiAddress(
                server.port(), token, ProcessHandle.current().pid(), LocalApiAddress.REVISION, AgentHost.current());
        address.write(addressFile);
    }

    /** Starts the server on a free port and says in the file where it is. */
    public static LocalApi start(AgentService service, Path addressFile, Extension... extensions) throws IOException {
        return new LocalApi(service, addressFile, List.of(extensions));
    }

    @Override
    public void close() {
        try {
            if (LocalApiAddress.read(addressFile).filter(address::equals).isPresent()) Files.delete(addressFile);
        } catch (IOException e) {
            LOG.debug("could not remove {}", addressFile, e);
        }
        // Jetty fails to stop on an interrupted thread, as after a Ctrl-C during a write to a slow disk.
        boolean wasInterrupted = Thread.interrupted();
        try {
            server.stop();
        } finally {
            if (wasInterrupted) Thread.currentThread().interrupt();
        }
    }
}
