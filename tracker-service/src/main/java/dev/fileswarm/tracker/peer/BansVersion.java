package dev.fileswarm.tracker.peer;

import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.stereotype.Component;

/**
 * A number that grows with every ban made or lifted, at all trackers of a store. Heartbeats tell it, so that peers learn
 * within one of whom to refuse: a credential that is out cannot be taken back.
 */
@Component
public class BansVersion extends SharedVersion {
    BansVersion(MongoOperations mongo) {
        super(mongo, "bans");
    }
}
