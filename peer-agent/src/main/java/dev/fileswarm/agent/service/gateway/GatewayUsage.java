package dev.fileswarm.agent.service.gateway;

import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * What a gateway has done since it started.
 *
 * @param requests finished requests, by HTTP status
 * @param hubMisses failed requests of Hugging Face's clients, by reason
 * @param hitBytes bytes that were on this machine when their read began
 * @param missBytes bytes that had to be fetched first
 */
@NullMarked
public record GatewayUsage(
        Map<Integer, Long> requests,
        Map<String, Long> hubMisses,
        long hitBytes,
        long missBytes,
        long cacheBytes,
        long cacheLimitBytes) {}
