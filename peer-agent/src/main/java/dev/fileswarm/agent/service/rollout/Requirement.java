package dev.fileswarm.agent.service.rollout;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.jspecify.annotations.NullMarked;

/** The subscribers on which a version has to be live for a wait to succeed. */
@NullMarked
@JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type")
public sealed interface Requirement {
    /** Those that were online at the start. */
    record Online() implements Requirement {}

    record All() implements Requirement {}

    /** The canaries. Without any, this is {@link Online}. */
    record Canaries() implements Requirement {}

    /** A share of those that were online at the start. */
    record Share(int percent) implements Requirement {}
}
