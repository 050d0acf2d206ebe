package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.gateway.http.format.Row;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.util.stream.Stream;

/** A route whose paths form a folder at the gateway's root. It also answers PROPFIND. */
interface FolderRoute extends Route {
    /** The name of the folder. */
    String prefix();

    /** Returns the matches in the whole folder, with paths from there. */
    Stream<Row> find(Search search) throws AgentException, IOException;
}
