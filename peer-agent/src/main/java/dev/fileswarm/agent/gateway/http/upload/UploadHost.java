package dev.fileswarm.agent.gateway.http.upload;

import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** What uploads need of the agent. Thread-safe. */
public interface UploadHost {
    /** The name that guests see as the recipient. */
    PeerName name();

    /** Says why guests must not write to a folder, which need not exist. That is for the owner only. */
    Optional<String> findObjection(Path folder, boolean mayPublish);

    /** The free space of a folder's disk beyond the reserved space and the running downloads' claims. */
    long spareBytesIn(Path folder) throws IOException;

    /** Offers a file, unless its folder is shared in another way. The owner is told of a failure. */
    void publish(Path file);

    void tellOwner(String problem);

    void tellNews(String text);
}
