package dev.fileswarm.agent.gateway.mirror;

import dev.fileswarm.agent.gateway.cache.ContentReader;
import dev.fileswarm.agent.gateway.hub.HubClient;
import dev.fileswarm.agent.gateway.hub.HubDeniedException;
import dev.fileswarm.agent.gateway.hub.HubRepository;
import dev.fileswarm.agent.gateway.hub.HubSource;
import dev.fileswarm.agent.gateway.hub.RepositoryPattern;
import dev.fileswarm.agent.gateway.mirror.MirrorException.Reason;
import dev.fileswarm.agent.gateway.mirror.Protocol.Answer;
import dev.fileswarm.agent.gateway.mirror.Protocol.Query;
import dev.fileswarm.agent.gateway.mirror.Protocol.Status;
import dev.fileswarm.agent.peer.transfer.MirrorCalls;
import dev.fileswarm.agent.peer.wire.MirrorFrame;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.ErrorCode;
import dev.fileswarm.agent.tracker.MirrorRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Answers gateways' queries about the allowed, public repositories of the hub. Thread-safe. */
final class Mirror implements MirrorCalls.Handler, AutoCloseable {
    private static final Duration BRANCH_LIFETIME = Duration.ofMinutes(1);

    private final List<RepositoryPattern> patterns;
    private final HubClient hub;
    private final OwnRecords records;
    private final ContentReader reader;
    private final HubFiles files;
    private final Lookups<HubSource, Resolved> revisions = new Lookups<>(this::lookUp, BRANCH_LIFETIME);

    private record Resolved(MirroredCommit commit, List<MirrorRecord> records) {}

    Mirror(List<RepositoryPattern> patterns, HubClient hub, OwnRecords records, ContentReader reader, HubFiles files) {
        this.patterns = List.copyOf(patterns);
        this.hub = hub;
        this.records = records;
        this.reader = reader;
        this.files = files;
    }

    @Override
    public MirrorFrame.Answer answer(MirrorFrame.Query query) {
        try {
            return frame(query, answer(Protocol.read(query.text(), Query.class)));
        } catch (MirrorException | RuntimeException e) {
            return frame(query, Answer.of(MirrorException.of(e)));
        }
    }

    Answer answer(Query query) {
        try {
            Resolved resolved = revisions.get(allowedSource(query));
            MirroredCommit commit = resolved.commit();
            Status status = new Status(null, "", resolved.records(), 0, 0);
            return switch (query.operation()) {
                case RESOLVE -> new Answer(status);
                case LIST -> new Answer(status, commit.listingPart(query.offset(), query.length()));
                case LOCATE -> files.locate(fileOf(commit, query));
                case READ -> files.read(fileOf(commit, query), query.offset(), query.length());
            };
        } catch (AgentException | IOException | InterruptedException e) {
            return Answer.of(MirrorException.of(e));
        }
    }

    private static MirrorFrame.Answer frame(MirrorFrame.Query query, Answer answer) {
        return new MirrorFrame.Answer(query.number(), Protocol.write(answer.status()), answer.data());
    }

    private HubSource allowedSource(Query query) throws MirrorException {
        HubSource source;
        try {
            source = HubSource.parse(query.source());
        } catch (IllegalArgumentException e) {
            throw Protocol.malformed("source");
        }
        if (patterns.stream().anyMatch(pattern -> pattern.matches(source.repository()))) return source;
        throw new MirrorException(Reason.NOT_ALLOWED, "no --mirror pattern matches " + source.repository());
    }

    private static CommitFile fileOf(MirroredCommit commit, Query query) throws MirrorException {
        return CommitFile.of(
                commit,
                commit.file(query.path())
                        .filter(file -> query.offset() < file.size())
                        .orElseThrow(() -> Protocol.malformed("path or offset")));
    }

    private Resolved lookUp(HubSource source, Consumer<String> notes)
            throws AgentException, IOException, InterruptedException {
        boolean isCommit = HubSource.isCommit(source.revision());
        Optional<MirroredCommit> held = isCommit ? held(source.repository(), source.revision()) : Optional.empty();
        MirroredCommit commit = held.isPresent() ? held.get() : fetch(source, hub.withNotes(notes));
        commit.seed(reader);
        if (isCommit) return new Resolved(commit, List.of(commit.record()));
        return new Resolved(
                commit, List.of(records.put(Subjects.revision(source), commit.sha(), "", 0), commit.record()));
    }

    private Optional<MirroredCommit> held(HubRepository repository, String commit)
            throws AgentException, IOException, InterruptedException {
        MirrorRecord record = records.find(Subjects.listing(repository, commit)).orElse(null);
        if (record == null || !reader.holds(Subjects.contentOf(record))) return Optional.empty();
        return Optional.of(MirroredCommit.read(repository, record, reader));
    }

    private MirroredCommit fetch(HubSource source, HubClient client)
            throws AgentException, IOException, InterruptedException {
        HubRepository repository = source.repository();
        String commit = publicCommit(source, client);
        Optional<MirroredCommit> held = held(repository, commit);
        if (held.isPresent()) return held.get();
        byte[] listing = MirroredCommit.encode(client.list(repository, commit));
        MirrorRecord record = records.put(
                Subjects.listing(repository, commit), Subjects.idOf(listing).toString(), "", 0);
        return new MirroredCommit(repository, record, listing);
    }

    /** A private repository that the mirror's token can read gets the same answer as a missing one. */
    private static String publicCommit(HubSource source, HubClient client)
            throws AgentException, IOException, InterruptedException {
        HubClient.Revision revision;
        try {
            revision = client.resolve(source);
        } catch (AgentException e) {
            if (e.is(ErrorCode.HUB_DENIED)) throw denied(source, e);
            throw e.is(ErrorCode.HUB_NOT_FOUND) ? missing(source) : e;
        }
        if (revision.isPrivate()) throw missing(source);
        if (revision.isGated()) throw gated(source);
        return revision.commit();
    }

    /** A refusal by a proxy, or of the token, says nothing about the repository. */
    private static MirrorException denied(HubSource source, AgentException refusal) {
        if (refusal instanceof HubDeniedException denied) {
            if (denied.isGated()) return gated(source);
            if (denied.mayBeMissing()) return missing(source);
        }
        return new MirrorException(
                Reason.UNAVAILABLE,
                refusal.getMessage() + "; " + refusal.advice().text());
    }

    private static MirrorException missing(HubSource source) {
        return new MirrorException(
                source.revision().equals(HubSource.DEFAULT_BRANCH) ? Reason.NO_REPOSITORY : Reason.NO_REVISION,
                "the hub has no public " + source + ". Check the name. If it is private, " + importAdvice(source));
    }

    private static MirrorException gated(HubSource source) {
        return new MirrorException(
                Reason.GATED, source.repository() + " is gated, so it is not mirrored; " + importAdvice(source));
    }

    private static String importAdvice(HubSource source) {
        return "a trusted machine can run: fileswarm import " + source.repository() + " --readers @GROUP";
    }

    @Override
    public void close() {
        revisions.close();
        hub.close();
    }
}
