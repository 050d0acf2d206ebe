package dev.fileswarm.agent.sharing.tree.work;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.tree.TreeChanges;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushConsent;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The concerns of one push, and what its {@link PushConsent} makes of them. Not thread-safe. */
public final class PushReview {
    private final PushConsent consent;
    private final Disclosure disclosure;
    private final TagComparison comparison;
    private final List<String> concerns = new ArrayList<>();
    private Lineage base = Lineage.NONE;
    private long comparedVersion;
    private Advice advice = Advice.of("change the name or the options, or push again and confirm");

    public PushReview(Disclosure disclosure, TagComparison comparison) {
        this.consent = disclosure.request().consent();
        this.disclosure = disclosure;
        this.comparison = comparison;
    }

    /** Finds the concerns, given the tag's version or null. */
    public List<String> examine(@Nullable ArtifactVersion current, boolean isPrivate)
            throws AgentException, IOException, InterruptedException {
        if (!isPrivate) disclosure.ofPrivateFiles(current == null).ifPresent(concerns::add);
        if (!isPrivate && concerns.isEmpty())
            PrivateContents.find(disclosure.privateFolders().recorded(), comparison)
                    .ifPresent(concerns::add);
        if (current == null && !consent.named()) comparison.ofForgottenName().ifPresent(concerns::add);
        disclosure.ofExcludedFiles().ifPresent(concerns::add);
        base = compareWith(current);
        return List.copyOf(concerns);
    }

    /** Compares again if the tag has moved since {@link #examine}. */
    public void reexamine(ArtifactVersion current) throws AgentException, IOException, InterruptedException {
        if (current.number() != comparedVersion) compareWith(current);
    }

    private Lineage compareWith(@Nullable ArtifactVersion current)
            throws AgentException, IOException, InterruptedException {
        TagComparison.Result result = comparison.with(current, consent.ifCurrent());
        result.concern().ifPresent(concerns::add);
        if (!result.advice().isEmpty()) advice = result.advice();
        comparedVersion = current == null ? 0 : current.number();
        return result.base();
    }

    /** Reports the concerns that are new and not accepted. Fails if there is one, and a person can be asked. */
    public void requireConsent(Consumer<String> warnings) throws AgentException {
        List<String> accepted = consent.accepted();
        List<String> open = concerns.stream()
                .filter(concern -> accepted == null || !accepted.contains(concern))
                .toList();
        concerns.clear();
        open.forEach(warnings);
        if (accepted != null && !open.isEmpty()) throw ErrorCode.NOT_CONFIRMED.exception("nothing was pushed", advice);
    }

    /** The versions that the new one builds on. */
    public Lineage base() {
        return base;
    }

    public TreeChanges changes() throws IOException, InterruptedException {
        return comparison.changes();
    }
}
