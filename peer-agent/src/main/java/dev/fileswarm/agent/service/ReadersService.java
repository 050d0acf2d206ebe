package dev.fileswarm.agent.service;

import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.artifact.ReaderList;
import dev.fileswarm.protocol.name.Reference;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The readers of artifacts. An artifact is {@code [OWNER/]NAME}, and a reader is {@code NAME} or {@code @GROUP}. Thread-safe. */
@NullMarked
public interface ReadersService {
    /**
     * The result of a change.
     *
     * @param former null if the change has made the artifact private
     * @param hadPublicVersions whether the change has made an artifact private that had versions
     */
    record Change(ReaderList list, @Nullable ReaderList former, boolean hadPublicVersions) {}

    /** Empty if the artifact is public, missing, or hidden from this machine. */
    Optional<ReaderList> find(Reference artifact) throws AgentException, IOException;

    /** Like {@link #find}, with only the readers' names. */
    default Optional<List<String>> findNames(Reference artifact) throws AgentException, IOException {
        return find(artifact)
                .map(list ->
                        list.readers().stream().map(ReaderList.Reader::name).toList());
    }

    /** Empty for a public artifact. Fails if there is neither a list nor an artifact that this machine can see. */
    Optional<ReaderList> list(Reference artifact) throws AgentException, IOException;

    /** Makes these the only readers besides the owner and writers. The artifact need not have a version yet. */
    Change replace(Reference artifact, List<String> readers) throws AgentException, IOException;

    /** Fails if {@link #replace} would be refused, and changes nothing. Returns the present list. */
    Optional<ReaderList> checkReplace(Reference artifact, List<String> readers) throws AgentException, IOException;

    /** Gives readers to an unused name. Changes nothing and returns empty if the name has ever had a version, readers or writers. */
    Optional<ReaderList> create(Reference artifact, List<String> readers) throws AgentException, IOException;

    /** Adds a reader, which makes a public artifact private. */
    Change add(Reference artifact, String reader) throws AgentException, IOException;

    Change remove(Reference artifact, String reader) throws AgentException, IOException;

    /** Fails if one of the readers that are to be removed would go on reading through a group that stays. */
    static void requireNoGroupAdmits(ReaderList list, List<String> removed) throws AgentException {
        for (String reader : removed) {
            List<String> through = list.groupsOf(reader).stream()
                    .filter(group -> removed.stream().noneMatch(group::equalsIgnoreCase))
                    .toList();
            if (!through.isEmpty())
                throw ErrorCode.USAGE.exception(
                        reader + " would still read " + list.artifact() + " through " + String.join(" and ", through),
                        "remove that group too, or first have the operator take the machine out of it");
        }
    }

    /** Accepts the current readers after the tracker has lost changes, so that pushes work again. Also restores the owner's list of writers. */
    ReaderList confirm(Reference artifact) throws AgentException, IOException;
}
