package dev.fileswarm.tracker.contract;

import dev.fileswarm.tracker.problem.ErrorCode;
import dev.fileswarm.tracker.problem.Problem;
import io.swagger.v3.core.converter.ModelConverters;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.examples.Example;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.tags.Tag;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springdoc.core.customizers.GlobalOpenApiCustomizer;
import org.springframework.stereotype.Component;

/** Completes the contract as a whole: the problem's form, what is required, who needs a token, and the examples. */
@Component
class Completion implements GlobalOpenApiCustomizer {
    /** Operations that an open tracker answers to strangers, and that answer a little more to peers. */
    private static final Set<String> TOKEN_OPTIONAL = Set.of(
            "registerPeer",
            "listPeers",
            "getPeer",
            "listSuccessions",
            "listOffers",
            "listContents",
            "getContent",
            "listHolders",
            "listArtifacts",
            "getArtifact",
            "getArtifactSequence",
            "listVersions",
            "getVersion",
            "listTags",
            "getTag",
            "listSubscriptions",
            "listRollouts",
            "getRollout",
            "listRolloutSubscribers",
            "getOverview",
            "getReaders",
            "getWriters",
            "listArchives",
            "listMirrorRecords",
            "listTagMoves");

    /** Problems with requests that match no operation. */
    private static final EnumSet<ErrorCode> OUTSIDE_OPERATIONS =
            EnumSet.of(ErrorCode.NOT_FOUND, ErrorCode.METHOD_NOT_ALLOWED);

    private static final String QUICK_START = "quick-start";

    /** Their examples succeed in this order, without a key. The last one frees the name for the next run. */
    private static final List<String> QUICK_START_STEPS =
            List.of("registerPeer", "offer", "listOffers", "deregisterPeer");

    /** The sections in the order in which a client first needs them. Any others follow. */
    private static final List<String> SECTIONS = List.of(
            QUICK_START,
            "peers",
            "offers",
            "contents",
            "sessions",
            "tracker",
            "overview",
            "swarm",
            "artifacts",
            "rollouts",
            "events",
            "messages",
            "introductions",
            "blocks",
            "operator");

    @Override
    public void customise(OpenAPI contract) {
        addProblem(contract);
        contract.addTagsItem(new Tag()
                .name(QUICK_START)
                .description("Register, offer, list and search. Open each step and press Execute.")
                .extensions(Map.of("x-order", QUICK_START_STEPS)));
        contract.setTags(contract.getTags().stream()
                .sorted(Comparator.comparingInt(Completion::position))
                .toList());
        contract.getComponents().getSchemas().forEach(Completion::complete);
        contract.getPaths().values().forEach(path -> path.readOperations().forEach(Completion::complete));
    }

    private static int position(Tag section) {
        return SECTIONS.contains(section.getName()) ? SECTIONS.indexOf(section.getName()) : SECTIONS.size();
    }

    private static void addProblem(OpenAPI contract) {
        ModelConverters.getInstance(true).readAll(Problem.class).forEach(contract.getComponents()::addSchemas);
        @SuppressWarnings("unchecked") // the model's map has raw schemas
        Schema<Object> problem = contract.getComponents().getSchemas().get("Problem");
        problem.setRequired(List.of("type", "title", "status", "detail", "code"));
        problem.setDescription(
                "An error (RFC 9457). Besides the codes that the operations list, an unknown path returns"
                        + " `not-found`, and an unsupported method `method-not-allowed`.");
        problem.setExamples(
                OUTSIDE_OPERATIONS.stream().<Object>map(Completion::sample).toList());
        for (ErrorCode code : EnumSet.complementOf(OUTSIDE_OPERATIONS)) {
            contract.getComponents()
                    .addExamples(
                            code.code(), new Example().summary(code.title()).value(sample(code)));
        }
    }

    private static Map<String, Object> sample(ErrorCode code) {
        Map<String, Object> problem = new LinkedHashMap<>();
        problem.put("type", code.type().toString());
        problem.put("title", code.title());
        problem.put("status", code.status().value());
        problem.put("detail", "What happened, why, and what to try.");
        problem.put("instance", "/api/v1/...");
        problem.put("code", code.code());
        return problem;
    }

    private static void complete(String name, Schema<?> schema) {

        if (name.startsWith("Page")) {
            schema.setRequired(List.of("items", "next"));
            Schema<?> next = schema.getProperties().get("next");
            // In one order: a plain set has another in each process.
            next.setTypes(new LinkedHashSet<>(List.of("string", "null")));
            next.setDescription("Pass this as `after` to get the next page; null on the last page.");
        }
    }

    private static void complete(Operation operation) {
        // A second tag, because generated clients name their classes after the first.
        if (QUICK_START_STEPS.contains(operation.getOperationId())) operation.addTagsItem(QUICK_START);
        if (TOKEN_OPTIONAL.contains(operation.getOperationId()))
            operation.setSecurity(List.of(
                    new SecurityRequirement().addList(ContractConfiguration.BEARER), new SecurityRequirement()));
        if (operation.getParameters() != null)
            operation.getParameters().forEach(parameter -> example(operation, parameter));
        if (operation.getRequestBody() == null) return;
        MediaType json = operation.getRequestBody().getContent().get("application/json");
        Examples.bodies(operation.getOperationId())
                .forEach(body -> json.addExamples(
                        body.name(), new Example().summary(body.summary()).value(body.json())));
    }

    private static void example(Operation operation, Parameter parameter) {
        Object example = Examples.parameter(operation.getOperationId(), parameter.getName());
        if (example != null) parameter.setExample(example);
        if (operation.getOperationId().equals("listOffers")
                && parameter.getName().equals("q")) {
            parameter.addExample(
                    "list", new Example().summary("List all offers").value(""));
            parameter.addExample(
                    "search", new Example().summary("Search for hello").value("hello"));
        }
    }
}
