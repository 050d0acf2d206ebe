package dev.fileswarm.agent.service.subscription;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.name.TagPattern;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A machine's standing order to keep a folder at the version that a tag points to, or at one pinned version.
 *
 * @param reference a {@link TagPattern}
 * @param folder an absolute path, or for an archive a {@link BucketPath}
 * @param keep how many versions stay on disk, the current one included
 * @param maxBytes the size of the largest version that is accepted; null for no limit
 * @param onUpdate the shell command that runs after a switch; null for none
 * @param outsideLinks whether links that leave the tree are allowed
 * @param archive whether the machine only keeps and serves copies; {@code keep} then counts those beyond the tagged ones and the rollback targets
 * @param attachable whether other programs can attach to the folder, to hold a version and to judge a switch
 * @param server runs only in the process of {@code subscribe --run}, and the subscription ends with that
 * @param noHardLinks whether each version has its own copy of every file
 */
@NullMarked
public record Subscription(
        String reference,
        String folder,
        int keep,
        @Nullable Long maxBytes,
        @Nullable String onUpdate,
        long hookTimeoutSeconds,
        boolean outsideLinks,

        @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean archive,

        @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean attachable,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable HealthCheck check,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable ServerCommand server,

        @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean noHardLinks) {
    public static final int DEFAULT_KEEP = 2;
    public static final Duration DEFAULT_HOOK_TIMEOUT = Duration.ofMinutes(5);

    public Subscription {
        if (reference == null || folder == null)
            throw new IllegalArgumentException("a reference and a folder are needed");
        // Without a tag, an archive follows all tags.
        reference = TagPattern.parse(reference) + (archive && reference.endsWith(":latest") ? ":latest" : "");
        if (archive && TagPattern.parse(reference).selector() instanceof Reference.Version)
            throw new IllegalArgumentException("an archive follows tags, so it cannot be pinned to a version");
        if (archive && onUpdate != null)
            throw new IllegalArgumentException("an archive uses no version, so it cannot have a hook");
        if (archive && (check != null || server != null))
            throw new IllegalArgumentException("an archive uses no version, so it cannot have a check or a server");
        if (server != null && TagPattern.parse(reference).name() == null)
            throw new IllegalArgumentException("a server runs on one artifact, so it cannot follow OWNER/*");
        if (archive && attachable)
            throw new IllegalArgumentException("an archive has no live version, so it cannot be attachable");
        if (BucketPath.isMeant(folder)) {
            if (!archive) throw new IllegalArgumentException("only an archive can be in a bucket");
            folder = BucketPath.parse(folder).toString();
        } else {
            if (!Path.of(folder).isAbsolute())
                throw new IllegalArgumentException("the folder must be an absolute path");
            folder = Path.of(folder).normalize().toString();
        }
        if (keep < 1) throw new IllegalArgumentException("at least 1 version must be kept");
        if (hookTimeoutSeconds < 1) throw new IllegalArgumentException("the hook's timeout must be at least 1 second");
        if (onUpdate != null && onUpdate.isBlank()) throw new IllegalArgumentException("the hook's command is empty");
    }

    /** A subscription whose versions may share files. */
    public Subscription(
            String reference,
            String folder,
            int keep,
            @Nullable Long maxBytes,
            @Nullable String onUpdate,
            long hookTimeoutSeconds,
            boolean outsideLinks,
            boolean archive,
            boolean attachable,
            @Nullable HealthCheck check,
            @Nullable ServerCommand server) {
        this(
                reference,
                folder,
                keep,
                maxBytes,
                onUpdate,
                hookTimeoutSeconds,
                outsideLinks,
                archive,
                attachable,
                check,
                server,
                /* noHardLinks= */ false);
    }

    /** A subscription that is neither an archive nor attachable. */
    public Subscription(
            String reference,
            String folder,
            int keep,
            @Nullable Long maxBytes,
            @Nullable String onUpdate,
            long hookTimeoutSeconds,
            boolean outsideLinks) {
        this(
                reference,
                folder,
                keep,
                maxBytes,
                onUpdate,
                hookTimeoutSeconds,
                outsideLinks,
                /* archive= */ false,
                /* attachable= */ false,
                null,
                null);
    }

    /** A subscription with the default settings, and no hook. */
    public static Subscription of(String reference, String folder) {
        return new Subscription(reference, folder, DEFAULT_KEEP, null, null, DEFAULT_HOOK_TIMEOUT.toSeconds(), false);
    }

    public Subscription asAttachable() {
        return attachableWith(onUpdate, check, server);
    }

    /** What the agent follows while another process attaches to run the hook, the check and the server. */
    public Subscription forAttachedServer() {
        return attachableWith(null, null, null);
    }

    private Subscription attachableWith(
            @Nullable String onUpdate, @Nullable HealthCheck check, @Nullable ServerCommand server) {
        return new Subscription(
                reference,
                folder,
                keep,
                maxBytes,
                onUpdate,
                hookTimeoutSeconds,
                outsideLinks,
                archive,
                /* attachable= */ true,
                check,
                server,
                noHardLinks);
    }

    /** Whether the subscription has a health of its own. */
    public boolean monitorsHealth() {
        return check != null || server != null;
    }

    /** Whether a hook, a check or a server of its own judges each switch. */
    public boolean judgesSwitches() {
        return onUpdate != null || monitorsHealth();
    }

    /** Whether only the hooks of attached programs judge a switch. */
    public boolean reliesOnAttachedHooks() {
        return attachable && !judgesSwitches();
    }

    public TagPattern pattern() {
        return TagPattern.parse(reference);
    }

    /** Whether the reference names a version. The tracker does not hear of such a subscription. */
    public boolean pinsVersion() {
        return pattern().selector() instanceof Reference.Version;
    }

    /** Empty for an archive of all tags, and for a pin. */
    public Optional<Reference.Tag> followedTag() {
        if (archive && !reference.contains(":")) return Optional.empty();
        return pattern().selector() instanceof Reference.Tag tag ? Optional.of(tag) : Optional.empty();
    }

    /** Empty for a subscription in a folder. */
    public Optional<BucketPath> bucket() {
        return BucketPath.isMeant(folder) ? Optional.of(BucketPath.parse(folder)) : Optional.empty();
    }

    /** The folder or the prefix of one of the covered artifacts. */
    public String locationOf(ArtifactName name) {
        return bucket().isPresent()
                ? folder + "/" + pattern().owner().lowerCase() + "/" + name
                : folderOf(name).toString();
    }

    /** Not for an archive in a bucket. */
    public Path folderPath() {
        if (bucket().isPresent()) throw new IllegalStateException(folder + " is no folder");
        return Path.of(folder);
    }

    /** The folder that holds {@code current} for one of the covered artifacts. */
    public Path folderOf(ArtifactName name) {
        return pattern().name() == null ? folderPath().resolve(name.value()) : folderPath();
    }

    /** Whether both cannot exist on one machine: a tag has one folder, an artifact one archive, and a folder one subscription. */
    public boolean conflictsWith(Subscription other) {
        boolean followsSame =
                archive ? pattern().hasArtifactsOf(other.pattern()) : pattern().equals(other.pattern());
        if (archive == other.archive && followsSame) return true;
        if (bucket().isPresent() || other.bucket().isPresent()) return false; // each artifact has its own prefix
        return folder.equals(other.folder) || fillsFolderOf(other) || other.fillsFolderOf(this);
    }

    /** Whether this is a wildcard that would put another tag of the other's artifact into the other's folder. */
    private boolean fillsFolderOf(Subscription other) {
        TagPattern named = other.pattern();
        return named.name() != null
                && pattern().owner().equals(named.owner())
                && (archive != other.archive
                        || (!archive && !pattern().selector().equals(named.selector())))
                && pattern().name() == null
                && folderOf(named.name()).equals(other.folderPath());
    }
}
