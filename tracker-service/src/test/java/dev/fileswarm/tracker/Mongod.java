package dev.fileswarm.tracker;

import static org.awaitility.Awaitility.await;

import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.bson.Document;

/** One MongoDB server of a test's own, for settings that the shared server lacks. Needs {@link ReplicaSet#VARIABLE}. */
public final class Mongod implements AutoCloseable {
    private final ClosedPort port = new ClosedPort();
    private final Process process;

    /** Returns once the server accepts connections. */
    public Mongod(Path folder, String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                System.getenv(ReplicaSet.VARIABLE),
                "--bind_ip=127.0.0.1",
                "--port=" + port.number(),
                "--nounixsocket",
                "--dbpath=" + Files.createDirectories(folder.resolve("data")),
                "--wiredTigerCacheSizeGB=0.25"));
        command.addAll(List.of(options));
        Path log = folder.resolve("mongod.log");
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        await("mongod listens or exits").until(() -> !process.isAlive() || isListening());
        if (!process.isAlive()) throw new IOException("mongod exited: " + Files.readString(log));
    }

    public String host() {
        return "127.0.0.1:" + port.number();
    }

    /** Runs a command on the admin database, without logging in. */
    public void admin(Document command) {
        try (MongoClient client = MongoClients.create("mongodb://" + host() + "/?directConnection=true")) {
            client.getDatabase("admin").runCommand(command);
        }
    }

    private boolean isListening() {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port.number())) {
            return socket.isConnected();
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        port.close();
    }
}
