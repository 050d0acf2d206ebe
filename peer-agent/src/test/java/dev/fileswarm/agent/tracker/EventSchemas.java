package dev.fileswarm.agent.tracker;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Derives JSON schemas from the contract's table of events. OpenAPI 3.1 has no schemas for the items of a stream. */
@NullMarked
final class EventSchemas {
    /** A row names a schema, as in "a Peer", or outlines an object, as in <code>{name, added: [Offer]}</code>. Both are YAML. */
    private static final Pattern ROW = Pattern.compile("(?m)^\\| `([a-z-]+)` \\| (?:an? |`)(\\w+|\\{[^`]*)");

    private EventSchemas() {}

    static Map<String, JsonNode> byType(String table) {
        return ROW.matcher(table)
                .results()
                .collect(Collectors.toMap(
                        row -> row.group(1), row -> schema(YAMLMapper.shared().readTree(row.group(2)))));
    }

    private static JsonNode schema(JsonNode outline) {
        ObjectNode schema = JsonNodeFactory.instance.objectNode();
        if (outline.isArray()) {
            schema.put("type", "array").set("items", schema(outline.get(0)));
        } else if (outline.isObject()) {
            schema.put("type", "object").put("additionalProperties", false);
            outline.forEachEntry((name, value) -> {
                schema.withObjectProperty("properties").set(name, schema(value));
                schema.withArrayProperty("required").add(name);
            });
        } else if (outline.isString() && !outline.asString().isEmpty()) {
            schema.put("$ref", "#/components/schemas/" + outline.asString());
        }
        return schema;
    }
}
