package dev.fileswarm.agent.download.engine;

import java.io.OutputStream;

/** Where what is fetched goes in the end. */
public sealed interface DownloadTarget {
    /** Under its final name. @param force whether a file of that name is replaced */
    record ToFile(boolean force) implements DownloadTarget {}

    /** Stays in the part file, which the caller finishes. That has its manifest afterwards, even if no chunk was wanted. */
    record InPlace() implements DownloadTarget {}

    /** Out in order, as it is verified; the part file is only where it waits. The stream is flushed, not closed. */
    record ToStream(OutputStream out) implements DownloadTarget {}
}
