package dev.fileswarm.agent.compatibility;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.zip.ZipFile;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A release, with the fixtures that tests/compatibility/record.py has recorded from it. */
enum Release {
    FIRST("8ed057a2"),
    SECOND("5dbcfcf4"),
    THIRD("0d969d30"),
    FOURTH("5ba8e579"),
    FIFTH("0fa25e44"),
    SIXTH("0f416fab"),
    SEVENTH("f0529e2b"),
    EIGHTH("f8b64eb8"),
    NINTH("e9d27d72"),
    TENTH("630f9de7"),
    /** Has only the scenario of supplement.py, so {@link Releases} leaves it out. */
    TENTH_SUPPLEMENT("8f35f3a9");

    /** Each test restores hundreds of files, so the archives stay open. */
    private static final Map<Release, ZipFile> OPEN_PEERS = new ConcurrentHashMap<>();

    /** Each test reads megabytes of JSON, so the files stay parsed. */
    private static final Map<Path, JsonNode> PARSED = new ConcurrentHashMap<>();

    private final String commit;

    Release(String commit) {
        this.commit = commit;
    }

    Path fixture(String name) {
        return Path.of("..", "tests", "compatibility", commit, name);
    }

    /** Reads a file below the peers' folder. */
    byte[] peerFile(String name) {
        try {
            ZipFile zip = peers();
            return zip.getInputStream(zip.getEntry(name)).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ZipFile peers() {
        return OPEN_PEERS.computeIfAbsent(this, _ -> {
            try {
                return new ZipFile(fixture("peers.zip").toFile());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** All tests share the result, and none may change it. */
    JsonNode read(String name) {
        return PARSED.computeIfAbsent(fixture(name), JsonMapper.shared()::readTree);
    }

    /** What the released tracker answered to the first request for this path. */
    JsonNode response(String path) {
        return response(path, _ -> true);
    }

    /** The number of the version that the artifact's tag {@code latest} had. */
    long latest(String artifact) {
        return response("/api/v1/artifacts/" + artifact + "/tags/latest")
                .requiredAt("/version/number")
                .asLong();
    }

    /** Callers are recorded from the third release on. */
    JsonNode responseTo(String caller, String path) {
        return response(path, exchange -> exchange.required("caller").asString().equals(caller));
    }

    private JsonNode response(String path, Predicate<JsonNode> condition) {
        return read("exchanges.json")
                .valueStream()
                .filter(exchange -> exchange.required("path").asString().equals(path))
                .filter(condition)
                .findFirst()
                .orElseThrow()
                .required("response")
                .deepCopy();
    }
}
