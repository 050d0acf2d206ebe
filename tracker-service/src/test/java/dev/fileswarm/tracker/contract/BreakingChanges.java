package dev.fileswarm.tracker.contract;

import dev.fileswarm.tracker.Api;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * Finds what an OpenAPI contract has lost or changed since a release: names, types, defaults, statuses and error codes.
 * Additions are compatible unless a request must contain them. Descriptions and constraints on values are not compared,
 * because a contract may begin to state a constraint that the server has always enforced.
 */
final class BreakingChanges {
    private enum Direction {
        REQUEST,
        RESPONSE
    }

    private final JsonNode released;
    private final JsonNode current;
    private final SortedSet<String> findings = new TreeSet<>();

    private BreakingChanges(JsonNode released, JsonNode current) {
        this.released = released;
        this.current = current;
    }

    static SortedSet<String> between(JsonNode released, JsonNode current) {
        BreakingChanges changes = new BreakingChanges(released, current);
        changes.compareEntries(
                "path",
                released.path("paths"),
                current.path("paths"),
                (path, was, is) -> changes.compareEntries(path, was, is, changes::compareOperation));
        return changes.findings;
    }

    private interface Comparison {
        void compare(String where, JsonNode was, JsonNode is);
    }

    /** Every entry of the released object must still exist, and must pass the comparison. */
    private void compareEntries(String where, JsonNode was, JsonNode is, Comparison comparison) {
        for (Map.Entry<String, JsonNode> entry : was.properties()) {
            String place = where + " " + entry.getKey();
            if (is.has(entry.getKey())) comparison.compare(place, entry.getValue(), is.get(entry.getKey()));
            else findings.add(place + ": removed");
        }
    }

    private void compareOperation(String where, JsonNode was, JsonNode is) {
        requireSame(where, "operationId", was, is);
        if (!security(current, is).containsAll(security(released, was))) findings.add(where + ": security changed");
        compareParameters(where, was.path("parameters"), is.path("parameters"));
        if (!was.has("requestBody") && is.at("/requestBody/required").asBoolean(false)) {
            findings.add(where + ": new required body");
        }
        compareEntries(
                where + " request",
                was.at("/requestBody/content"),
                is.at("/requestBody/content"),
                (place, wasBody, isBody) ->
                        compareSchema(place, Direction.REQUEST, wasBody.path("schema"), isBody.path("schema")));
        compareEntries(where + " status", was.path("responses"), is.path("responses"), this::compareResponse);
    }

    /** The accepted alternatives; an empty requirement stands for anonymous access. */
    private static Set<Set<String>> security(JsonNode contract, JsonNode operation) {
        JsonNode alternatives = operation.has("security") ? operation.get("security") : contract.path("security");
        if (alternatives.isEmpty()) return Set.of(Set.of());
        return alternatives
                .valueStream()
                .map(requirement -> Set.copyOf(requirement.propertyNames()))
                .collect(Collectors.toSet());
    }

    private void compareParameters(String where, JsonNode was, JsonNode is) {
        Map<String, JsonNode> wasByName = byName(was);
        Map<String, JsonNode> isByName = byName(is);
        wasByName.forEach((name, parameter) -> {
            JsonNode now = isByName.get(name);
            if (now == null) findings.add(where + " " + name + ": removed");
            else if (!isListAsText(parameter, now))
                compareSchema(where + " " + name, Direction.REQUEST, parameter.path("schema"), now.path("schema"));
        });
        isByName.forEach((name, parameter) -> {
            if (!wasByName.containsKey(name) && parameter.path("required").asBoolean(false)) {
                findings.add(where + " " + name + ": new and required");
            }
        });
    }

    /** A header's list is sent as comma-separated text, so a string without constraints accepts the same requests. */
    private static boolean isListAsText(JsonNode was, JsonNode is) {
        return was.path("in").asString().equals("header")
                && was.path("schema").has("items")
                && is.path("schema").equals(Api.JSON.createObjectNode().put("type", "string"));
    }

    private static Map<String, JsonNode> byName(JsonNode parameters) {
        return parameters
                .valueStream()
                .collect(Collectors.toMap(
                        parameter -> parameter.path("in").asString() + " parameter "
                                + parameter.path("name").asString(),
                        parameter -> parameter));
    }

    private void compareResponse(String where, JsonNode was, JsonNode is) {
        compareEntries(where + " header", was.path("headers"), is.path("headers"), this::compareResponseSchema);
        compareEntries(where, was.path("content"), is.path("content"), this::compareResponseSchema);
        // The contract lists the error codes of a status as the names of its examples.
        String codes = "/content/application~1problem+json/examples";
        compareEntries(where + " code", was.at(codes), is.at(codes), (_, _, _) -> {});
    }

    private void compareResponseSchema(String where, JsonNode was, JsonNode is) {
        compareSchema(where, Direction.RESPONSE, was.path("schema"), is.path("schema"));
    }

    private void compareSchema(String where, Direction direction, JsonNode was, JsonNode is) {
        if (was.isMissingNode()) return;
        if (was.has("$ref")) {
            requireSame(where, "$ref", was, is);
            String pointer = was.get("$ref").asString().substring(1);
            String name = pointer.substring(pointer.lastIndexOf('/') + 1);
            compareSchema("schema " + name, direction, released.at(pointer), current.at(pointer));
            return;
        }
        compareTypes(where, direction, strings(was.path("type")), strings(is.path("type")));
        requireSame(where, "format", was, is);
        requireSame(where, "default", was, is);
        if (is.has("enum")) requireKept(where + " value", strings(was.path("enum")), strings(is.path("enum")));
        compareRequired(where, direction, was, is);
        compareSchema(where + " items", direction, was.path("items"), is.path("items"));
        compareEntries(
                where,
                was.path("properties"),
                is.path("properties"),
                (place, wasProperty, isProperty) -> compareSchema(place, direction, wasProperty, isProperty));
    }

    /** A request may come to accept more types; a response has to keep exactly those that it had. */
    private void compareTypes(String where, Direction direction, Set<String> was, Set<String> is) {
        boolean compatible = direction == Direction.REQUEST ? is.containsAll(was) : is.equals(was);
        if (!compatible) findings.add(where + ": type changed from " + was + " to " + is);
    }

    private void compareRequired(String where, Direction direction, JsonNode was, JsonNode is) {
        Set<String> required = strings(is.path("required"));
        switch (direction) {
            case REQUEST ->
                required.stream()
                        .filter(name -> !was.path("properties").has(name))
                        .forEach(name -> findings.add(where + " " + name + ": new and required"));
            case RESPONSE -> requireKept(where + " required", strings(was.path("required")), required);
        }
    }

    private void requireKept(String where, Set<String> was, Set<String> is) {
        was.stream().filter(name -> !is.contains(name)).forEach(name -> findings.add(where + " " + name + ": removed"));
    }

    private void requireSame(String where, String field, JsonNode was, JsonNode is) {
        if (was.has(field) && !was.get(field).equals(is.get(field))) {
            findings.add(where + ": " + field + " changed from " + was.get(field) + " to " + is.get(field));
        }
    }

    /** The values of a node that is one string or an array of strings. */
    private static Set<String> strings(JsonNode node) {
        if (node.isString()) return Set.of(node.asString());
        return node.valueStream().map(JsonNode::asString).collect(Collectors.toCollection(TreeSet::new));
    }
}
