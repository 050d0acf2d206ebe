package dev.fileswarm.agent.fleet.subscription.folder;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers in the home which subscriptions' folders have been set up. A known folder without its {@code .fileswarm} is
 * probably the mount point of a missing disk, and must not be filled. Thread-safe.
 */
public final class KnownFolders {
    private static final Logger log = LoggerFactory.getLogger(KnownFolders.class);

    private final Path file;

    /** Changed under the lock of this object. It is read without, so that a hung disk blocks only its own subscription. */
    private final Set<String> folders = new ConcurrentSkipListSet<>();

    /** The folders of artifacts that existed before this home subscribed to them, so that its hook has not run there. */
    private final Set<Path> inherited = ConcurrentHashMap.newKeySet();

    /** An old home has subscriptions, but no list of folders. No migration can write it, since the settings name some of them. */
    private final boolean hasUnrecordedFolders;

    /** Whether the settings rule out a missing disk. */
    private final boolean recreatesFolders;

    public KnownFolders(Path home, boolean hasHadSubscriptions, boolean recreatesFolders) {
        this.recreatesFolders = recreatesFolders;
        this.file = HomeFile.SUBSCRIBED_FOLDERS.in(home);
        this.hasUnrecordedFolders = !Files.exists(file) && hasHadSubscriptions;
        try {
            if (Files.exists(file)) folders.addAll(List.of(StoredJson.read(file, String[].class)));
        } catch (IOException e) {
            log.warn("cannot read {}, which is written anew: {}", file, e.getMessage());
        }
    }

    public boolean hasLostState(Subscription subscription) {
        return !recreatesFolders && folders.contains(subscription.folder()) && !Files.isDirectory(marker(subscription));
    }

    /** Looks for versions that another home has left. Call it before the folder is set up. */
    public void findInherited(Subscription subscription) {
        if (hasUnrecordedFolders || !subscription.judgesSwitches() || folders.contains(subscription.folder())) return;
        artifactsOf(subscription).forEach(name -> inherited.add(subscription.folderOf(name)));
    }

    public boolean isInherited(Path folder) {
        return inherited.contains(folder);
    }

    /** Notes that this home's hook has run in the folder. */
    public void adopt(Path folder) {
        inherited.remove(folder);
    }

    /** Sets the folder up, unless it is known and may be a missing disk. */
    public void remember(Subscription subscription) {
        if (recreatesFolders || !folders.contains(subscription.folder())) setUp(subscription);
    }

    /** Sets the folder up, even if it has lost its state. */
    public synchronized void setUp(Subscription subscription) {
        try {
            DurableFiles.createFolder(marker(subscription));
            if (folders.add(subscription.folder())) save();
        } catch (IOException e) {
            log.warn("cannot mark {} as subscribed: {}", subscription.folder(), e.getMessage());
        }
    }

    /** Forgets the folders of all other subscriptions. */
    public synchronized void retain(List<Subscription> subscriptions) {
        if (folders.retainAll(subscriptions.stream().map(Subscription::folder).toList())) save();
    }

    @GuardedBy("this")
    private void save() {
        try {
            DurableFiles.write(file, StoredJson.line(folders));
        } catch (IOException e) {
            log.warn("cannot record the subscribed folders: {}", e.getMessage());
        }
    }

    /** The artifact that a subscription names, or those that its wildcard has covered before. */
    public static List<ArtifactName> artifactsOf(Subscription subscription) {
        ArtifactName name = subscription.pattern().name();
        if (name != null) return List.of(name);
        if (subscription.bucket().isPresent()) return List.of();
        try (Stream<Path> children = Files.list(subscription.folderPath())) {
            return children.sorted()
                    .flatMap(child -> artifactIn(child, subscription).stream())
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of(); // the tracker names them too, and their followers report what is wrong with the folder
        }
    }

    private static Optional<ArtifactName> artifactIn(Path child, Subscription subscription) {
        try {
            return SubscribedFolder.read(child)
                    .map(state -> state.artifact().latest())
                    .filter(held -> subscription.pattern().owner().equals(held.owner()))
                    .map(Reference::name)
                    .filter(name -> child.endsWith(name.value()));
        } catch (AgentException | IOException e) {
            return Optional.empty();
        }
    }

    private static Path marker(Subscription subscription) {
        return subscription.folderPath().resolve(SubscribedFolder.OWN_FOLDER);
    }
}
