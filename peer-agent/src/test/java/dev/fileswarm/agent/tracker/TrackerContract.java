package dev.fileswarm.agent.tracker;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import okhttp3.Headers;
import okhttp3.HttpUrl;
import org.jspecify.annotations.NullMarked;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Lists the ways in which a request, an answer or an event violates openapi/tracker.yaml. Thread-safe. */
@NullMarked
final class TrackerContract {
    static final TrackerContract CURRENT = new TrackerContract(Path.of("..", "openapi", "tracker.yaml"));

    private final JsonNode document;
    private final ContractSchemas schemas;
    private final Map<String, JsonNode> events;
    private final List<Operation> operations = new ArrayList<>();

    record Request(String method, HttpUrl url, Headers headers, String body) {}

    record Answer(int status, Headers headers, String body) {}

    private record Operation(String method, List<String> template, JsonNode node) {
        boolean matches(Request request) {
            List<String> path = request.url().pathSegments();
            return method.equals(request.method())
                    && path.size() == template.size()
                    && IntStream.range(0, path.size())
                            .allMatch(i -> template.get(i).startsWith("{")
                                    || template.get(i).equals(path.get(i)));
        }
    }

    private TrackerContract(Path file) {
        document = YAMLMapper.shared().readTree(file);
        schemas = new ContractSchemas(document);
        events = EventSchemas.byType(
                document.requiredAt("/paths/~1api~1v1~1events/get/description").asString());
        for (Map.Entry<String, JsonNode> route : document.required("paths").properties()) {
            List<String> template = List.of(route.getKey().substring(1).split("/"));
            route.getValue()
                    .forEachEntry((method, node) ->
                            operations.add(new Operation(method.toUpperCase(Locale.ROOT), template, node)));
        }
    }

    List<String> requestViolations(Request request) {
        Optional<Operation> operation = operationOf(request);
        if (operation.isEmpty()) return List.of("no operation has this method and path");
        List<String> found = parameterViolations(operation.get(), request);
        JsonNode body = operation.get().node().path("requestBody");
        if (!request.body().isEmpty() || body.path("required").asBoolean(false)) {
            found.addAll(bodyViolations(body.path("content"), request.headers(), request.body()));
        }
        return found;
    }

    /** Whether the request has no token although its operation needs one. */
    boolean lacksToken(Request request) {
        return request.headers().get("Authorization") == null
                && operationOf(request)
                        .filter(operation -> needsToken(operation.node()))
                        .isPresent();
    }

    /** Empty for a request that matches no operation, which is the request's violation. */
    List<String> answerViolations(Request request, Answer answer) {
        Optional<JsonNode> operation = operationOf(request).map(Operation::node);
        if (operation.isEmpty()) return List.of();
        JsonNode response = operation.get().at("/responses/" + answer.status());
        if (response.isMissingNode()) return List.of("the operation has no such status");
        if (answer.status() < 300 && lacksToken(request)) return List.of("the operation needs a token");
        List<String> found = bodyViolations(response.path("content"), answer.headers(), answer.body());
        return found.isEmpty() && answer.status() >= 400 ? problemViolations(response, answer) : found;
    }

    List<String> eventViolations(String type, String data) {
        JsonNode schema = events.get(type);
        return schema == null ? List.of("no event has this type") : schemas.violations(schema, data);
    }

    private Optional<Operation> operationOf(Request request) {
        return operations.stream()
                .filter(operation -> operation.matches(request))
                .findFirst();
    }

    private boolean needsToken(JsonNode operation) {
        JsonNode alternatives = (operation.has("security") ? operation : document).path("security");
        return !alternatives.isEmpty() && alternatives.valueStream().noneMatch(JsonNode::isEmpty);
    }

    private List<String> parameterViolations(Operation operation, Request request) {
        List<String> found = new ArrayList<>();
        Set<String> unknown = new TreeSet<>(request.url().queryParameterNames());
        for (JsonNode parameter : operation.node().path("parameters")) {
            String name = parameter.required("name").asString();
            List<String> values = switch (parameter.required("in").asString()) {
                case "path" ->
                    List.of(request.url()
                            .pathSegments()
                            .get(operation.template().indexOf("{" + name + "}")));
                case "header" -> request.headers().values(name);
                default -> {
                    unknown.remove(name);
                    yield request.url().queryParameterValues(name).stream()
                            .map(value -> Objects.toString(value, ""))
                            .toList();
                }
            };
            valueViolations(parameter, values).forEach(text -> found.add("parameter " + name + " " + text));
        }
        unknown.forEach(name -> found.add("parameter " + name + " is unknown"));
        return found;
    }

    private List<String> valueViolations(JsonNode parameter, List<String> values) {
        if (values.isEmpty()) return parameter.path("required").asBoolean(false) ? List.of("is missing") : List.of();
        JsonNode schema = parameter.required("schema");
        if (schema.has("items")) {
            // The tracker also takes numbers separated by commas.
            boolean splits = schema.at("/items/type").asString("").equals("integer");
            List<JsonNode> items = values.stream()
                    .flatMap(value -> splits ? Stream.of(value.split(",", -1)) : Stream.of(value))
                    .map(value -> typed(schema.get("items"), value))
                    .toList();
            return schemas.violations(
                    schema, JsonMapper.shared().createArrayNode().addAll(items));
        }
        return values.size() > 1
                ? List.of("is repeated")
                : schemas.violations(schema, typed(schema, values.getFirst()));
    }

    /** Converts a parameter to a number or a boolean, unless its schema asks for a string. */
    private static JsonNode typed(JsonNode schema, String text) {
        boolean isLiteral =
                !schema.path("type").asString("").equals("string") && text.matches("true|false|0|-?[1-9][0-9]*");
        return isLiteral
                ? JsonMapper.shared().readTree(text)
                : JsonMapper.shared().stringNode(text);
    }

    private List<String> bodyViolations(JsonNode content, Headers headers, String body) {
        if (content.isEmpty()) return body.isEmpty() ? List.of() : List.of("no body is allowed");
        String type = Objects.toString(headers.get("Content-Type"), "missing").split(";", 2)[0];
        if (!content.has(type)) return List.of("the content type is " + type + ", not " + content.propertyNames());
        return type.endsWith("json") ? schemas.violations(content.get(type).required("schema"), body) : List.of();
    }

    /** The contract lists the error codes of a response as its examples. */
    private List<String> problemViolations(JsonNode response, Answer answer) {
        JsonNode problem = JsonMapper.shared().readTree(answer.body());
        String code = problem.required("code").asString();
        if (!response.at("/content/application~1problem+json/examples").has(code)) {
            return List.of("the operation has no code " + code + " with this status");
        }
        JsonNode example = document.requiredAt("/components/examples/" + code + "/value");
        return Stream.of("status", "type")
                .filter(field -> !example.required(field).equals(problem.get(field)))
                .map(field -> "/" + field + " must be " + example.get(field))
                .toList();
    }
}
