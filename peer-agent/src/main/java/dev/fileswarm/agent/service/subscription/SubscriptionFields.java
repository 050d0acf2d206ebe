package dev.fileswarm.agent.service.subscription;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.fileswarm.agent.content.store.Umask;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The flat form of a {@link Subscription}, as options, settings, stored files and the local API have it. */
@NullMarked
public record SubscriptionFields(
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
        boolean noHardLinks,

        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> include,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> exclude,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Umask umask) {

    static SubscriptionFields of(Subscription subscription) {
        StorageOptions storage = subscription.storage();
        WorkloadOptions workload = subscription.workload();
        return new SubscriptionFields(
                subscription.reference(),
                subscription.folder(),
                storage.keep(),
                storage.maxBytes(),
                workload.onUpdate(),
                workload.timeoutSeconds(),
                storage.outsideLinks(),
                subscription.archive(),
                subscription.attachable(),
                workload.check(),
                workload.server(),
                storage.noHardLinks(),
                subscription.paths().include(),
                subscription.paths().exclude(),
                storage.umask());
    }

    /**
     * Returns the subscription that the fields describe.
     *
     * @throws IllegalArgumentException if a field is invalid, or does not go with the others
     */
    public Subscription parse() {
        if (reference == null || folder == null)
            throw new IllegalArgumentException("a reference and a folder are needed");
        StorageOptions storage = new StorageOptions(keep, maxBytes, outsideLinks, noHardLinks, umask);
        WorkloadOptions workload = new WorkloadOptions(onUpdate, check, server, hookTimeoutSeconds);
        PathSelection paths = new PathSelection(include, exclude);
        if (!archive) return new Subscription.Live(reference, folder, storage, workload, attachable, paths);
        if (paths.hasPatterns())
            throw new IllegalArgumentException(
                    "an archive keeps complete copies, so it cannot include or exclude paths");
        if (onUpdate != null)
            throw new IllegalArgumentException("an archive uses no version, so it cannot have a hook");
        if (workload.monitorsHealth())
            throw new IllegalArgumentException("an archive uses no version, so it cannot have a check or a server");
        if (attachable)
            throw new IllegalArgumentException("an archive has no live version, so it cannot be attachable");
        return new Subscription.Archive(reference, folder, storage);
    }
}
