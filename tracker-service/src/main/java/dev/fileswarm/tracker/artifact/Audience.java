package dev.fileswarm.tracker.artifact;

import dev.fileswarm.tracker.peer.PeerInfo;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The members that may read one artifact, as the store had it at one moment. */
public final class Audience {
    static final Audience PUBLIC = new Audience(null, List.of());

    private final @Nullable ReadersDocument list;
    private final List<Writer> writers;

    Audience(@Nullable ReadersDocument list, List<Writer> writers) {
        this.list = list;
        this.writers = writers;
    }

    public boolean isPrivate() {
        return list != null;
    }

    /** Whether the artifact is public, or the member is its owner, a listed writer or a reader. */
    public boolean includes(PeerInfo member) {
        return list == null
                || list.belongsTo(member)
                || (member.hasKey() && list.readers().stream().anyMatch(reader -> reader.admits(member)))
                || writers.stream().anyMatch(writer -> writer.admits(member));
    }

    /** Names the listed groups that admit a member, and the writers if it is one. The owner needs neither. */
    List<String> otherAccessOf(PeerInfo member) {
        if (list == null || list.belongsTo(member) || !member.hasKey()) return List.of();
        Stream<String> groups = list.readers().stream()
                .filter(reader -> reader.isGroup() && reader.admits(member))
                .map(Reader::name);
        boolean isWriter = writers.stream().anyMatch(writer -> writer.admits(member));
        return Stream.concat(groups, isWriter ? Stream.of("the list of writers") : Stream.empty())
                .toList();
    }

    Stream<String> writerNames() {
        return writers.stream().filter(writer -> writer.lastNumber() == null).map(Writer::name);
    }

    boolean admitsWriterKey(String key) {
        return writers.stream().anyMatch(writer -> writer.admitsKey(key));
    }

    Optional<ReadersDocument> list() {
        return Optional.ofNullable(list);
    }
}
