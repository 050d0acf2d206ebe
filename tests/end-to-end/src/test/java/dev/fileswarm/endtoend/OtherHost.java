package dev.fileswarm.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** A network namespace whose only link leads to the host of the tests. One can exist at a time, because its addresses are fixed. */
final class OtherHost implements AutoCloseable {
    /** From the range that is reserved for tests of networks. */
    static final String ADDRESS_OF_THIS_HOST = "198.18.77.1";

    private final String name = "guest" + ProcessHandle.current().pid();

    /** Skips the test without root. */
    OtherHost() throws IOException {
        assumeTrue(System.getProperty("user.name").equals("root"), "skipped: a second host on one machine needs root");
        ip("netns add " + name);
        ip("link add " + name + " type veth peer name eth0 netns " + name);
        ip("address add " + ADDRESS_OF_THIS_HOST + "/30 dev " + name);
        ip("link set " + name + " up");
        ip("-n " + name + " address add 198.18.77.2/30 dev eth0");
        ip("-n " + name + " link set eth0 up");
        ip("-n " + name + " link set lo up");
    }

    /** Runs a command there, and returns its standard output. */
    String run(List<String> command) throws IOException {
        return outputOf(Stream.concat(Stream.of("timeout", "120", "ip", "netns", "exec", name), command.stream())
                .toList());
    }

    @Override
    public void close() throws IOException {
        ip("link delete " + name);
        ip("netns delete " + name);
    }

    private static void ip(String arguments) throws IOException {
        outputOf(List.of(("ip " + arguments).split(" ")));
    }

    private static String outputOf(List<String> command) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.onExit().join().exitValue()).as("%s", command).isZero();
        return output;
    }
}
