package dev.fileswarm.tracker.peer;

import org.jspecify.annotations.NullMarked;
import org.springframework.data.mongodb.core.MongoOperations;
import org.springframework.stereotype.Component;

/** Changes with the readers of any artifact. Agents then renew their grants, and so learn of new epochs. */
@NullMarked
@Component
public class ReadersVersion extends SharedVersion {
    ReadersVersion(MongoOperations mongo) {
        super(mongo, "readers");
    }
}
