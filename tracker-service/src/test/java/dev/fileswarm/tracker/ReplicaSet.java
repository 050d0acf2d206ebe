package dev.fileswarm.tracker;

import static org.awaitility.Awaitility.await;

import com.mongodb.MongoException;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.bson.Document;

/** Three MongoDB servers as processes of their own, with MongoDB's usual times for elections, for tests that do them harm. */
public final class ReplicaSet implements AutoCloseable {
    /** Names the program {@code mongod}. */
    public static final String VARIABLE = "FILESWARM_TEST_MONGOD";

    private static final String NAME = "rs0";
    private static final int SIZE = 3;

    private final List<Member> members = new ArrayList<>();
    private final int dataMembers;

    public ReplicaSet() {
        this(SIZE);
    }

    private ReplicaSet(int dataMembers) {
        this.dataMembers = dataMembers;
    }

    /** A primary, a secondary, and a member that only votes. */
    public static ReplicaSet withArbiter() {
        return new ReplicaSet(SIZE - 1);
    }

    /** Returns once one takes writes and the others follow it. */
    public void start(Path folder) throws IOException {
        for (int i = 0; i < SIZE; i++) {
            members.add(new Member(Files.createDirectories(folder.resolve("member-" + i))));
            members.getLast().start();
        }
        List<Document> hosts = IntStream.range(0, SIZE)
                .mapToObj(i -> new Document("_id", i)
                        .append("host", members.get(i).host())
                        .append("arbiterOnly", i >= dataMembers))
                .toList();
        members.getFirst().run(new Document("replSetInitiate", new Document("_id", NAME).append("members", hosts)));
        await("the first member is elected").until(members.getFirst()::stepUp);
        awaitWhole();
    }

    public String uri() {
        return members.stream()
                .map(Member::host)
                .collect(Collectors.joining(",", "mongodb://", "/fileswarm?replicaSet=" + NAME));
    }

    public void awaitWhole() {
        await("one member takes writes and the others follow it")
                .until(() -> thatSay("isWritablePrimary").size() == 1
                        && secondaries().size() == dataMembers - 1);
    }

    public Member primary() {
        List<Member> primaries = new ArrayList<>();
        await("a member takes writes").until(() -> primaries.addAll(thatSay("isWritablePrimary")));
        return primaries.getFirst();
    }

    public List<Member> secondaries() {
        return thatSay("secondary");
    }

    private List<Member> thatSay(String role) {
        return members.stream().filter(member -> member.says(role)).toList();
    }

    @Override
    public void close() {
        members.forEach(Member::close);
    }

    /** One server, which keeps its port and its data when it is started again. */
    public static final class Member {
        private final Path data;
        private final ClosedPort port = new ClosedPort();
        private final MongoClient client;
        private Process process;

        private Member(Path data) throws IOException {
            this.data = data;
            this.client = MongoClients.create("mongodb://" + host() + "/?directConnection=true&timeoutMS=60000");
        }

        /** Returns once it answers. */
        public void start() throws IOException {
            process = new ProcessBuilder(
                            System.getenv(VARIABLE),
                            "--replSet=" + NAME,
                            "--bind_ip=127.0.0.1",
                            "--port=" + port.number(),
                            "--nounixsocket",
                            "--dbpath=" + data,
                            "--wiredTigerCacheSizeGB=0.25")
                    .redirectErrorStream(true)
                    .redirectOutput(data.resolve("log").toFile())
                    .start();
            run(new Document("ping", 1));
        }

        /** {@code kill -9}: its connections end at once. */
        public void kill() {
            process.destroyForcibly().onExit().join();
        }

        /** As when its machine loses power or its cable: connections stay, and nothing answers. */
        public void freeze() throws IOException {
            signal("STOP");
        }

        public void thaw() throws IOException {
            signal("CONT");
        }

        /** How many documents it has there, whether or not any other member has them. */
        public long count(String collection) {
            return client.getDatabase("fileswarm").getCollection(collection).countDocuments();
        }

        private void signal(String name) throws IOException {
            Process kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start();
            if (kill.onExit().join().exitValue() != 0) throw new IOException("cannot signal " + host());
        }

        /** Calls an election now, instead of after the election timeout, and returns whether this member has won it. */
        private boolean stepUp() {
            try {
                run(new Document("replSetStepUp", 1));
                return true;
            } catch (MongoException e) {
                return false; // the members are still starting
            }
        }

        private boolean says(String role) {
            try {
                return run(new Document("hello", 1)).getBoolean(role, false);
            } catch (MongoException e) {
                return false; // it drops its connections when it rolls back
            }
        }

        private Document run(Document command) {
            return client.getDatabase("admin").runCommand(command);
        }

        private String host() {
            return "127.0.0.1:" + port.number();
        }

        private void close() {
            client.close();
            if (process != null) kill();
            port.close();
        }
    }
}
