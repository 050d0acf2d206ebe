package dev.fileswarm.tracker.artifact;

import dev.fileswarm.protocol.name.Reference;
import dev.fileswarm.protocol.signing.Payloads;
import dev.fileswarm.tracker.problem.ProblemException;
import java.util.Map;
import java.util.Objects;

/** A signed move of a tag to the version {@code number}. */
public record TagMove(String name, long number, long counter, Map<String, String> attributes, String signature) {
    static final String LATEST = "latest";

    public TagMove {
        attributes = Objects.requireNonNullElse(attributes, Map.of());
    }

    static void requireValidName(String name) {
        if (!Reference.Tag.isValid(name)) throw ProblemException.invalid("tag", Reference.Tag.RULE);
    }

    boolean isLatest() {
        return name.equals(LATEST);
    }

    byte[] payload(Payloads payloads, ArtifactId artifact, String tree) {
        return payloads.ofTagMove(artifact.owner(), artifact.name(), name, number, tree, counter, attributes);
    }
}
