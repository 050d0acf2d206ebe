package dev.fileswarm.agent.tracker;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Validates values against the JSON schemas of an OpenAPI document. Each schema is compiled at its first use. Thread-safe. */
@NullMarked
public final class ContractSchemas {
    private final SchemaRegistry registry = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12);
    private final Map<JsonNode, Schema> compiled = new ConcurrentHashMap<>();
    private final JsonNode components;

    public ContractSchemas(JsonNode document) {
        components = document.required("components").deepCopy();
        // The contract leaves answers open for later releases. A fake must not invent fields.
        for (JsonNode schema : components.required("schemas")) ((ObjectNode) schema).put("additionalProperties", false);
    }

    public List<String> violations(JsonNode schema, String json) {
        try {
            return violations(schema, JsonMapper.shared().readValue(json, JsonNode.class));
        } catch (JacksonException e) {
            return List.of("the body is not JSON");
        }
    }

    List<String> violations(JsonNode schema, JsonNode value) {
        return compiled
                .computeIfAbsent(schema, this::compile)
                .validate(
                        value,
                        context -> context.executionConfig(
                                config -> config.formatAssertionsEnabled(true).locale(Locale.ROOT)))
                .stream()
                .map(error -> (error.getInstanceLocation() + " " + error.getMessage()).strip())
                .toList();
    }

    private Schema compile(JsonNode schema) {
        return registry.getSchema(((ObjectNode) schema.deepCopy()).set("components", components));
    }
}
