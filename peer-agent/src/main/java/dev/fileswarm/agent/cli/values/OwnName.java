package dev.fileswarm.agent.cli.values;

import dev.fileswarm.protocol.name.PeerName;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Map;

/** A name for who has chosen none: the user at the machine, in the letters that names have. */
public final class OwnName {
    private static final int MAX_LENGTH = 32;

    /** What an ephemeral member's suffix leaves of a name. */
    private static final int MAX_NODE_LENGTH = 23;

    private static final int NODE_START_LENGTH = 8;

    private OwnName() {}

    public static String suggested(Map<String, String> environment) {
        String node = environment.getOrDefault("FILESWARM_NODE_NAME", "").strip();
        if (!node.isEmpty()) return ofNode(node);
        String user = environment.getOrDefault("USER", System.getProperty("user.name"));
        String name = (user + "-" + hostName()).replaceAll("[^A-Za-z0-9._-]", "-");
        name = name.replaceFirst("^[^A-Za-z0-9]+", "");
        return name.substring(0, Math.min(name.length(), MAX_LENGTH));
    }

    /** Drops the domain, and the middle of a long name: the nodes of a pool differ at the end. */
    private static String ofNode(String node) {
        String host = node.matches("[0-9.]+") ? node : node.replaceFirst("[.].*", "");
        String name = host.replaceAll("[^A-Za-z0-9._-]", "-");
        int excess = name.length() - MAX_NODE_LENGTH;
        if (excess > 0)
            name = name.substring(0, NODE_START_LENGTH) + "." + name.substring(NODE_START_LENGTH + excess + 1);
        try {
            return new PeerName(name).value();
        } catch (IllegalArgumentException reserved) {
            return "node-" + name;
        }
    }

    /** The name for the so manieth of those who would have the same; the first has it as it is. */
    public static String numbered(String name, int number) {
        if (number == 1) return name;
        String end = "-" + number;
        return name.substring(0, Math.min(name.length(), MAX_LENGTH - end.length())) + end;
    }

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName().replaceFirst("[.].*", "");
        } catch (UnknownHostException e) {
            return "host";
        }
    }
}
