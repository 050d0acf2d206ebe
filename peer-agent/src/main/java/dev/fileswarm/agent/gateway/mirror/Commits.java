package dev.fileswarm.agent.gateway.mirror;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.PeerName;
import dev.fileswarm.agent.gateway.cache.ContentReader;
import dev.fileswarm.agent.gateway.hub.HubSource;
import dev.fileswarm.agent.gateway.mirror.Protocol.Answer;
import dev.fileswarm.agent.gateway.mirror.Protocol.Query;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.tracker.MirrorRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Resolves revisions for a gateway, and keeps the listings of recent commits in memory. Thread-safe. */
final class Commits {
    private static final int MAX_COMMITS = 64;

    private final TrustedMirrors mirrors;
    private final Records records;
    private final ContentReader reader;

    @GuardedBy("this")
    private final LinkedHashMap<MirrorRecord, MirroredCommit> recent = new LinkedHashMap<>();

    Commits(TrustedMirrors mirrors, Records records, ContentReader reader) {
        this.mirrors = mirrors;
        this.records = records;
        this.reader = reader;
    }

    Optional<MirroredCommit> resolve(HubSource source) throws AgentException, IOException, InterruptedException {
        return mirrors.ask(source.repository(), new Resolution(source));
    }

    boolean hasResolved(HubSource source) throws IOException {
        MirrorRecord.Subject subject = HubSource.isCommit(source.revision())
                ? Subjects.listing(source.repository(), source.revision())
                : Subjects.revision(source);
        for (PeerName mirror : mirrors.names()) {
            if (records.stored(mirror, subject).isPresent()) return true;
        }
        return false;
    }

    private synchronized @Nullable MirroredCommit recall(MirrorRecord listing) {
        return recent.get(listing);
    }

    private synchronized MirroredCommit remember(MirroredCommit commit) {
        recent.putLast(commit.record(), commit);
        if (recent.size() > MAX_COMMITS) recent.pollFirstEntry();
        return commit;
    }

    private final class Resolution implements TrustedMirrors.Question<MirroredCommit> {
        private final HubSource source;

        Resolution(HubSource source) {
            this.source = source;
        }

        @Override
        public Query query() {
            return new Query(Protocol.Operation.RESOLVE, source.toString(), "", 0, 0);
        }

        @Override
        public MirroredCommit fromAnswer(MirrorLink mirror, Answer answer)
                throws AgentException, IOException, InterruptedException {
            List<MirrorRecord> given = answer.status().records();
            if (given.isEmpty()) throw Protocol.malformed("answer");
            String sha = source.revision();
            if (!HubSource.isCommit(sha)) {
                records.accept(mirror.name(), Subjects.revision(source), given.getFirst());
                sha = given.getFirst().value();
            }
            MirrorRecord listing = records.accept(mirror.name(), listingOf(sha), given.getLast());
            return recall(listing) != null || reader.holds(Subjects.contentOf(listing))
                    ? read(listing)
                    : fetch(mirror, listing);
        }

        @Override
        public Optional<MirroredCommit> fromRecords(MirrorLink mirror)
                throws AgentException, IOException, InterruptedException {
            Optional<String> sha = HubSource.isCommit(source.revision())
                    ? Optional.of(source.revision())
                    : records.newest(mirror.name(), Subjects.revision(source)).map(MirrorRecord::value);
            if (sha.isEmpty()) return Optional.empty();
            Optional<MirrorRecord> listing = records.newest(mirror.name(), listingOf(sha.get()));
            return listing.isEmpty() ? Optional.empty() : Optional.of(read(listing.get()));
        }

        private MirrorRecord.Subject listingOf(String sha) throws MirrorException {
            if (!HubSource.isCommit(sha)) throw Protocol.malformed("commit");
            return Subjects.listing(source.repository(), sha);
        }

        private MirroredCommit read(MirrorRecord listing) throws AgentException, IOException, InterruptedException {
            MirroredCommit known = recall(listing);
            return remember(known != null ? known : MirroredCommit.read(source.repository(), listing, reader));
        }

        /** Asks the mirror, because the tracker may not know a holder of a new listing yet. */
        private MirroredCommit fetch(MirrorLink mirror, MirrorRecord listing)
                throws MirrorException, InterruptedException {
            String commitSource = new HubSource(source.repository(), listing.name()).toString();
            byte[] bytes = MirroredCommit.newListing(Subjects.contentOf(listing));
            ByteBuffer rest = ByteBuffer.wrap(bytes);
            while (rest.hasRemaining()) {
                Query query =
                        new Query(Protocol.Operation.LIST, commitSource, "", rest.position(), Protocol.MAX_READ_BYTES);
                ByteBuffer part = mirror.send(query, mirrors.timeout()).await().data();
                if (!part.hasRemaining() || part.remaining() > rest.remaining()) throw Protocol.malformed("listing");
                rest.put(part);
            }
            MirroredCommit commit = new MirroredCommit(source.repository(), listing, bytes);
            commit.seed(reader);
            return remember(commit);
        }
    }
}
