package dev.fileswarm.agent.cli.command.account;

import dev.fileswarm.agent.artifact.ArtifactHandover;
import dev.fileswarm.agent.artifact.ArtifactReview;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options with which {@code join} replaces an owner's key. */
@NullMarked
final class KeyChangeOptions {
    @Option(
            names = "--former-key",
            paramLabel = "FILE",
            description = "Replace an owner's key, which signs its successor; - reads it from stdin.")
    @Nullable
    Path formerKey;

    @Option(
            names = "--lost-key",
            description = "Replace an owner's key without it. Each subscriber must accept the new one.")
    boolean isLost;

    @Option(
            names = "--disown",
            paramLabel = "NAME:VERSION",
            description = "With a new key: undo what a stolen key published. NAME:v8 removes v8 and all later versions."
                    + " NAME:TAG undoes that tag's last move and all later moves. Repeatable.")
    List<String> disowned = new ArrayList<>();

    @Option(
            names = "--drop",
            paramLabel = "NAME",
            description = "With a new key: remove this writer or reader from all artifacts. Repeatable.")
    List<String> dropped = new ArrayList<>();

    @Option(
            names = {"-y", "--yes"},
            description = "With a new key: accept the review without a question.")
    boolean yes;

    boolean changesKey() {
        return formerKey != null || isLost;
    }

    void validate(boolean restoresKey, boolean readsLinkFromStdin) {
        if ((formerKey != null && isLost) || (restoresKey && changesKey()))
            throw CommandFailure.usage("--key, --former-key and --lost-key exclude each other", "give one of them");
        if (!changesKey() && (yes || !disowned.isEmpty() || !dropped.isEmpty()))
            throw CommandFailure.usage(
                    "--disown, --drop and --yes are for replacing a key", "add --former-key FILE or --lost-key");
        if (readsLinkFromStdin && Path.of("-").equals(formerKey))
            throw CommandFailure.usage("the link and the key cannot both come from stdin", "give the key as a file");
        for (String text : disowned) {
            if (!text.contains(":"))
                throw CommandFailure.usage(
                        "--disown needs a version or a tag",
                        "name the first version that is not yours, such as model:v8");
        }
    }

    /** Fails for a choice that matches nothing, because a typing error would adopt a thief's work. */
    void requireMatches(PeerName owner, List<ArtifactReview> reviews) {
        for (String text : disowned) {
            Reference reference = ArtifactLookup.parse(text);
            boolean isOwn = reference.owner() == null || owner.equals(reference.owner());
            if (!isOwn
                    || reviews.stream()
                            .noneMatch(review ->
                                    review.name().equals(reference.name()) && review.has(reference.selector())))
                throw CommandFailure.usage(
                        owner + " has no " + Printable.excerpt(text),
                        "leave out --disown and --yes to see the versions and tags");
        }
        for (String name : dropped) {
            if (reviews.stream().noneMatch(review -> review.hasWriterOrReader(name)))
                throw CommandFailure.usage(
                        owner + " has no writer or reader " + Printable.excerpt(name),
                        "leave out --drop and --yes to see them");
        }
    }

    /** The new key cannot adopt a list that the present key has not signed, because a thief may have made it. */
    void requireNoLostWriter(PeerName owner, List<ArtifactReview> reviews) {
        for (ArtifactReview review : reviews) {
            List<String> lost = review.unverifiedWriters().stream()
                    .map(PeerName::value)
                    .filter(name -> !isDropped(name))
                    .toList();
            if (lost.isEmpty()) continue;
            throw new CommandFailure(
                    ErrorCode.USAGE,
                    owner + "/" + review.name() + " would lose its writers, and their versions would become invalid",
                    "the present key has not signed them, as after an interrupted join",
                    "repeat that join in its home first; if that home is gone, give them up with --drop "
                            + String.join(" --drop ", lost));
        }
    }

    private boolean isDropped(String name) {
        return dropped.stream().anyMatch(name::equalsIgnoreCase);
    }

    ArtifactHandover applyTo(ArtifactReview review) {
        List<Reference.Selector> selectors = disowned.stream()
                .map(ArtifactLookup::parse)
                .filter(reference -> reference.name().equals(review.name()))
                .map(Reference::selector)
                .toList();
        return ArtifactHandover.of(review, selectors, this::isDropped);
    }
}
