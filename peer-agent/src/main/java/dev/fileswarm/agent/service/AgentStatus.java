package dev.fileswarm.agent.service;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * How an agent stands.
 *
 * @param trackerState connected, or why not
 * @param tcpPort where peers reach it
 * @param udpPort where blocks reach it; null where it speaks no UDP
 * @param duplicateIdentity true if another agent runs with the same name and key; otherwise null
 */
public record AgentStatus(
        String name,
        String tracker,
        String trackerId,
        String trackerState,
        int tcpPort,
        Integer udpPort,
        int shares,
        int downloads,
        int links,
        long uploadedBytes,
        long pid,
        String home,
        @JsonInclude(JsonInclude.Include.NON_NULL) Boolean duplicateIdentity,
        String version) {
    public static final String CONNECTED = "connected";

    /** The {@code trackerState} until the tracker has answered for the first time, or could not be reached. */
    public static final String SIGNING_IN = "signing in";
}
