package dev.fileswarm.agent.fleet.subscription;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.fleet.subscription.folder.KnownFolders;
import dev.fileswarm.agent.fleet.subscription.folder.SubscribedFolder;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.subscription.Attachment;
import dev.fileswarm.agent.service.subscription.SubscriberProgress;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.TagPattern;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The subscriptions of a home: those from its settings, and those that commands have stored in {@code subscriptions.json}.
 * An entry of the settings hides a stored one with its pattern or its folder.
 *
 * @param supervised those of commands that run a server beside the agent; they also hide stored ones
 */
public record SubscriptionList(
        List<Subscription> configured, List<Subscription> supervised, List<Subscription> stored) {

    /** Each lower format is a subset of this one. */
    private static final int FORMAT = 5;

    /** Only an old file has the last two lists. No migration merges them, since a user may restore such a file at any time. */
    private record Contents(
            int format,
            List<Subscription> subscriptions,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Subscription> archives,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Subscription> pins) {
        Contents {
            subscriptions = List.copyOf(subscriptions);
            archives = archives == null ? List.of() : List.copyOf(archives);
            pins = pins == null ? List.of() : List.copyOf(pins);
        }
    }

    /** Reads the stored subscriptions. The file is replaced atomically, so an agent may be running. */
    public static SubscriptionList load(Path home, List<Subscription> configured) throws AgentException, IOException {
        List<Subscription> supervised = SupervisorLease.activeIn(home).stream()
                .filter(one -> SupervisorLease.of(home, one).isHeld()
                        && configured.stream().noneMatch(one::conflictsWith))
                .toList();
        Path file = HomeFile.SUBSCRIPTIONS.in(home);
        if (!Files.exists(file)) return new SubscriptionList(configured, supervised, List.of());
        String problem;
        try {
            Contents contents = StoredJson.read(file, Contents.class);
            if (contents.format() >= 1 && contents.format() <= FORMAT)
                return new SubscriptionList(
                        configured,
                        supervised,
                        Stream.of(contents.subscriptions(), contents.archives(), contents.pins())
                                .flatMap(List::stream)
                                .toList());
            problem = " is of another release";
        } catch (StoredJson.DamagedException e) {
            problem = " is damaged";
        }
        throw ErrorCode.FILE_UNREADABLE.exception(file + problem, "restore it, or delete it and subscribe again");
    }

    /** Whether the home has ever had a subscription, so that the tracker may know of one. */
    static boolean wasSaved(Path home) {
        return Files.exists(HomeFile.SUBSCRIPTIONS.in(home));
    }

    void save(Path home) throws IOException {
        DurableFiles.write(
                HomeFile.SUBSCRIPTIONS.in(home),
                StoredJson.indented(new Contents(FORMAT, stored, List.of(), List.of())));
    }

    /** The subscriptions in effect, by reference, as the agent follows them. */
    public List<Subscription> all() {
        Stream<Subscription> visible = stored.stream().filter(own -> !isHidden(own));
        return Stream.concat(overriding(), visible)
                .sorted(Comparator.comparing(Subscription::reference))
                .toList();
    }

    /** The prefixes of the archives that are in buckets. */
    public Set<BucketPath> buckets() {
        return all().stream()
                .flatMap(one -> one.bucket().stream())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private Stream<Subscription> overriding() {
        return Stream.concat(configured.stream(), supervised.stream().map(Subscription::forAttachedServer));
    }

    /** A supervised subscription as its command has given it. */
    private Optional<Subscription> supervisedAs(Subscription followed) {
        return supervised.stream()
                .filter(one -> one.forAttachedServer().equals(followed))
                .findFirst();
    }

    private void requireStored(Subscription followed) throws AgentException {
        if (configured.contains(followed)) throw SubscriptionErrors.configured(followed);
        if (supervisedAs(followed).isPresent()) throw SubscriptionErrors.supervised(followed);
    }

    /** Adds a supervised subscription, in place of the one with its folder. */
    SubscriptionList withSupervised(Subscription added) throws AgentException {
        SubscriptionList others = withoutSupervised(one -> one.folder().equals(added.folder()));
        for (Subscription other : others.all()) {
            if (other.conflictsWith(added)) others.requireStored(other);
        }
        return new SubscriptionList(
                configured,
                Stream.concat(others.supervised.stream(), Stream.of(added)).toList(),
                stored);
    }

    SubscriptionList withoutSupervised(Predicate<Subscription> isRemoved) {
        return new SubscriptionList(
                configured, supervised.stream().filter(isRemoved.negate()).toList(), stored);
    }

    private boolean isHidden(Subscription own) {
        return overriding().anyMatch(own::conflictsWith);
    }

    /** The stored subscriptions that an entry of the settings or a supervised one hides. */
    private List<Subscription> hiddenBy(Subscription subscription) {
        return stored.stream()
                .filter(own -> overriding().anyMatch(subscription::equals)
                        && own.conflictsWith(subscription)
                        && !own.equals(subscription))
                .toList();
    }

    /** Gives a subscription the umask of the one in its folder, so that a retry from another shell changes no permissions. */
    Subscription withFormerUmask(Subscription given) {
        for (Subscription former : all()) {
            if (former.folder().equals(given.folder()))
                return given.withUmask(former.storage().umask());
        }
        return given;
    }

    /** Adds a subscription, in place of one to the same artifacts in the same folder. */
    SubscriptionList with(Subscription added) throws AgentException {
        if (configured.contains(added)) return this;
        for (Subscription other : all()) {
            if (!other.conflictsWith(added)) continue;
            requireStored(other);
            boolean isReplaced =
                    other.folder().equals(added.folder()) && other.pattern().hasArtifactsOf(added.pattern());
            if (!isReplaced) throw SubscriptionErrors.conflict(other);
            if (other.archive() && !added.archive()) throw SubscriptionErrors.archive(other);
        }
        for (Subscription hidden : stored) {
            if (isHidden(hidden) && hidden.conflictsWith(added))
                throw SubscriptionErrors.hidden(
                        hidden,
                        overriding().anyMatch(other -> other.folder().equals(hidden.folder()))
                                ? hidden.reference()
                                : hidden.folder());
        }
        return new SubscriptionList(
                configured,
                supervised,
                Stream.concat(stored.stream().filter(other -> !other.conflictsWith(added)), Stream.of(added))
                        .toList());
    }

    SubscriptionList without(Subscription removed) {
        return new SubscriptionList(
                configured,
                supervised,
                stored.stream().filter(other -> !other.equals(removed)).toList());
    }

    /** Finds the stored subscription with a pattern or a folder. A pattern without a tag will do if only one tag is followed. */
    Subscription findStored(String referenceOrFolder) throws AgentException {
        List<Subscription> matches = matching(referenceOrFolder);
        if (matches.size() > 1) throw SubscriptionErrors.ambiguous(referenceOrFolder, matches);
        if (matches.isEmpty()) throw SubscriptionErrors.notFound(referenceOrFolder);
        requireStored(matches.getFirst());
        return matches.getFirst();
    }

    private List<Subscription> matching(String word) {
        try {
            if (word.startsWith("/"))
                return where(other -> other.folder()
                        .equals(PathNames.current().parse(word).normalize().toString()));
            if (BucketPath.isMeant(word))
                return where(other -> other.bucket().equals(Optional.of(BucketPath.parse(word))));
            TagPattern pattern = TagPattern.parse(word);
            List<Subscription> exact = where(other -> other.pattern().equals(pattern));
            return exact.isEmpty() && !word.contains(":")
                    ? where(other -> other.pattern().hasArtifactsOf(pattern))
                    : exact;
        } catch (IllegalArgumentException e) {
            return List.of();
        }
    }

    /** Hidden subscriptions match only if none in effect does. */
    private List<Subscription> where(Predicate<Subscription> condition) {
        List<Subscription> inEffect = all().stream().filter(condition).toList();
        return inEffect.isEmpty() ? stored.stream().filter(condition).toList() : inEffect;
    }

    /** Describes the subscriptions by their folders alone, for a home whose agent is not following them. */
    public List<SubscriptionStatus> statusesOnDisk() {
        SubscriberProgress idle = SubscriberProgress.waitingBecause(
                Advice.of("the agent is not running; start it: ").command("peer"));
        List<SubscriptionStatus> statuses = new ArrayList<>();
        for (Subscription subscription : all()) {
            List<ArtifactName> names = KnownFolders.artifactsOf(subscription);
            if (names.isEmpty()) statuses.add(emptyStatus(subscription, idle));
            for (ArtifactName name : names)
                statuses.add(status(subscription, name, null, null, null, idle, List.of(), List.of(), List.of(), null));
        }
        return statuses;
    }

    SubscriptionStatus status(
            Subscription subscription,
            ArtifactName name,
            @Nullable Long settled,
            @Nullable Long wanted,
            @Nullable Long ready,
            SubscriberProgress progress,
            List<SubscriptionStatus.Leftover> leftovers,
            List<Long> archivedVersions,
            List<Attachment> attachments,
            SubscriptionStatus.@Nullable Serving serving) {
        // The restart of another process's server must not fail the readiness of this agent, which may run one too.
        Optional<Subscription> given = supervisedAs(subscription);
        return new SubscriptionStatus(
                given.orElse(subscription),
                given.isPresent() || configured.contains(subscription),
                subscription.pattern().of(name).toString(),
                subscription.locationOf(name),
                subscription.bucket().isPresent()
                        ? null
                        : SubscribedFolder.linkedVersion(subscription.folderOf(name))
                                .orElse(null),
                settled,
                wanted,
                ready,
                progress,
                leftovers,
                hiddenBy(subscription),
                archivedVersions,
                attachments,
                given.isEmpty() || serving == null
                        ? serving
                        : new SubscriptionStatus.Serving(serving.health(), /* isReady= */ settled != null));
    }

    /** The status of a wildcard that covers nothing yet. */
    SubscriptionStatus emptyStatus(Subscription subscription, SubscriberProgress progress) {
        return new SubscriptionStatus(
                subscription,
                configured.contains(subscription),
                subscription.reference(),
                subscription.folder(),
                null,
                null,
                null,
                null,
                progress,
                List.of(),
                hiddenBy(subscription),
                List.of(),
                List.of(),
                null);
    }
}
