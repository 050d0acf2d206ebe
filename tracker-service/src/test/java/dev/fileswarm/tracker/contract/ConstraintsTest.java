package dev.fileswarm.tracker.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestContents;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestTracker;
import dev.fileswarm.tracker.contract.ContractCheck.Operation;
import java.net.URLEncoder;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The contract and the tracker agree on which requests are valid. ROOT stands for the root of a content id. */
class ConstraintsTest {
    private static final String ROOT = TestContents.freshRoot();
    private static final String JSON_BODY = "/requestBody/content/application~1json";

    private static TestTracker tracker;
    private static ContractCheck contract;
    private static Api ann;

    @BeforeAll
    static void start() {
        tracker = TestTracker.borrow();
        contract = ContractCheck.emitted();
        ann = TestPeer.registered(tracker.api(), "ann").api();
    }

    @AfterAll
    static void stop() {
        tracker.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        getPeer       | name    | Ann-2.x_          | true
        getPeer       | name    | -ann              | false
        getPeer       | name    | Server            | false
        getPeer       | name    | servers           | true
        listSuccessions | name  | ann               | true
        listSuccessions | name  | -ann              | false
        disableWriter | writer  | ci-1              | true
        disableWriter | writer  | -ci               | false
        getContent    | content | ROOT-9-n3         | true
        getContent    | content | ROOT-09           | false
        getContent    | content | ROOT-0            | false
        listContents  | prefix  | b283788f          | true
        listContents  | prefix  | xb283788f         | false
        listOffers    | name    | .a b\\c           | true
        listOffers    | name    | a/b               | false
        listOffers    | name    | ..                | false
        listOffers    | name    | \u200B            | false
        listOffers    | q       | ''                | true
        listOffers    | q       | *销售             | true
        listOffers    | q       | *?!               | false
        listOffers    | after   | a b               | false
        listArtifacts | name    | big model.v2      | true
        listArtifacts | name    | .hidden           | false
        listArtifacts | name    | a:b               | false
        listFolder    | name    | größe             | true
        listFolder    | name    | server            | true
        listFolder    | name    | a:b               | false
        getTag        | tag     | stable-1.0        | true
        getTag        | tag     | v7                | false
        listPeers     | since   | 60                | true
        listPeers     | since   | P1DT2H0.5S        | true
        listPeers     | since   | PT                | false
        listPeers     | since   | 9999999999        | false
        """)
    void on_parameters(String operationId, String name, String template, boolean valid) {
        Operation operation = operation(operationId);
        String value = template.replace("ROOT", ROOT);
        JsonNode schema = parameters(operation)
                .filter(parameter -> parameter.path("name").asString().equals(name))
                .findFirst()
                .orElseThrow()
                .path("schema");
        String encoded = URLEncoder.encode(value, UTF_8);
        String path = operation.path().contains("{")
                ? operation.path().replace("{" + name + "}", encoded).replaceAll("\\{\\w+}", "ann")
                : operation.path() + "?" + name + "=" + encoded;

        assertAgreement(
                valid,
                contract.violations(schema, Api.JSON.valueToTree(value)),
                ann.send(operation.method(), path, null));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        updateAddresses | {"tcpPort": 0, "udpPort": 1024, "host": null}                 | true
        updateAddresses | {"tcpPort": 1023}                                             | false
        updateAddresses | {"udpPort": 65536}                                            | false
        reportConnectivity | {"localHosts": [], "localPort": 65535}                     | true
        reportConnectivity | {"localHosts": [], "localPort": 65536}                     | false
        reportConnectivity | {"localHosts": [], "localPort": 80}                        | false
        replaceSubscriptions | {"items": [], "archives": [{"owner": "ann", "name": "big model", "tag": "*"}]} | true
        replaceSubscriptions | {"items": [], "archives": [{"owner": "ann", "tag": ""}]}     | false
        replaceSubscriptions | {"items": [], "archives": [{"owner": "ann", "tag": "v1"}]}   | false
        heartbeat       | {"epoch": null}                                               | true
        heartbeat       | null                                                          | true
        registerPeer    | {"name": "ben", "key": null, "tcpPort": null}                 | true
        registerPeer    | {"name": "dora", "tcpPort": 2000}                             | false
        registerPeer    | {"name": ""}                                                  | false
        registerPeer    | {"name": "cid", "key": "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo"} | false
        sendMessage     | {"to": "nobody", "text": "a\\nb", "id": null}                 | true
        sendMessage     | {"to": "nobody", "text": " "}                                 | false
        sendMessage     | {"to": "nobody", "text": "a\\u0000"}                          | false
        sendMessage     | {"to": "nobody", "text": "a", "id": "a b"}                    | false
        sendMessage     | {"to": null, "text": "a"}                                     | false
        offer           | {"offers": [{"content": "ROOT-1", "name": "a", "sha1": null}]} | true
        offer           | {"offers": [{"content": "ROOT-1", "name": "a\\u202Eb"}]}      | false
        announce | {"epoch": 1, "sequence": 1, "announcements": [{"content": "ROOT-1", "map": "gA", "gone": false}]} | true
        announce | {"epoch": 1, "sequence": 2, "announcements": [{"content": "ROOT-1", "map": "gA", "gone": true}]} | false
        announce | {"epoch": 1, "sequence": 3, "announcements": [{"content": "ROOT-1"}]} | false
        """)
    void on_bodies(String operationId, String json, boolean valid) {
        Operation operation = operation(operationId);
        JsonNode body = Api.JSON.readTree(json.replace("ROOT", ROOT));

        assertAgreement(
                valid,
                contract.violations(operation.node().at(JSON_BODY + "/schema"), body),
                ann.send(operation.method(), operation.path().replace("{name}", "ann"), body));
    }

