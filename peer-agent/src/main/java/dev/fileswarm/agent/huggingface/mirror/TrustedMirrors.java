package dev.fileswarm.agent.huggingface.mirror;

import dev.fileswarm.agent.huggingface.client.HubRepository;
import dev.fileswarm.agent.huggingface.client.RepositoryPattern;
import dev.fileswarm.agent.huggingface.mirror.MirrorException.Reason;
import dev.fileswarm.agent.huggingface.mirror.Protocol.Answer;
import dev.fileswarm.agent.huggingface.mirror.Protocol.Query;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.tracker.artifact.MirrorRecord;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses who answers for a repository: the first trusted mirror that allows it and can answer, else a mirror's records. Thread-safe. */
final class TrustedMirrors {
    /** One question, which a mirror or its records can answer. */
    interface Question<T> {
        Query query();

        T fromAnswer(MirrorConnection mirror, Answer answer) throws AgentException, IOException, InterruptedException;

        Optional<T> fromRecords(MirrorConnection mirror) throws AgentException, IOException, InterruptedException;
    }

    private final List<PeerName> trusted;
    private final Mirrors.Parts agent;
    private final @Nullable Mirror own;
    private final Records records;
    private final Map<String, RemoteMirror> remotes = new ConcurrentHashMap<>();

    TrustedMirrors(List<PeerName> trusted, Mirrors.Parts agent, @Nullable Mirror own, Records records) {
        this.trusted = List.copyOf(trusted);
        this.agent = agent;
        this.own = own;
        this.records = records;
    }

    List<PeerName> names() {
        return trusted;
    }

    /** Half of a client's time, which leaves the other half for the fallback. */
    Duration timeout() {
        return agent.reader().timeouts().firstByte().dividedBy(2);
    }

    /** Empty if no trusted machine is a mirror. Fails as {@code PENDING} if a mirror only needs more time. */
    <T> Optional<T> ask(HubRepository repository, Question<T> question)
            throws AgentException, IOException, InterruptedException {
        List<MirrorConnection> mirrors = allowing(repository);
        if (mirrors.isEmpty()) return Optional.empty();
        long deadlineNanos = System.nanoTime() + timeout().toNanos();
        List<MirrorException> failures = new ArrayList<>();
        for (MirrorConnection mirror : mirrors) {
            try {
                return Optional.of(askUntil(deadlineNanos, mirror, question));
            } catch (MirrorException e) {
                if (e.reason().isFinal()) throw e;
                failures.add(e);
            }
        }
        for (MirrorConnection mirror : mirrors) {
            Optional<T> recorded = question.fromRecords(mirror);
            if (recorded.isPresent()) return recorded;
        }
        throw failures.stream()
                .filter(failure -> failure.reason() == Reason.PENDING)
                .findFirst()
                .orElse(failures.getFirst());
    }

    /** Waits for a hub that is only slow. If the hub fails, an old record is better than waiting for the mirror's next try. */
    private <T> T askUntil(long deadlineNanos, MirrorConnection mirror, Question<T> question)
            throws AgentException, IOException, InterruptedException {
        while (true) {
            try {
                return question.fromAnswer(
                        mirror, mirror.send(question.query(), timeout()).await());
            } catch (MirrorException e) {
                if (e.reason() != Reason.PENDING) throw e;
                String note = String.valueOf(e.getMessage());
                Optional<T> recorded = note.isEmpty() ? Optional.empty() : question.fromRecords(mirror);
                if (recorded.isPresent()) return recorded.get();
                if (deadlineNanos - System.nanoTime() <= 0) {
                    if (!note.isEmpty()) throw new MirrorException(Reason.UNAVAILABLE, e.obstacle());
                    throw new MirrorException(
                            Reason.PENDING,
                            "the hub has not answered the mirror " + mirror.name() + " yet; repeat the request");
                }
            }
        }
    }

    /** Fails if there are mirrors, but none allows the repository. */
    private List<MirrorConnection> allowing(HubRepository repository)
            throws AgentException, IOException, InterruptedException {
        List<MirrorConnection> allowing = new ArrayList<>();
        List<String> refusing = new ArrayList<>();
        AgentException unknown = null;
        for (PeerName name : trusted) {
            try {
                MirrorRecord patterns = patternsOf(name).orElse(null);
                if (patterns == null || patterns.value().isEmpty()) continue;
                if (allows(patterns, repository)) allowing.add(link(name, patterns.key()));
                else refusing.add(name.value());
            } catch (AgentException e) {
                unknown = e;
            }
        }
        if (!allowing.isEmpty()) return Collections.unmodifiableList(allowing);
        if (unknown != null) throw unknown;
        if (refusing.isEmpty()) return List.of();
        throw new MirrorException(
                Reason.NOT_ALLOWED,
                "No trusted mirror (" + String.join(", ", refusing) + ") allows " + repository
                        + "; restart one with --mirror " + repository + " added.");
    }

    private Optional<MirrorRecord> patternsOf(PeerName name) throws AgentException, IOException, InterruptedException {
        return name.equals(agent.self())
                ? records.stored(name, Subjects.PATTERNS)
                : records.current(name, Subjects.PATTERNS);
    }

    private static boolean allows(MirrorRecord patterns, HubRepository repository) throws MirrorException {
        try {
            return Stream.of(patterns.value().split(" "))
                    .anyMatch(text -> RepositoryPattern.parse(text).matches(repository));
        } catch (IllegalArgumentException e) {
            throw Protocol.malformed("pattern");
        }
    }

    private MirrorConnection link(PeerName name, String key) {
        if (own != null && name.equals(agent.self())) return new MirrorConnection.Own(name, own);
        return remotes.computeIfAbsent(
                name + " " + key, _ -> new RemoteMirror(name, PeerKey.parse(key), agent.pool(), agent.tracker()));
    }
}
