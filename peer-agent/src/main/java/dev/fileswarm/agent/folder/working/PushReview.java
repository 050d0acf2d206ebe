package dev.fileswarm.agent.folder.working;

import dev.fileswarm.agent.artifact.Lineage;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.PushRequest.Flag;
import dev.fileswarm.agent.service.artifact.PushWarning;
import dev.fileswarm.agent.service.artifact.PushWarning.Kind;
import dev.fileswarm.agent.service.artifact.PushWarnings;
import dev.fileswarm.agent.service.artifact.SyncMark;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.artifact.SignedVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** All checks of one push, whoever has started it, and what its request makes of their warnings. Not thread-safe. */
public final class PushReview {
    private final PushRequest request;
    private final Disclosure disclosure;
    private final TagComparison comparison;
    private final List<PushWarning> warnings = new ArrayList<>();
    private Lineage base = Lineage.NONE;
    private long comparedVersion;
    private Advice advice = Advice.of("change the name or the options, or push again and confirm");

    public PushReview(Disclosure disclosure, TagComparison comparison) {
        this.request = disclosure.request();
        this.disclosure = disclosure;
        this.comparison = comparison;
    }

    /** Finds the warnings, given the tag's version or null. Fails for what no one can confirm. */
    public void examine(@Nullable SignedVersion current, boolean isPrivate)
            throws AgentException, IOException, InterruptedException {
        List<PushWarning> ofFiles = PushWarnings.of(request, folder().summary(), isPrivate, current);
        // A moved folder is a temporary one, which has no record.
        if (!request.has(Flag.MOVE)) {
            Optional<String> ofPrivateFiles = isPrivate ? Optional.empty() : disclosure.ofPrivateFiles(current == null);
            disclosure.ofSubscriptions(isPrivate).stream().map(Kind.CONCERN::of).forEach(warnings::add);
            addConcern(ofPrivateFiles);
            // A sync publishes whatever is dropped into its folder, and its members may not be those of the other
            // artifact.
            if ((!isPrivate || SyncMark.in(request.attributes()) != SyncMark.NONE) && warnings.isEmpty())
                addConcern(PrivateContents.find(disclosure.privateFolders(), folder(), isPrivate));
            addConcern(disclosure.ofNestedCopy());
            if (isPrivate
                    && (current == null
                            || !request.readers().isEmpty()
                            || folder().index().isSingleFile()))
                disclosure.ofPublicFiles().map(Kind.PUBLIC_ALREADY::of).ifPresent(warnings::add);
            if (current == null && request.has(Flag.DEFAULT_NAME)) addConcern(comparison.ofForgottenName());
            disclosure.ofLeftOutFiles().stream().map(Kind.CONCERN::of).forEach(warnings::add);
            TagComparison.Result result = compareWith(current == null ? null : ArtifactVersion.of(current));
            addConcern(result.concern());
            base = result.base();
        }
        warnings.addAll(ofFiles);
    }

    private void addConcern(Optional<String> concern) {
        concern.map(Kind.CONCERN::of).ifPresent(warnings::add);
    }

    /** Reports the warnings, and fails if the request does not allow one. */
    public void enforce(Consumer<String> listener) throws AgentException {
        requireConsent(PushWarning.texts(warnings, Kind.CONCERN), listener);
        PushWarnings.report(
                request,
                warnings.stream()
                        .filter(warning -> warning.kind() != Kind.CONCERN)
                        .toList(),
                listener);
    }

    /** The same for another writer's version, if the tag has moved since {@link #examine}. */
    public void enforceAgainst(ArtifactVersion current, Consumer<String> listener)
            throws AgentException, IOException, InterruptedException {
        if (current.number() != comparedVersion && !request.has(Flag.MOVE))
            requireConsent(compareWith(current).concern().stream().toList(), listener);
    }

    private TagComparison.Result compareWith(@Nullable ArtifactVersion current)
            throws AgentException, IOException, InterruptedException {
        TagComparison.Result result = comparison.with(current, request.has(Flag.IF_CURRENT));
        if (!result.advice().isEmpty()) advice = result.advice();
        comparedVersion = current == null ? 0 : current.number();
        return result;
    }

    private void requireConsent(List<String> concerns, Consumer<String> listener) throws AgentException {
        List<String> accepted = request.accepted();
        List<String> open = concerns.stream()
                .filter(concern -> accepted == null || !accepted.contains(concern))
                .toList();
        open.forEach(listener);
        if (accepted != null && !open.isEmpty()) throw ErrorCode.NOT_CONFIRMED.exception("nothing was pushed", advice);
    }

    public ScannedFolder folder() {
        return disclosure.folder();
    }

    public List<PushWarning> warnings() {
        return List.copyOf(warnings);
    }

    /** The versions that the new one builds on. */
    public Lineage base() {
        return base;
    }
}