    @Test
    void every_example_matches_its_schema() {
        assertThat(contract.operations()).isNotEmpty().allSatisfy(operation -> {
            JsonNode body = operation.node().at(JSON_BODY);
            for (JsonNode example : body.path("examples"))
                assertThat(contract.violations(body.path("schema"), example.path("value")))
                        .isEmpty();
            parameters(operation)
                    .filter(parameter -> parameter.has("example"))
                    .forEach(parameter -> assertThat(
                                    contract.violations(parameter.path("schema"), parameter.path("example")))
                            .isEmpty());
        });
    }

    /** openapi-python-client leaves out an operation that has one. */
    @Test
    void no_header_is_an_array() {
        assertThat(contract.operations().stream().flatMap(ConstraintsTest::parameters))
                .filteredOn(parameter -> parameter.path("in").asString().equals("header"))
                .isNotEmpty()
                .noneMatch(header -> header.path("schema").has("items"));
    }

    /** Swagger UI fills in every example, so a second one would filter out what the user searches for. */
    @Test
    void no_operation_has_examples_for_two_query_parameters() {
        assertThat(contract.operations())
                .allSatisfy(operation -> assertThat(parameters(operation))
                        .filteredOn(parameter -> parameter.path("in").asString().equals("query"))
                        .filteredOn(parameter -> parameter.findValue("example") != null)
                        .hasSizeLessThanOrEqualTo(1));
    }

    @Test
    void swagger_ui_shows_the_sections_in_the_order_of_use() {
        Api api = TestTracker.shared().api();

        assertThat(api.get("/openapi").json().path("tags").findValuesAsString("name"))
                .startsWith("quick-start", "peers", "offers", "contents", "sessions");
        assertThat(api.get("/openapi/swagger-config").is(200).json().has("tagsSorter"))
                .isFalse();
    }

    private static void assertAgreement(boolean valid, List<String> violations, Api.Answer answer) {
        assertThat(violations.isEmpty())
                .as("the contract allows it: %s", violations)
                .isEqualTo(valid);
        assertThat(answer.status() != 400)
                .as("the tracker accepts it: %s", answer.response().body())
                .isEqualTo(valid);
    }

    private static Stream<JsonNode> parameters(Operation operation) {
        return operation.node().path("parameters").valueStream();
    }

    private static Operation operation(String id) {
        return contract.operations().stream()
                .filter(operation -> operation.id().equals(id))
                .findFirst()
                .orElseThrow();
    }
}
