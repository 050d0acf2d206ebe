package dev.fileswarm.agent.service;

import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.TagStatus;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.offer.FileRow;
import dev.fileswarm.agent.tracker.artifact.Archive;
import dev.fileswarm.agent.tracker.artifact.FoundPaths;
import dev.fileswarm.agent.tracker.offer.OfferFilter;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.ArtifactName;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Resolves names and searches at the tracker. It needs neither a sign-in nor the home's lock, so a command runs it in its own
 * process where no agent can. Thread-safe in an agent.
 */
@NullMarked
public interface LookupService {

    /** The first offers, and whether the limit has cut more off. */
    record Offers(List<FileRow> rows, boolean cut) {}

    /**
     * The file that an argument means.
     *
     * @param name a file name that the content is offered under; null if only its whole id was given
     * @param cached whether the tracker was unreachable, so that the cached file list was used
     * @param offer who offers it under that name; null if that is unknown, as for an id
     */
    record OfferedFile(String content, @Nullable String name, boolean cached, FetchRequest.@Nullable Offered offer) {
        public OfferedFile(String content, @Nullable String name, boolean cached) {
            this(content, name, cached, null);
        }
    }

    /** Whether lookups now go to one of these trackers, which are written as in the settings. */
    boolean asks(List<String> trackers) throws AgentException, IOException;

    Offers offers(OfferFilter filter, int limit) throws AgentException, IOException;

    /** Searches inside pushed folders.  */
    FoundPaths paths(OfferFilter filter, int limit) throws AgentException, IOException;

    /** Like {@link #paths}, with words as the only filter. */
    default FoundPaths searchPaths(String words, int limit) throws AgentException, IOException {
        return paths(OfferFilter.ofWords(words).withGlobAsExtension(), limit);
    }

    /** Returns the first offers of online machines whose names have the words; all of them for a blank text. */
    default List<FileRow> search(String words, int limit) throws AgentException, IOException {
        return offers(
                        (words.isBlank()
                                        ? OfferFilter.ALL
                                        : OfferFilter.ofWords(words).withGlobAsExtension())
                                .onlyOnline(),
                        limit)
                .rows();
    }

    /**
     * Finds the one file that a name, a content id or a prefix of an id means.
     *
     * @param owner the only peer whose offers count, or null for all
     */
    OfferedFile file(String text, @Nullable String owner) throws AgentException, IOException;

    /**
     * Returns the name for a file that was asked for by id: the given owner's name for it, or else the first one that it was
     * offered under. Later names do not count, because any peer can add them.
     */
    String nameOf(OfferedFile file, @Nullable String owner) throws AgentException, IOException;

    /** Returns the latest versions of the matching artifacts, for display: their signatures are not checked. */
    List<ArtifactVersion> artifacts(@Nullable String words, @Nullable String owner, int limit)
            throws AgentException, IOException;

    List<Archive> archives(PeerName owner, ArtifactName name) throws AgentException, IOException;

    TagStatus tag(PeerName owner, ArtifactName name, Reference.Tag tag) throws AgentException, IOException;

    /** Returns the first few artifacts with the name of a reference, as {@code OWNER/NAME}. Empty if the tracker cannot tell. */
    List<ArtifactId> namesakes(ArtifactName name) throws AgentException, IOException;

    /** Returns advice that names the artifact which a mistyped reference may mean. */
    Optional<String> suggestArtifact(Reference reference) throws AgentException, IOException;
}
