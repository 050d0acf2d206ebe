package dev.fileswarm.agent.compatibility;

import java.nio.file.Path;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A release, with the fixtures that compatibility/record.py has recorded from it. */
enum Release {
    FIRST("8ed057a2"),
    SECOND("5dbcfcf4");

    private final String commit;

    Release(String commit) {
        this.commit = commit;
    }

    Path fixture(String name) {
        return Path.of("..", "compatibility", commit, name);
    }

    JsonNode read(String name) {
        return JsonMapper.shared().readTree(fixture(name));
    }

    /** What the released tracker answered to a request for this path. */
    JsonNode response(String path) {
        return read("exchanges.json")
                .valueStream()
                .filter(exchange -> exchange.required("path").asString().equals(path))
                .findFirst()
                .orElseThrow()
                .required("response");
    }
}
