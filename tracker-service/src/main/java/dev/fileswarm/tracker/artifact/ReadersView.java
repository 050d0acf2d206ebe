package dev.fileswarm.tracker.artifact;

import static io.swagger.v3.oas.annotations.media.Schema.RequiredMode.REQUIRED;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.fileswarm.protocol.name.ArtifactId;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.tracker.peer.PeerInfo;
import dev.fileswarm.tracker.peer.Peers;
import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

@Schema(name = "Readers", description = "Who may read a private artifact, besides its owner and writers.")
@JsonInclude(JsonInclude.Include.NON_NULL)
record ReadersView(
        @Schema(requiredMode = REQUIRED, example = "ann") String owner,
        @Schema(requiredMode = REQUIRED, example = "model") String name,
        @Schema(requiredMode = REQUIRED) List<Entry> readers,

        @Schema(requiredMode = REQUIRED, description = "Every new version must carry this in its attribute `private`.")
        String salt,

        @Schema(requiredMode = REQUIRED, description = "Increases when a member loses access.")
        long epoch,

        @Schema(description = "Up to 100 epochs before this one, newest first and without gaps.") @Nullable
        List<Long> earlierEpochs,

        @Schema(description = "The epoch that the last confirmation started.") @Nullable
        Long confirmedEpoch,

        @Schema(description = "By the name of a listed member or a writer, the listed groups that admit it too.")
        @Nullable
        Map<String, List<String>> alsoThrough) {

    @Schema(name = "Reader")
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Entry(
            @Schema(requiredMode = REQUIRED, description = "A member, or a group after `@`.", example = "@gpu")
            String name,

            @Schema(description = "The member's key when it was added.") @Nullable
            String key,

            @Schema(
                    requiredMode = REQUIRED,
                    description =
                            "Whether it admits no member: the group is empty, or the name no longer has that key.")
            boolean stale) {}

    static ReadersView of(ArtifactId id, ReadersDocument list, Audience audience, Peers peers) {
        Stream<String> listed =
                list.readers().stream().filter(reader -> !reader.isGroup()).map(Reader::name);
        Collection<PeerInfo> named = peers.findAll(Stream.concat(listed, audience.writerNames())
                        .map(PeerName::new)
                        .toList())
                .values();
        List<Entry> entries = list.readers().stream()
                .map(reader -> new Entry(
                        reader.name(),
                        reader.key(),
                        reader.isGroup()
                                ? !peers.hasMemberIn(reader.name().substring(1))
                                : named.stream().noneMatch(reader::admits)))
                .toList();
        Map<String, List<String>> alsoThrough = new TreeMap<>();
        for (PeerInfo member : named) {
            List<String> groups = list.readers().stream()
                    .filter(reader -> reader.isGroup() && reader.admits(member))
                    .map(Reader::name)
                    .toList();
            if (!groups.isEmpty()) alsoThrough.put(member.name().value(), groups);
        }
        return new ReadersView(
                id.owner().value(),
                id.name().value(),
                entries,
                list.salt(),
                list.epoch(),
                list.earlierEpochs(),
                list.confirmedEpoch(),
                alsoThrough.isEmpty() ? null : alsoThrough);
    }
}
