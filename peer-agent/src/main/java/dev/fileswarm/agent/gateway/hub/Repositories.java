package dev.fileswarm.agent.gateway.hub;

import dev.fileswarm.agent.artifact.Artifacts;
import dev.fileswarm.agent.hub.HubSource;
import dev.fileswarm.agent.model.ArtifactName;
import dev.fileswarm.agent.model.PeerName;
import dev.fileswarm.agent.service.AgentException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which artifact answers for the name of a repository. Thread-safe.
 *
 * <p>Any member can register the name of an organization on the hub, and the gateway cannot tell which names the hub has. A
 * gateway that serves imports therefore serves nothing of members that it does not trust.
 */
final class Repositories {
    private final Artifacts artifacts;
    private final List<PeerName> trusted;

    @FunctionalInterface
    private interface Lookup<T> {
        Optional<T> in(Repository repository) throws AgentException, IOException;
    }

    Repositories(Artifacts artifacts, List<PeerName> trusted) {
        this.artifacts = artifacts;
        this.trusted = List.copyOf(trusted);
    }

    Revision resolve(HubRequest request) throws NotFoundException, AgentException, IOException {
        return search(request, repository -> repository.find(request.revision()));
    }

    /** The commit hash of each revision that has a name. */
    Map<String, String> refs(HubRequest request) throws NotFoundException, AgentException, IOException {
        return search(request, repository -> {
            List<String> names = new ArrayList<>(List.of(HubSource.DEFAULT_BRANCH));
            names.addAll(repository.namedRevisions());
            Map<String, String> refs = new LinkedHashMap<>();
            for (String name : names) {
                if (!HubSource.isCommit(name)) repository.find(name).ifPresent(found -> refs.put(name, found.sha()));
            }
            return Optional.of(refs);
        });
    }

    /** Asks the trusted members' imports in order, and a pushed artifact only if there is no import at all. */
    private <T> T search(HubRequest request, Lookup<T> lookup) throws NotFoundException, AgentException, IOException {
        boolean isImported = false;
        for (Repository repository : candidates(request)) {
            if (isImported && repository instanceof PushedRepository) break;
            try {
                Optional<T> found = lookup.in(repository);
                if (found.isPresent()) return found.get();
                if (repository.versions(1).isEmpty()) continue;
                if (repository instanceof PushedRepository) throw NotFoundException.ofPushedRevision(request);
                isImported = true;
            } catch (AgentException e) {
                if (e.kind() != AgentException.Kind.NOT_FOUND) throw e;
            }
        }
        throw isImported
                ? NotFoundException.ofImportedRevision(request)
                : NotFoundException.ofRepository(request, trusted);
    }

    private List<Repository> candidates(HubRequest request) {
        List<Repository> candidates = new ArrayList<>();
        request.hubRepository().ifPresent(repository -> {
            for (PeerName member : trusted) candidates.add(new ImportedRepository(artifacts, member, repository));
        });
        pushed(request.id()).ifPresent(candidates::add);
        return candidates;
    }

    private Optional<Repository> pushed(String id) {
        String[] parts = id.split("/", 2);
        if (parts.length < 2) return Optional.empty();
        try {
            PeerName owner = new PeerName(parts[0]);
            if (!trusted.isEmpty() && !trusted.contains(owner)) return Optional.empty();
            return Optional.of(new PushedRepository(artifacts, owner, new ArtifactName(parts[1])));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // no artifact can have this name
        }
    }
}
