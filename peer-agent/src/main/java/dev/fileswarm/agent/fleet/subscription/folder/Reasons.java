package dev.fileswarm.agent.fleet.subscription.folder;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.DiskProblems;
import dev.fileswarm.agent.service.subscription.Subscription;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Puts failures into the words that a subscriber reports. */
public final class Reasons {
    private Reasons() {}

    public static Advice of(Exception failure) {
        Optional<AgentException> ofDisk = DiskProblems.explain(failure);
        if (ofDisk.isPresent()) return of(ofDisk.get());
        return switch (failure) {
            case AgentException known -> join(known.getMessage(), known.advice());
            case UncheckedIOException wrapped when wrapped.getCause() != null -> of(wrapped.getCause());
            case IOException other when other.getMessage() != null -> Advice.of(other.getMessage());
            default -> Advice.of(failure.toString());
        };
    }

    /** A subscriber has run no command that it could repeat. */
    private static Advice join(@Nullable String problem, Advice advice) {
        boolean isUseful = !advice.isEmpty() && advice.kind() != Advice.Kind.REPEAT;
        return isUseful ? Advice.of(problem + "; ").and(advice) : Advice.of(problem);
    }

    public static String lostState(Subscription subscription) {
        return subscription.folder() + " has lost its state, so its disk may not be mounted; mount it, or repeat the"
                + " subscribe command with the same options to download everything again";
    }

    public static String missing(Changes changes, long version) {
        return "v" + version + " lacks " + Changes.name(changes.missing())
                + " on this machine; restoring it from any version that an online machine serves";
    }

    public static String edited(Changes changes, Path current) {
        return "edited on this machine: " + Changes.name(changes.edited()) + " in " + current
                + "; undo the edit, or move the file away to have it restored";
    }

    /** Keeps line feeds, replaces other control characters, and cuts the text to what the tracker accepts. */
    public static String forTracker(String reason, int maxLength) {
        String plain = reason.replace("\r\n", "\n")
                .replaceAll("\\e\\[[0-9;?]*[A-Za-z]", "")
                .replaceAll("[\\p{Cc}\\p{Cs}&&[^\\n]]", " ");
        if (plain.length() <= maxLength) return plain;
        return plain.substring(0, Character.isLowSurrogate(plain.charAt(maxLength)) ? maxLength - 1 : maxLength);
    }

    /** The tracker hides a private artifact from other machines, so they cannot tell it from a removed one. */
    public static String noLongerListed(Reference tag) {
        return "this machine is not a reader of " + tag.artifact()
                + ", or the tag was removed; it keeps its files, and follows again if " + tag.owner()
                + " adds it or pushes again";
    }

    public static String noLongerReader(Reference tag) {
        return "this machine is no longer a reader of " + tag.withSelector(Reference.Tag.LATEST)
                + "; it keeps its files, and follows again if " + tag.owner() + " adds it";
    }
}
