package dev.fileswarm.agent.service.gateway;

import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/**
 * A URL that needs no token.
 *
 * @param loopback whether it works only on the gateway's machine
 */
@NullMarked
public record SignedLink(String url, Instant expires, boolean loopback) {}
