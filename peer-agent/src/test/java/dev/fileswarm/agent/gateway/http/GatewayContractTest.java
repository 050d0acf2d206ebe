package dev.fileswarm.agent.gateway.http;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static dev.fileswarm.agent.gateway.http.TestGateway.header;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.gateway.GuestLinkRequest;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.agent.tracker.ContractSchemas;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Builds requests from openapi/gateway.yaml, sends them to a real gateway, and holds the answers against that file. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Needs(Ability.SYMBOLIC_LINKS)
class GatewayContractTest {
    private static final JsonNode CONTRACT = YAMLMapper.shared().readTree(Path.of("..", "openapi", "gateway.yaml"));
    private static final ContractSchemas SCHEMAS = new ContractSchemas(CONTRACT);
    private static final String NAME = "notes.txt";
    private static final String TEXT = "notes";
    private static final String CONTENT =
            TestTree.idOf(TEXT.getBytes(StandardCharsets.UTF_8)).toString();
    private static final String TUS_BYTES = "application/offset+octet-stream";

    private final Set<Operation> called = new HashSet<>();
    private TreeAgents agents;
    private TestGateway gateway;
    private String token;
    private String offerLink;
    private String versionLink;

    @BeforeAll
    void start(@TempDir Path folder) throws Exception {
        agents = new TreeAgents(folder);
        Agent anna = agents.agent("anna");
        Path file = Files.writeString(folder.resolve(NAME), TEXT);
        anna.offer(new OfferRequest(List.of(file.toString()), null, null, false, false), NOBODY);
        TestTree lab =
                new TestTree().folder("docs").link("docs/broken", "nothing").file("docs/" + NAME, TEXT);
        agents.push(lab.writeFolder(folder.resolve("lab")), "lab");
        gateway = new TestGateway(anna, TestGateway.behindProxy("https://files.example"));
        token = Files.readString(gateway.address.tokenFile()).strip();
        offerLink = linkId(new GuestLinkRequest(null, CONTENT, NAME, 600, /* follow= */ false, null));
        versionLink = linkId(GuestLinkRequest.ofArtifact("anna/lab", 600));
    }

    @AfterAll
    void stop() {
        gateway.close();
        agents.close();
    }

    @Test
    void every_reference_resolves() {
        assertThat(CONTRACT.findParents("$ref")).isNotEmpty().allSatisfy(GatewayContractTest::resolve);
    }

    @ParameterizedTest
    @MethodSource("folders")
    void a_folder_answers_in_exactly_the_described_formats(Operation folder) throws Exception {
        List<String> types = new ArrayList<>(List.of(mediaType(read(folder).expect(200))));
        for (JsonNode format : folder.parameter("format").at("/schema/enum"))
            types.add(mediaType(read(folder).with("format", format.asString()).expect(200)));

        List<String> described =
                new ArrayList<>(folder.response(200).required("content").propertyNames());
        described.remove("*/*"); // the type of a linked version that is one file, and no folder
        assertThat(types).hasSameElementsAs(described);
        assertThat(read(folder)
                        .with("format", "json")
                        .with("q", "absent")
                        .expect(200)
                        .body())
                .contains("\"entries\":[]");
    }

    @ParameterizedTest
    @MethodSource("files")
    void a_file_answers_ranges_and_conditions(Operation file) throws Exception {
        HttpResponse<String> whole = read(file).expect(200);

        assertThat(whole.body()).isEqualTo(TEXT);
        read(file).with("If-None-Match", header(whole, "ETag")).expect(304);
        read(file).with("Range", "bytes=1-").expect(206);
        read(file).with("Range", "bytes=99-").expect(416);
    }

    @ParameterizedTest
    @MethodSource("reads")
    void a_read_needs_the_token_or_its_link(Operation operation) throws Exception {
        if (operation.needsToken()) read(operation).token("wrong").expect(401);
        else read(operation).with("link", "wrong").expect(403);
    }

    @ParameterizedTest
    @MethodSource("reads")
    void a_read_also_takes_head_but_no_write(Operation operation) throws Exception {
        assertThat(read(operation).send("HEAD").statusCode()).isEqualTo(200);
        for (String method : List.of("PUT", "POST", "PATCH", "DELETE"))
            assertThat(read(operation).send(method).statusCode()).as(method).isEqualTo(405);
    }

