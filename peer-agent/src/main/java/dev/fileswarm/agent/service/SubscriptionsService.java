package dev.fileswarm.agent.service;

import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.subscription.AbandonedFolder;
import dev.fileswarm.agent.service.subscription.BucketAccess;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.agent.service.subscription.SubscriptionStatus;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The subscriptions of this machine (docs/reference/subscriptions.md). Thread-safe. */
@NullMarked
public interface SubscriptionsService {
    /**
     * Pins the owner's key and starts to follow the tag. Replaces a subscription to the same artifacts in the same folder,
     * and makes one that has failed try again.
     */
    void subscribe(Subscription subscription) throws AgentException, IOException, InterruptedException;

    /**
     * Ends a subscription, and returns it. Its files stay.
     *
     * @param referenceOrFolder its pattern, or the absolute path of its folder
     */
    Subscription unsubscribe(String referenceOrFolder) throws AgentException, IOException, InterruptedException;

    /**
     * Follows a subscription whose commands the caller runs, for as long as the caller holds the folder's lease in the home.
     * It hides stored subscriptions that conflict with it, and needs no tracker.
     */
    void beginSupervised(Subscription subscription) throws AgentException, IOException, InterruptedException;

    /** Ends such a subscription at once. Its unfinished download stays. */
    void endSupervised(Subscription subscription) throws AgentException, IOException, InterruptedException;

    /** Tries the prefix of an archive with the agent's credentials, and fails unless it can be read. */
    BucketAccess checkBucket(BucketPath prefix) throws AgentException, IOException, InterruptedException;

    /** How many versions a subscription must keep so that it deletes none of those that its folder or bucket has been keeping. */
    int versionsToKeep(Subscription subscription) throws AgentException, IOException, InterruptedException;

    /** Returns an entry for each artifact, and at least one for each subscription. */
    List<SubscriptionStatus> list() throws AgentException, IOException;

    /** Returns the abandoned folders below the setting {@code subscriptions-root}. */
    List<AbandonedFolder> abandonedFolders() throws AgentException, IOException;

    /**
     * Waits until the state of a subscription may have changed, or for the timeout.
     *
     * @param seen what the previous call returned; 0 at first
     */
    long awaitChange(long seen, long timeoutMillis) throws AgentException, IOException, InterruptedException;
}
