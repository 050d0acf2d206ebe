package dev.fileswarm.agent.download.tree;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.PeerName;
import java.util.LinkedHashMap;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Remembers who published the contents of recent tree downloads, as the one peer to try while the tracker is unreachable. Thread-safe. */
@NullMarked
public final class TreeOwners {
    private static final int MAX_CONTENTS = 1_024;

    @GuardedBy("this")
    private final LinkedHashMap<ContentId, PeerName> owners = new LinkedHashMap<>();

    synchronized void remember(TreeDownload download) {
        PeerName owner = download.owner();
        owners.putLast(download.id().content(), owner);
        owners.putLast(download.body(), owner);
        download.cutList().ifPresent(cutList -> owners.putLast(cutList, owner));
        download.patch().ifPresent(patch -> owners.putLast(patch.content(), owner));
        while (owners.size() > MAX_CONTENTS) owners.pollFirstEntry();
    }

    public synchronized Optional<PeerName> of(ContentId content) {
        return Optional.ofNullable(owners.get(content));
    }
}