    @Test
    void every_upload_operation_answers_as_described(@TempDir Path inbox) throws Exception {
        GuestLinkRequest.Upload upload = new GuestLinkRequest.Upload(inbox.toString(), 1_000, 100, /* offer= */ false);
        String link = linkId(new GuestLinkRequest(null, null, null, 600, /* follow= */ false, upload));

        uploadInOneRequest(link);
        uploadByTus(link);

        for (String name : List.of("upload", "a/put.txt", "form.txt", "tus.txt"))
            assertThat(inbox.resolve(name)).hasContent(TEXT);
        assertThat(operations().filter(Operation::isUpload)).isSubsetOf(called);
    }

    private void uploadInOneRequest(String link) throws Exception {
        String form = "--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\"form.txt\"\r\n\r\n" + TEXT
                + "\r\n--x--\r\n";
        call("getUploadPage", link).expect(200);
        call("createUpload", link).body("multipart/form-data; boundary=x", form).expect(201);
        call("createUpload", link).expect(415);
        call("uploadUnnamed", link).body("text/plain", TEXT).expect(201);
        call("uploadUnnamed", "wrong").expect(403);
        call("uploadFile", link)
                .with("path", "a/put.txt")
                .body("text/plain", TEXT)
                .expect(201);
        call("uploadFile", link).with("path", ".hidden").expect(400);
    }

    private void uploadByTus(String link) throws Exception {
        call("getTusOptions", link).expect(204);
        creation(link, "tus.txt").with("Tus-Resumable", "0.2.2").expect(412);
        creation(link, "tus.txt").with("Upload-Length", "1000000").expect(413);
        creation(link, "../tus.txt").expect(400);

        String key = keyOf(
                creation(link, "tus.txt").body(TUS_BYTES, TEXT.substring(0, 2)).expect(201));
        String offset = header(tus("getUploadOffset", link).with("key", key).expect(200), "Upload-Offset");
        Call append = tus("appendToUpload", link).with("key", key);
        append.with("Upload-Offset", "0").body(TUS_BYTES, "").expect(409);
        append.with("Upload-Offset", offset).body(TUS_BYTES, TEXT.substring(2)).expect(204);
        tus("cancelUpload", link).with("key", key).expect(409);

        String abandoned = keyOf(creation(link, "abandoned.txt").expect(201));
        tus("cancelUpload", link).with("key", abandoned).expect(204);
        tus("getUploadOffset", link).with("key", abandoned).expect(404);
    }

    private Call creation(String link, String name) {
        return tus("createUpload", link)
                .with("Upload-Length", Integer.toString(TEXT.length()))
                .with(
                        "Upload-Metadata",
                        "filename " + Base64.getEncoder().encodeToString(name.getBytes(StandardCharsets.UTF_8)));
    }

    private static String keyOf(HttpResponse<String> created) {
        return header(created, "Location").replaceFirst(".*/", "");
    }

    private Call tus(String id, String link) {
        return call(id, link).with("Tus-Resumable", "1.0.0");
    }

    private Call call(String id, String link) {
        return new Call(operations()
                        .filter(operation -> operation.id().equals(id))
                        .findFirst()
                        .orElseThrow())
                .with("link", link);
    }

    /** A call whose path names something that exists. */
    private Call read(Operation operation) {
        Call call = new Call(operation);
        call.values.putAll(Map.of("file", NAME, "content", CONTENT, "name", NAME));
        call.values.putAll(Map.of("owner", "anna", "artifact", "lab", "version", "v1"));
        call.values.put("path", operation.isFolder() ? "docs" : "docs/" + NAME);
        call.values.put("link", operation.template().contains("/files/") ? offerLink : versionLink);
        return operation.needsToken() ? call.token(token) : call;
    }

    private String linkId(GuestLinkRequest request) throws Exception {
        return URI.create(agents.agent("anna").gateway().link(request).url())
                .getPath()
                .split("/", -1)[2];
    }

    static Stream<Operation> folders() {
        return reads().filter(Operation::isFolder);
    }

    static Stream<Operation> files() {
        return reads().filter(operation -> !operation.isFolder());
    }

