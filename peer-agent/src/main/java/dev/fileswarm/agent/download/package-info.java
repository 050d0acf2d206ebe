/**
 * Fetches files and folders. {@code job} queues and resumes downloads, and {@code file} and {@code tree} write them to disk. Both keep their
 * unfinished data in {@code partial}, and reach peers through {@code transfer}. {@code reader} reads contents on demand, and
 * {@code ondemand} the files of versions, for {@code stream}, mounts and the gateway.
 *
 * <p>Start reading at {@code job.JobManager}. Must not know subscriptions or the gateway.
 */
@NullMarked
package dev.fileswarm.agent.download;

import org.jspecify.annotations.NullMarked;
