package dev.fileswarm.agent.cli.warm;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.time.Supervisor;
import dev.fileswarm.agent.base.time.Threads;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.cli.process.Program;
import dev.fileswarm.agent.cli.warm.Connection.Kind;
import dev.fileswarm.agent.platform.Ability;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Accepts commands on a Unix socket in the home. A client that it turns away runs its command itself. */
public final class WarmServer implements AutoCloseable {
    static final int MAX_COMMANDS = 4;

    private static final Logger log = LoggerFactory.getLogger(WarmServer.class);
    private static final String OFF = "FILESWARM_NO_WARM";
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(1);

    private final Home home;
    private final Program program;
    private final HeapRoom heap = HeapRoom.ofProcess();
    private final List<String> traits = ProcessTraits.current();
    private final ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final Thread acceptor = Supervisor.unstarted("accept commands", this::acceptAll);
    private final Map<Connection, Thread> clients = new ConcurrentHashMap<>();

    private WarmServer(Home home, Program program) throws IOException {
        this.home = home;
        this.program = program;
    }

    /** The caller must hold the home's lock. Returns null if warm commands are switched off or impossible here. */
    public static @Nullable WarmServer start(Home home, Program program, Map<String, String> environment) {
        try {
            Files.deleteIfExists(home.file(HomeFile.AGENT_SOCKET));
            if (!Ability.WARM_COMMANDS.isAvailable()
                    || !environment.getOrDefault(OFF, "").isEmpty()) return null;
            WarmServer server = new WarmServer(home, program);
            server.listen();
            return server;
        } catch (IOException e) {
            log.debug("cannot accept warm commands", e);
            return null;
        }
    }

    private void listen() throws IOException {
        try {
            listener.bind(UnixDomainSocketAddress.of(home.file(HomeFile.AGENT_SOCKET)));
            Files.setPosixFilePermissions(
                    home.file(HomeFile.AGENT_SOCKET), PosixFilePermissions.fromString("rw-------"));
            acceptor.start();
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private void acceptAll() {
        try {
            while (listener.isOpen()) admit(listener.accept());
        } catch (IOException e) {
            if (listener.isOpen()) throw new UncheckedIOException(e);
        }
    }

    private void admit(SocketChannel channel) throws IOException {
        if (!hasRoom() || !isOwnUser(channel) || !Files.exists(home.file(HomeFile.AGENT_ADDRESS))) {
            channel.close();
            return;
        }
        Connection client = new Connection(channel);
        Thread thread = Thread.ofVirtual().name("serve a command").unstarted(() -> serve(client));
        clients.put(client, thread);
        thread.start();
    }

    private boolean hasRoom() {
        return clients.size() < MAX_COMMANDS && heap.isAvailable();
    }

    private static boolean isOwnUser(SocketChannel channel) {
        try {
            return channel.getOption(ExtendedSocketOptions.SO_PEERCRED)
                    .user()
                    .equals(Files.getOwner(Path.of("/proc/self")));
        } catch (IOException e) {
            return false;
        }
    }

    private void serve(Connection client) {
        try (client) {
            client.send(Kind.READY, traits);
            Request request = Request.decode(client.receive().fields());
            if (listener.isOpen() && request.canRunInAgent()) new WarmCommand(client).run(program, request);
            else client.send(Kind.DECLINED, List.of());
        } catch (IOException e) {
            // the client has other traits, or has stopped waiting
        } finally {
            clients.remove(client);
        }
    }

    /** Lets short commands finish, and interrupts the others. */
    @Override
    public void close() {
        try (listener) {
            Files.deleteIfExists(home.file(HomeFile.AGENT_SOCKET));
        } catch (IOException e) {
            log.debug("cannot remove {}", home.file(HomeFile.AGENT_SOCKET), e);
        }
        Threads.awaitEnd(acceptor);
        awaitCommands();
        clients.keySet().forEach(Connection::close);
        awaitCommands();
    }

    private void awaitCommands() {
        long deadlineNanos = System.nanoTime() + GRACE_PERIOD.toNanos();
        try {
            for (Thread thread : clients.values())
                TimeUnit.NANOSECONDS.timedJoin(thread, deadlineNanos - System.nanoTime());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
