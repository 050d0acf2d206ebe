package dev.fileswarm.tracker.contract;

import static java.util.Map.entry;

import io.swagger.v3.core.util.AnnotationsUtils;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.parameters.Parameter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springframework.stereotype.Component;

/**
 * Adds to the contract the rules for requests that annotations do not show. Value types enforce these rules, because each
 * has an error code of its own, and bean validation has only one.
 */
@NullMarked
@Component
class Constraints implements GlobalOpenApiCustomizer {
    /** Rules by the name of a parameter or request field. {@code OWNER.NAME} overrides one for an operation, tag or schema. */
    private static final Map<String, Consumer<Schema<?>>> RULES = Map.ofEntries(
            entry("name", ValueSchemas::peerName),
            entry("owner", ValueSchemas::peerName),
            entry("except", ValueSchemas::peerName),
            entry("to", ValueSchemas::peerName),
            entry("writer", ValueSchemas::peerName),
            entry("replaces", ValueSchemas::peerName),
            entry("listSuccessions.name", ValueSchemas::peerName),
            entry("replaceKey.name", ValueSchemas::peerName),
            entry("offers.name", ValueSchemas::fileName),
            entry("searchPaths.name", _ -> {}), // a file in a folder may have any name
            entry("NewOffer.name", ValueSchemas::fileName),
            entry("artifacts.name", ValueSchemas::artifactName),
            entry("artifacts.tag", ValueSchemas::tagName),
            entry("peer", ValueSchemas::peerName),
            entry("rollouts.tag", ValueSchemas::tagName),
            entry("SubscriptionRequest.tag", ValueSchemas::tagName),
            entry("ReportRequest.tag", ValueSchemas::tagName),
            entry("rollouts.name", ValueSchemas::artifactName),
            entry("SubscriptionRequest.name", ValueSchemas::artifactName),
            entry("ReportRequest.name", ValueSchemas::artifactName),
            entry("ArchiveRequest.name", ValueSchemas::artifactName),
            entry("ArchiveRequest.tag", ValueSchemas::tagNameOrAll),
            entry("paths.name", ValueSchemas::artifactName),
            entry("NeighborsRequest.peers", names -> ValueSchemas.peerName(names.getItems())),
            entry("listing", ValueSchemas::base64Url),
            entry("localPort", ValueSchemas::port),
            entry("watch", ValueSchemas::watchlist),
            entry("content", ValueSchemas::contentId),
            entry("body", ValueSchemas::contentId),
            entry("tree", ValueSchemas::treeId),
            entry("attributes", ValueSchemas::attributes),
            entry("time", ValueSchemas::versionTime),
            entry("NewMirrorRecord.time", _ -> {}), // milliseconds
            entry("message", ValueSchemas::versionMessage),
            entry("text", ValueSchemas::messageText),
            entry("q", ValueSchemas::searchQuery),
            entry("after", ValueSchemas::cursor),
            entry("since", ValueSchemas::duration),
            entry("key", ValueSchemas::publicKey),
            entry("map", ValueSchemas::base64Url),
            entry("chunks", ValueSchemas::chunkNumbers),
            entry("tcpPort", ValueSchemas::port),
            entry("udpPort", ValueSchemas::port));

    /** Schemas that are parts of requests, besides those whose names end in "Request". */
    private static final Set<String> REQUEST_PARTS =
            Set.of("NewOffer", "Announcement", "NewMirrorRecord", "ArchiveReport");

    @Override
    public void customise(OpenAPI contract) {
        var schemas = contract.getComponents().getSchemas();
        schemas.forEach((name, schema) -> {
            if (name.endsWith("Request") || REQUEST_PARTS.contains(name)) constrainRequest(name, schema);
            else anchorPatterns(schema);
        });
        // Responses have this schema too, so it must stay open to new fields.
        Schema<?> limit = Objects.requireNonNull(schemas.get("SuccessionLimit"));
        ValueSchemas.artifactName(Objects.requireNonNull(limit.getProperties().get("name")));
        ValueSchemas.oneHolding(Objects.requireNonNull(schemas.get("Announcement")));
        ValueSchemas.proofWithKey(Objects.requireNonNull(schemas.get("RegisterRequest")));
        // The body of a heartbeat is optional.
        allowNull(Objects.requireNonNull(schemas.get("HeartbeatRequest")));

        contract.getPaths().values().forEach(path -> path.readOperations().forEach(Constraints::constrainParameters));
    }

    private static void constrainRequest(String owner, Schema<?> request) {
        request.setAdditionalProperties(false);
        List<String> required = Objects.requireNonNullElse(request.getRequired(), List.of());
        request.getProperties().forEach((name, property) -> {
            constrain(List.of(owner), name, property);
            // The tracker reads null as an absent field.
            if (!required.contains(name) && property.getTypes() != null) allowNull(property);
        });
    }

    private static void constrainParameters(Operation operation) {
        if (operation.getParameters() == null) return;
        List<String> owners =
                List.of(operation.getOperationId(), operation.getTags().getFirst());
        for (Parameter parameter : operation.getParameters()) {
            // springdoc shares one schema among path variables of the same type.
            if (parameter.getIn().equals("path"))
                parameter.setSchema(AnnotationsUtils.clone(parameter.getSchema(), true));
            // springdoc takes @Nullable literally, but a parameter can only be absent.
            forbidNull(parameter.getSchema());
            constrain(owners, parameter.getName(), parameter.getSchema());
        }
    }

    /** A pattern from an annotation takes precedence over a rule, and an earlier owner's rule over a later one's. */
    private static void constrain(List<String> owners, String name, Schema<?> schema) {
        if (schema.getItems() != null) anchorPattern(schema.getItems());

        String key = owners.stream()
                .map(owner -> owner + "." + name)
                .filter(RULES::containsKey)
                .findFirst()
                .orElse(name);
        Consumer<Schema<?>> rule = RULES.get(key);
        if (schema.getPattern() == null && rule != null) rule.accept(schema);
        else anchorPattern(schema);
    }

    private static void anchorPatterns(Schema<?> object) {
        if (object.getProperties() != null) object.getProperties().values().forEach(Constraints::anchorPattern);
    }

    private static void anchorPattern(Schema<?> schema) {
        String pattern = schema.getPattern();
        if (pattern != null && !pattern.startsWith("^")) ValueSchemas.require(schema, pattern);
    }

    private static void forbidNull(Schema<?> schema) {
        if (schema.getTypes() == null) return;
        Set<String> types = new LinkedHashSet<>(schema.getTypes());
        types.remove("null");
        schema.setTypes(types);
    }

    private static void allowNull(Schema<?> schema) {
        Set<String> types = new LinkedHashSet<>(schema.getTypes());
        types.add("null");
        schema.setTypes(types);
    }
}
