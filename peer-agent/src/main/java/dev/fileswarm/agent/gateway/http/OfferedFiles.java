package dev.fileswarm.agent.gateway.http;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.store.SafeFileName;
import dev.fileswarm.agent.content.store.Spellings;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.TreePaths;
import dev.fileswarm.agent.service.PeopleService;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.error.TrackerProblems;
import dev.fileswarm.agent.service.offer.FileRow;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.TrackerException;
import dev.fileswarm.agent.tracker.offer.Offer;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import dev.fileswarm.protocol.content.ContentId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds offered files by name or id. A content that nobody offers is not found, even if this agent holds it. Thread-safe. */
public final class OfferedFiles {
    private static final int MAX_CANDIDATES = 10;

    /**
     * An offered file.
     *
     * @param isFallback whether the tracker was unreachable, so that the file list as last seen was used
     */
    record File(ContentId content, String name, boolean isFallback) {}

    private final TrackerClient tracker;
    private final PeopleService people;
    private final RecentAnswers<String, File> answers = new RecentAnswers<>(this::lookUp, File::isFallback);

    public OfferedFiles(TrackerClient tracker, PeopleService people) {
        this.tracker = tracker;
        this.people = people;
    }

    /** Finds the one file with a name, an id or the first digits of an id. */
    File find(String word) throws AgentException, IOException {
        return answers.get(word);
    }

    /** Returns the different contents under each offered name, sorted by name. */
    SortedMap<String, Set<ContentId>> list() throws AgentException {
        return TrackerProblems.explaining(() ->
                Page.all(after -> tracker.offers(OfferFilter.ALL, after, Page.MAX_LIMIT)).stream()
                        .map(FileRow::of)
                        .collect(Collectors.groupingBy(
                                FileRow::name,
                                TreeMap::new,
                                Collectors.collectingAndThen(Collectors.toList(), OfferedFiles::contentsOf))));
    }

    private static Set<ContentId> contentsOf(List<FileRow> namesakes) {
        return FileRow.preferServed(namesakes).stream().map(FileRow::contentId).collect(Collectors.toSet());
    }

    private File lookUp(String word) throws AgentException, IOException {
        try {
            List<File> found = ContentId.looksLikePrefix(word) ? byId(word) : List.of();
            return only(word, found.isEmpty() ? byName(word) : found);
        } catch (TrackerException e) {
            List<File> known = e.isPassing() ? lastSeen(word) : List.of();
            if (known.isEmpty()) throw TrackerProblems.of(e);
            return only(word, known);
        }
    }

    private List<File> byId(String word) throws TrackerException {
        return tracker.contents(word.split("-", 2)[0], null, Page.MAX_LIMIT).items().stream()
                .filter(content -> isIdOf(word, content.content())
                        && content.offers() > 0
                        && !content.names().isEmpty())
                .map(content -> new File(content.content(), content.names().getFirst(), false))
                .toList();
    }

    private List<File> byName(String word) throws TrackerException {
        List<FileRow> rows = new ArrayList<>();
        for (String name : namesFor(word)) {
            List<Offer> offers =
                    Page.all(after -> tracker.offers(OfferFilter.named(name, null), after, Page.MAX_LIMIT));
            offers.forEach(offer -> rows.add(FileRow.of(offer)));
            if (!rows.stream().allMatch(FileRow::agentless)) break;
        }
        return FileRow.preferServed(rows).stream()
                .map(row -> new File(row.contentId(), row.name(), false))
                .toList();
    }

    private List<File> lastSeen(String word) throws AgentException, IOException {
        List<String> names = namesFor(word);
        boolean mayBeId = ContentId.looksLikePrefix(word);
        List<FileRow> rows = people.table().rows().stream()
                .filter(row -> names.contains(row.name()) || (mayBeId && isIdOf(word, row.contentId())))
                .toList();
        return FileRow.preferServed(rows).stream()
                .map(row -> new File(row.contentId(), row.name(), true))
                .toList();
    }

    private static boolean isIdOf(String word, ContentId content) {
        return word.equals(content.toString()) || content.root().toString().startsWith(word);
    }

    /** A whole id is never a name, or any member could answer for a withdrawn file, and for the links to it. */
    private static List<String> namesFor(String word) {
        if (ContentId.looksLikePrefix(word) && word.contains("-")) return List.of();
        try {
            SafeFileName.single(word);
            return Spellings.of(word);
        } catch (StoreException e) {
            return List.of();
        }
    }

    private static File only(String word, List<File> files) throws AgentException {
        if (files.isEmpty()) {
            throw ErrorCode.FILE_NOT_FOUND.exception(
                    "nobody offers " + TreePaths.quote(word),
                    Advice.of("see what is offered: ").command("list"));
        }
        List<ContentId> contents = files.stream().map(File::content).distinct().toList();
        if (contents.size() == 1) return files.getFirst();
        throw new Refusal(
                409,
                TreePaths.quote(word) + " matches " + contents.size() + " different files",
                contents.stream()
                        .limit(MAX_CANDIDATES)
                        .map(content -> "/files/" + content)
                        .collect(Collectors.joining(" or ")));
    }
}