    static Stream<Operation> reads() {
        return operations().filter(operation -> !operation.isUpload());
    }

    private static Stream<Operation> operations() {
        return CONTRACT.required("paths")
                .propertyStream()
                .flatMap(path -> path.getValue().propertyNames().stream()
                        .filter(key -> !key.equals("parameters"))
                        .map(method -> new Operation(method, path.getKey())));
    }

    private static JsonNode resolve(JsonNode node) {
        return node.has("$ref")
                ? resolve(CONTRACT.requiredAt(node.get("$ref").asString().substring(1)))
                : node;
    }

    private static String mediaType(HttpResponse<?> response) {
        return response.headers().firstValue("Content-Type").orElse("").split(";", 2)[0];
    }

    private static void assertListed(JsonNode message, String mediaType) {
        assertThat(message.required("content").propertyNames()).containsAnyOf(mediaType, "*/*");
    }

    record Operation(String method, String template) {
        JsonNode node() {
            return CONTRACT.get("paths").get(template).get(method);
        }

        String id() {
            return node().required("operationId").asString();
        }

        boolean isFolder() {
            return template.endsWith("/");
        }

        boolean isUpload() {
            return template.contains("/upload/");
        }

        boolean needsToken() {
            return !node().has("security");
        }

        List<JsonNode> parameters() {
            return Stream.of(CONTRACT.get("paths").get(template), node())
                    .flatMap(level -> level.path("parameters").valueStream())
                    .map(GatewayContractTest::resolve)
                    .toList();
        }

        JsonNode parameter(String name) {
            return parameters().stream()
                    .filter(parameter -> parameter.get("name").asString().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(id() + " has no parameter " + name));
        }

        JsonNode response(int status) {
            return resolve(node().requiredAt("/responses/" + status));
        }
    }

    /** A request that can have only the parameters and bodies that its operation describes. */
    private final class Call {
        private final Operation operation;
        private final Map<String, String> values = new HashMap<>();
        private final Map<String, String> headers = new HashMap<>();
        private String body = "";

        Call(Operation operation) {
            this.operation = operation;
        }

        Call with(String parameter, String value) {
            boolean isHeader =
                    operation.parameter(parameter).get("in").asString().equals("header");
            (isHeader ? headers : values).put(parameter, value);
            return this;
        }

        Call token(String bearer) {
            headers.put("Authorization", "Bearer " + bearer);
            return this;
        }

        Call body(String contentType, String text) {
            assertListed(
                    resolve(operation.node().required("requestBody")),
                    contentType.split(";", 2)[0]);
            headers.put("Content-Type", contentType);
            body = text;
            return this;
        }

        HttpResponse<String> expect(int status) throws Exception {
            called.add(operation);
            HttpResponse<String> answer = send(operation.method().toUpperCase(Locale.ROOT));
            assertThat(answer.statusCode())
                    .as("%s: %s", operation.id(), answer.body())
                    .isEqualTo(status);

            JsonNode described = operation.response(status);
            described.path("headers").forEachEntry((name, rule) -> {
                if (rule.path("required").asBoolean(false))
                    assertThat(header(answer, name)).as(name).isNotNull();
            });
            if (!answer.body().isEmpty()) assertListed(described, mediaType(answer));
            JsonNode schema = described.path("content").path(mediaType(answer)).path("schema");
            if (!schema.isMissingNode())
                assertThat(SCHEMAS.violations(schema, answer.body())).isEmpty();
            return answer;
        }

        HttpResponse<String> send(String method) throws Exception {
            HttpRequest.Builder request =
                    gateway.request(target()).method(method, HttpRequest.BodyPublishers.ofString(body));
            headers.forEach(request::header);
            return gateway.http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }

        private String target() {
            String path = operation.template();
            StringJoiner query = new StringJoiner("&", "?", "").setEmptyValue("");
            for (JsonNode parameter : operation.parameters()) {
                String name = parameter.get("name").asString();
                if (parameter.get("in").asString().equals("path"))
                    path = path.replace("{" + name + "}", values.get(name));
                else if (values.containsKey(name)) query.add(name + "=" + values.get(name));
            }
            return path + query;
        }
    }
}
