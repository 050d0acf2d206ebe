package dev.fileswarm.agent.service.subscription;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.content.store.Umask;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.name.TagPattern;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A machine's standing order to keep versions of an artifact. Its JSON is that of {@link SubscriptionFields}. */
@NullMarked
public sealed interface Subscription {
    int DEFAULT_KEEP = 2;
    Duration DEFAULT_HOOK_TIMEOUT = Duration.ofMinutes(5);

    /** Keeps a folder at the version that a tag points to, or at one pinned version. */
    record Live(
            String reference,
            String folder,
            StorageOptions storage,
            WorkloadOptions workload,
            boolean attachable,
            PathSelection paths)
            implements Subscription {
        public Live {
            TagPattern pattern = TagPattern.parse(reference);
            if (workload.server() != null && pattern.name() == null)
                throw new IllegalArgumentException("a server runs on one artifact, so it cannot follow OWNER/*");
            if (BucketPath.isMeant(folder)) throw new IllegalArgumentException("only an archive can be in a bucket");
            reference = pattern.toString();
            folder = normalized(folder);
        }

        public Live running(WorkloadOptions commands) {
            return new Live(reference, folder, storage, commands, attachable, paths);
        }
    }

    /** Keeps and serves copies, and makes no version live. Without a tag, it follows all tags. */
    record Archive(String reference, String folder, StorageOptions storage) implements Subscription {
        public Archive {
            TagPattern pattern = TagPattern.parse(reference);
            if (pattern.selector() instanceof Reference.Version)
                throw new IllegalArgumentException("an archive follows tags, so it cannot be pinned to a version");
            reference = pattern + (reference.endsWith(":latest") ? ":latest" : "");
            folder = BucketPath.isMeant(folder) ? BucketPath.parse(folder).toString() : normalized(folder);
        }

        @Override
        public WorkloadOptions workload() {
            return WorkloadOptions.NONE;
        }

        @Override
        public boolean attachable() {
            return false;
        }

        @Override
        public PathSelection paths() {
            return PathSelection.ALL;
        }
    }

    /** A subscription with the default settings, and no hook. */
    static Live of(String reference, String folder) {
        return of(reference, folder, StorageOptions.DEFAULT, WorkloadOptions.NONE);
    }

    static Live of(String reference, String folder, StorageOptions storage, WorkloadOptions workload) {
        return new Live(reference, folder, storage, workload, /* attachable= */ false, PathSelection.ALL);
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Subscription fromFields(SubscriptionFields fields) {
        return fields.parse();
    }

    @JsonValue
    default SubscriptionFields toFields() {
        return SubscriptionFields.of(this);
    }

    private static String normalized(String folder) {
        if (!Path.of(folder).isAbsolute()) throw new IllegalArgumentException("the folder must be an absolute path");
        return Path.of(folder).normalize().toString();
    }

    /** A {@link TagPattern}. */
    String reference();

    /** An absolute path, or for an archive also a {@link BucketPath}. */
    String folder();

    StorageOptions storage();

    /** A server runs only in the process of {@code subscribe --run}, and the subscription ends with that. */
    WorkloadOptions workload();

    /** Whether other programs can attach to the folder, to keep a version and to judge a switch. */
    boolean attachable();

    /** The part of each version that is kept. */
    PathSelection paths();

    default boolean archive() {
        return this instanceof Archive;
    }

    default Subscription withUmask(@Nullable Umask umask) {
        StorageOptions masked = new StorageOptions(
                storage().keep(),
                storage().maxBytes(),
                storage().outsideLinks(),
                storage().noHardLinks(),
                umask);
        return archive()
                ? new Archive(reference(), folder(), masked)
                : new Live(reference(), folder(), masked, workload(), attachable(), paths());
    }

    /** Takes the size limit, the patterns and the ways of use from another subscription, where this one names none. */
    default Subscription withDefaultsFrom(Subscription former) {
        StorageOptions merged = new StorageOptions(
                storage().keep(),
                (storage().maxBytes() == null ? former : this).storage().maxBytes(),
                storage().outsideLinks(),
                storage().noHardLinks() || former.storage().noHardLinks(),
                storage().umask());
        if (archive()) return new Archive(reference(), folder(), merged);
        PathSelection selected = new PathSelection(
                (paths().include().isEmpty() ? former : this).paths().include(),
                (paths().exclude().isEmpty() ? former : this).paths().exclude());
        return new Live(reference(), folder(), merged, workload(), attachable() || former.attachable(), selected);
    }

    /** What the agent follows while another process attaches to run the hook, the check and the server. */
    default Subscription forAttachedServer() {
        WorkloadOptions onlyTimeout =
                new WorkloadOptions(null, null, null, workload().timeoutSeconds());
        return new Live(reference(), folder(), storage(), onlyTimeout, /* attachable= */ true, paths());
    }

    /** Whether the subscription has a health of its own. */
    default boolean monitorsHealth() {
        return workload().monitorsHealth();
    }

    /** Whether a hook, a check or a server of its own judges each switch. */
    default boolean judgesSwitches() {
        return workload().judgesSwitches();
    }

    /** Whether only the hooks of attached programs judge a switch. */
    default boolean reliesOnAttachedHooks() {
        return attachable() && !judgesSwitches();
    }

    default TagPattern pattern() {
        return TagPattern.parse(reference());
    }

    /** Whether the reference names a version. The tracker does not hear of such a subscription. */
    default boolean pinsVersion() {
        return pattern().selector() instanceof Reference.Version;
    }

    /** Empty for an archive of all tags, and for a pin. */
    default Optional<Reference.Tag> followedTag() {
        if (archive() && !reference().contains(":")) return Optional.empty();
        return pattern().selector() instanceof Reference.Tag tag ? Optional.of(tag) : Optional.empty();
    }

    /** Empty for a subscription in a folder. */
    default Optional<BucketPath> bucket() {
        return BucketPath.isMeant(folder()) ? Optional.of(BucketPath.parse(folder())) : Optional.empty();
    }

    /** The folder or the prefix of one of the covered artifacts. */
    default String locationOf(ArtifactName name) {
        return bucket().isPresent()
                ? folder() + "/" + pattern().owner().lowerCase() + "/" + name
                : folderOf(name).toString();
    }

    /** Not for an archive in a bucket. */
    default Path folderPath() {
        if (bucket().isPresent()) throw new IllegalStateException(folder() + " is a bucket, not a folder");
        return Path.of(folder());
    }

    /** The folder that holds {@code current} for one of the covered artifacts. */
    default Path folderOf(ArtifactName name) {
        return pattern().name() == null ? folderPath().resolve(name.value()) : folderPath();
    }

    /** Whether both cannot exist on one machine: a tag has one folder, an artifact one archive, and a folder one subscription. */
    default boolean conflictsWith(Subscription other) {
        boolean followsSame = archive()
                ? pattern().hasArtifactsOf(other.pattern())
                : pattern().equals(other.pattern());
        if (archive() == other.archive() && followsSame) return true;
        if (bucket().isPresent() || other.bucket().isPresent()) return false; // each artifact has its own prefix
        return folder().equals(other.folder()) || fillsFolderOf(other) || other.fillsFolderOf(this);
    }

    /** Whether this is a wildcard that would put another tag of the other's artifact into the other's folder. */
    private boolean fillsFolderOf(Subscription other) {
        TagPattern named = other.pattern();
        return named.name() != null
                && pattern().owner().equals(named.owner())
                && (archive() != other.archive()
                        || (!archive() && !pattern().selector().equals(named.selector())))
                && pattern().name() == null
                && folderOf(named.name()).equals(other.folderPath());
    }
}
