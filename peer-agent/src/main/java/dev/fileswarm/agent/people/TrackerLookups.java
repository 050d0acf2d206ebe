package dev.fileswarm.agent.people;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Typos;
import dev.fileswarm.agent.content.store.SafeFileName;
import dev.fileswarm.agent.content.store.Spellings;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.service.LookupService;
import dev.fileswarm.agent.service.artifact.ArtifactFinder;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.TagStatus;
import dev.fileswarm.agent.service.download.FetchRequest.Offered;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.UserInput;
import dev.fileswarm.agent.service.offer.FileRow;
import dev.fileswarm.agent.tracker.ListingClient;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.artifact.Archive;
import dev.fileswarm.agent.tracker.artifact.FoundPaths;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.offer.Content;
import dev.fileswarm.agent.tracker.offer.Offer;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import dev.fileswarm.protocol.content.ContentId;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Looks files and artifacts up at the tracker, and files in the cached list while the tracker is unreachable. */
@NullMarked
public final class TrackerLookups implements LookupService {

    private static final int MAX_NAMESAKES = 3;

    /** Names that a mistyped one is compared with. */
    private static final int MAX_COMPARED = 1_000;

    public interface Query<T> {
        T ask(TrackerClient tracker) throws TrackerException;
    }

    /** The way to the tracker, which signs in where that is needed. */
    public interface Access {
        <T> T read(Query<T> query) throws AgentException, IOException;
    }

    private final Access tracker;
    private final TableFile cache;

    public TrackerLookups(Access tracker, Path home) {
        this.tracker = tracker;
        this.cache = new TableFile(HomeFile.TABLE.in(home));
    }

    /** The lookups of a running agent. It leaves the tracker's failures to the caller, which can sign in and advise better. */
    public static LookupService ofAgent(TrackerClient client, BooleanSupplier isOnline, Path home) {
        Access access = new Access() {
            @Override
            public <T> T read(Query<T> query) throws AgentException {
                try {
                    if (isOnline.getAsBoolean()) return query.ask(client);
                } catch (TrackerException e) {
                    throw failed(String.valueOf(e.getMessage()));
                }
                throw failed("the agent is offline");
            }
        };
        return new TrackerLookups(access, home);
    }

    private static AgentException failed(String why) {
        return ErrorCode.TRACKER_FAILED.exception(why, Advice.ofCommand("doctor"));
    }

    @Override
    public boolean asks(List<String> trackers) throws AgentException, IOException {
        try {
            List<String> urls = trackers.isEmpty()
                    ? List.of(TrackerAddress.DEFAULT.url())
                    : trackers.stream()
                            .map(text -> TrackerAddress.parse(text).url())
                            .toList();
            return urls.contains(tracker.read(TrackerClient::url));
        } catch (IllegalArgumentException e) {
            return false; // the caller reports the address
        }
    }

    @Override
    public Offers offers(OfferFilter filter, int limit) throws AgentException, IOException {
        List<FileRow> rows = new ArrayList<>();
        String after = null;
        do {
            String cursor = after;
            int wanted = Math.min(Page.MAX_LIMIT, limit - rows.size());
            Page<Offer> page = tracker.read(client -> client.offers(filter, cursor, wanted));
            page.items().forEach(offer -> rows.add(FileRow.of(offer)));
            after = page.next();
        } while (after != null && rows.size() < limit);
        return new Offers(rows, after != null);
    }

    @Override
    public FoundPaths paths(OfferFilter filter, int limit) throws AgentException, IOException {
        return tracker.read(client -> new ListingClient(client).search(filter, limit));
    }

    @Override
    public OfferedFile file(String text, @Nullable String owner) throws AgentException, IOException {
        String digits = text.toLowerCase(Locale.ROOT);
        if (digits.matches("[0-9a-f]{64}-[0-9].*")) return new OfferedFile(wholeId(digits), null, false);
        Map<String, OfferedFile> found = new LinkedHashMap<>();
        List<FileRow> offers;
        try {
            offers = addByName(found, text, owner);
            if (ContentId.looksLikePrefix(digits)) addByPrefix(found, digits);
        } catch (TrackerException e) {
            if (!e.isPassing()) throw e;
            found.clear();
            offers = addCached(found, text, owner);
            if (found.isEmpty()) throw e;
        }
        if (found.isEmpty()) throw notOffered(text, owner);
        if (found.size() > 1) throw AmbiguousFiles.failure(text, List.copyOf(found.values()), offers);
        return found.values().iterator().next();
    }

    private static String wholeId(String text) throws AgentException {
        return UserInput.parse(
                () -> ContentId.parse(text).toString(),
                ErrorCode.BAD_CONTENT_ID,
                Advice.of("copy the whole id, or print it with: ").command("id FILE"));
    }

