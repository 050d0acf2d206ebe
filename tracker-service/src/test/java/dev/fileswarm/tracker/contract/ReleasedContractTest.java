package dev.fileswarm.tracker.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.ReleasedTracker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The committed contract keeps what the released ones promised. {@link ContractTest} ties it to the running tracker. */
class ReleasedContractTest {
    private static JsonNode released;

    @BeforeAll
    static void readReleasedContract() throws IOException {
        released = read(ReleasedTracker.FIRST.fixture("openapi.yaml"));
    }

    @ParameterizedTest
    @EnumSource
    void the_contract_has_no_breaking_change(ReleasedTracker release) throws IOException {
        JsonNode current = read(Path.of("..", "openapi", "tracker.yaml"));

        assertThat(BreakingChanges.between(read(release.fixture("openapi.yaml")), current))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /paths                                            | /api/v1/bans |                    | /api/v1/bans: removed
        /paths/~1api~1v1~1offers                          | delete      |                     | offers delete: removed
        /paths/~1api~1v1~1offers/get                      | operationId | "other"             | operationId changed
        /paths/~1api~1v1~1offers/get                      | security    |                     | security changed
        /paths/~1api~1v1~1offers/get/responses            | 200         |                     | status 200: removed
        /paths/~1api~1v1~1offers/get/parameters/0         | name        | "other"             | get query parameter
        /paths/~1api~1v1~1tracker/get                     | parameters  | [{"in":"query","name":"x","required":true}] | x: new and required
        /paths/~1api~1v1~1tracker/get                     | requestBody | {"required":true}   | new required body
        /paths/~1api~1v1~1bans/get/responses/401/content/application~1problem+json/examples | token-expired | | code token-expired: removed
        /components/schemas/Offer/properties              | sha1        |                     | Offer sha1: removed
        /components/schemas/Offer/properties/size         | type        | "string"            | Offer size: type changed
        /components/schemas/Offer/properties/size         | format      | "int32"             | Offer size: format changed
        /components/schemas/Offer/properties/name         | type        | ["string","null"]   | Offer name: type changed
        /components/schemas/Offer                         | required    | ["name"]            | Offer required size: removed
        /components/schemas/PageOffer/properties/items    | items       | {"type":"string"}   | $ref changed
        /components/schemas/NewOffer                      | required    | ["other"]           | other: new and required
        /components/schemas/ChallengeRequest/properties/purpose | enum  | ["register"]        | value sign-in: removed
        """)
    void a_breaking_change_is_found(String pointer, String field, String value, String finding) {
        assertThat(BreakingChanges.between(released, changed(pointer, field, value)))
                .anyMatch(found -> found.contains(finding));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        /paths                                        | /api/v1/other | {"get":{}}
        /paths/~1api~1v1~1offers/get                  | description   | "Other words."
        /paths/~1api~1v1~1offers/get/responses        | 418           | {}
        /components/schemas/Offer/properties          | other         | {"type":"string"}
        /components/schemas/NewOffer/properties/name  | maxLength     | 255
        /components/schemas/NewOffer/properties/sha1  | type          | ["string","null"]
        """)
    void additions_descriptions_and_constraints_are_compatible(String pointer, String field, String value) {
        assertThat(BreakingChanges.between(released, changed(pointer, field, value)))
                .isEmpty();
    }

    /** The released contract with one field set to a JSON value, or removed if the value is null. */
    private static JsonNode changed(String pointer, String field, String value) {
        JsonNode copy = released.deepCopy();
        ObjectNode parent = (ObjectNode) copy.requiredAt(pointer);
        if (value == null) parent.remove(field);
        else parent.set(field, Api.JSON.readTree(value));
        return copy;
    }

    private static JsonNode read(Path yaml) throws IOException {
        Object contract = new Yaml().load(Files.readString(yaml));
        return Api.JSON.valueToTree(contract);
    }
}
