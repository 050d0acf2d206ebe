package dev.fileswarm.agent.gateway.http;

import java.util.List;

/**
 * The path that a request may read.
 *
 * @param rootDepth how many segments after a version name the file or folder that the request must stay in; 0 for no such limit
 */
record AdmittedPath(List<String> segments, int rootDepth) {
    AdmittedPath {
        segments = List.copyOf(segments);
    }

    static AdmittedPath unconfined(List<String> segments) {
        return new AdmittedPath(segments, 0);
    }
}
