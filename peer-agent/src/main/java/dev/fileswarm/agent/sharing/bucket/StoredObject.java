package dev.fileswarm.agent.sharing.bucket;

import dev.fileswarm.agent.base.model.BucketPath;
import dev.fileswarm.agent.base.model.ContentId;
import dev.fileswarm.agent.content.hash.StreamHasher;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.sharing.s3.ObjectStore;
import java.io.IOException;

/** An object that is named by its content. */
record StoredObject(BucketPath path, ContentId id) {
    /** Passes the bytes to the sink, and fails afterwards with {@code object-damaged} if they are missing or wrong. */
    void download(ObjectStore store, ObjectStore.Sink sink) throws AgentException, IOException, InterruptedException {
        StreamHasher hasher = new StreamHasher();
        try {
            store.read(path, null, 0, id.sizeBytes(), (bytes, offset) -> {
                hasher.update(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
                sink.write(bytes, offset);
            });
        } catch (AgentException e) {
            if (!e.is(ErrorCode.OBJECT_NOT_FOUND) && !e.is(ErrorCode.OBJECT_CHANGED)) throw e;
        }
        if (!hasher.finish().equals(id)) throw damaged(path);
    }

    static AgentException damaged(BucketPath path) {
        return damaged(path, "the archive replaces it when a machine that has the version is online");
    }

    static AgentException damaged(BucketPath path, String advice) {
        return new AgentException(ErrorCode.OBJECT_DAMAGED, path + " is missing or damaged", advice);
    }
}
