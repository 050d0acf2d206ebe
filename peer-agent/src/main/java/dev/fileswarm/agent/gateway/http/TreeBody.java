package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.base.model.ByteSpan;
import dev.fileswarm.agent.base.model.ScopedContent;
import dev.fileswarm.agent.download.byid.FileReader;
import dev.fileswarm.agent.download.reader.ContentReader;
import dev.fileswarm.agent.history.restore.SupersededFiles;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads ranges of a version's body from what the agent serves, else from its history if that is allowed, else from the swarm.
 *
 * @param byId null unless the version has no body, and is read file by file
 */
record TreeBody(
        ScopedContent content,
        ContentReader reader,
        SupersededFiles superseded,
        @Nullable FileReader byId) {
    void copy(List<ByteSpan> spans, ContentReader.Sink sink) throws AgentException, IOException, InterruptedException {
        if (byId != null) byId.copy(reader, spans, superseded::read, sink);
        else reader.copy(content, spans, superseded::read, sink);
    }
}
