package dev.fileswarm.agent.gateway.hub;

import dev.fileswarm.agent.service.ArtifactVersion;

/**
 * The result of an import.
 *
 * @param created false if the version existed already
 * @param counter the counter of the tag's move, which identifies its rollout
 * @param omittedFiles how many files of the commit the version lacks
 * @param receivedBytes what came from the hub in this run
 */
public record ImportReport(
        ArtifactVersion version,
        boolean created,
        long counter,
        String commit,
        int files,
        int omittedFiles,
        long receivedBytes) {}