    /** Returns the offers of the added files. */
    private List<FileRow> addByName(Map<String, OfferedFile> found, String text, @Nullable String owner)
            throws AgentException, IOException {
        try {
            SafeFileName.single(text);
        } catch (StoreException e) {
            return List.of(); // no file can have this name
        }
        List<FileRow> rows = new ArrayList<>();
        for (String name : Spellings.of(text)) {
            rows.addAll(offers(OfferFilter.named(name, peer(owner)), Integer.MAX_VALUE)
                    .rows());
            if (!rows.stream().allMatch(FileRow::agentless)) break;
        }
        for (FileRow row : FileRow.preferServed(rows))
            found.put(
                    row.content(),
                    new OfferedFile(row.content(), row.name(), false, Offered.among(rows, row.content(), row.name())));
        return Collections.unmodifiableList(rows);
    }

    private void addByPrefix(Map<String, OfferedFile> found, String prefix) throws AgentException, IOException {
        for (Content content : tracker.read(client -> client.contents(prefix, null, AmbiguousFiles.MAX_LISTED + 1))
                .items()) {
            String id = content.content().toString();
            String name = content.names().isEmpty() ? null : content.names().getFirst();
            found.putIfAbsent(id, new OfferedFile(id, name, false));
        }
    }

    /** Returns the offers of the added files. */
    private List<FileRow> addCached(Map<String, OfferedFile> found, String text, @Nullable String owner)
            throws IOException {
        List<String> names = Spellings.of(text);
        String digits = text.toLowerCase(Locale.ROOT);
        boolean isPrefix = ContentId.looksLikePrefix(digits);
        List<FileRow> matches = cache.read().map(TableFile.Seen::rows).orElse(List.of()).stream()
                .filter(row -> owner == null || owner.equalsIgnoreCase(row.owner()))
                .filter(row ->
                        names.contains(row.name()) || (isPrefix && row.content().startsWith(digits)))
                .toList();
        for (FileRow row : FileRow.preferServed(matches)) {
            OfferedFile file =
                    new OfferedFile(row.content(), row.name(), true, Offered.among(matches, row.content(), row.name()));
            if (names.contains(row.name())) found.put(row.content(), file);
            else found.putIfAbsent(row.content(), file);
        }
        return matches;
    }

    private AgentException notOffered(String text, @Nullable String owner) throws AgentException, IOException {
        List<String> names = offers(OfferFilter.named(null, peer(owner)), MAX_COMPARED).rows().stream()
                .map(FileRow::name)
                .toList();
        return ErrorCode.FILE_NOT_FOUND.exception(
                (owner == null ? "nobody offers" : owner + " does not offer") + " \"" + text + "\"",
                Typos.nearest(text, names)
                        .map(name -> Advice.didYouMean("\"" + name + "\""))
                        .orElse(Advice.ofCommand("search WORD")));
    }

    @Override
    public String nameOf(OfferedFile file, @Nullable String owner) throws AgentException, IOException {
        ContentId content = ContentId.parse(file.content());
        try {
            if (owner != null) {
                long size = content.sizeBytes();
                for (FileRow row : offers(new OfferFilter(null, null, peer(owner), size, size, null), Page.MAX_LIMIT)
                        .rows()) {
                    if (row.content().equals(file.content())) return row.name();
                }
            }
            List<String> names = tracker.read(client -> client.content(content)).names();
            if (!names.isEmpty()) return names.getFirst();
        } catch (TrackerException e) {
            if (!e.isPassing() || file.name() == null) throw e;
        }
        return Objects.requireNonNullElse(file.name(), content.shortForm());
    }

    @Override
    public List<ArtifactVersion> artifacts(@Nullable String words, @Nullable String owner, int limit)
            throws AgentException, IOException {
        return tracker.read(client -> client.artifacts().latest(words, peer(owner), limit)).stream()
                .map(ArtifactVersion::of)
                .toList();
    }

    @Override
    public List<Archive> archives(PeerName owner, ArtifactName name) throws AgentException, IOException {
        return tracker.read(client -> client.rollouts().archives(owner, name));
    }

    @Override
    public TagStatus tag(PeerName owner, ArtifactName name, Reference.Tag tag) throws AgentException, IOException {
        return tracker.read(client -> new TagLookup(client, owner, name).status(tag));
    }

    @Override
    public List<ArtifactId> namesakes(ArtifactName name) throws AgentException, IOException {

        try {
            return tracker
                    .read(client -> client.artifacts().list(null, null, name, null, MAX_NAMESAKES))
                    .items()
                    .stream()
                    .map(artifact -> new ArtifactId(artifact.owner(), artifact.name()))
                    .toList();
        } catch (TrackerException e) {
            return List.of(); // as from a tracker of a release without artifacts
        }
    }

    @Override
    public Optional<String> suggestArtifact(Reference reference) throws AgentException, IOException {
        return tracker.read(client -> new ArtifactFinder(client.artifacts())
                .suggestArtifact(reference)
                .map(Advice::text));
    }

    private static @Nullable PeerName peer(@Nullable String name) {
        return name == null ? null : new PeerName(name);
    }
}
