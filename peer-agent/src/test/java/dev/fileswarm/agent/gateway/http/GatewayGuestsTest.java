package dev.fileswarm.agent.gateway.http;

import static dev.fileswarm.agent.app.daemon.TreeAgents.NOBODY;
import static dev.fileswarm.agent.gateway.http.TestGateway.header;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.tree.TestTree;
import dev.fileswarm.agent.gateway.http.format.Row;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.gateway.GuestLinkRequest;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.agent.tracker.artifact.FoundPaths;
import dev.fileswarm.protocol.name.Reference;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.w3c.dom.NodeList;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Pages, search, JSON, ZIP and WebDAV, at a gateway behind a proxy, with the token and with each kind of link. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(60)
@Needs(Ability.SYMBOLIC_LINKS)
class GatewayGuestsTest {
    private static final String PROXY = "https://files.example/team";
    private static final String LAB = "/artifacts/anna/lab/v1/";
    private static final String ODD_NAME = "<b>&\"..\\x";
    private static final String LARGE = "0123456789".repeat(150_001);

    /** The ways to read a folder. */
    enum Form {
        PAGE("GET", ""),
        JSON("GET", "?format=json"),
        SEARCH("GET", "?q=d"),
        JSON_SEARCH("GET", "?q=d&format=json"),
        ZIP("GET", "?format=zip"),
        DRIVE("PROPFIND", "");

        final String method;
        final String query;

        Form(String method, String query) {
            this.method = method;
            this.query = query;
        }
    }

    private TreeAgents agents;
    private TestGateway gateway;
    private Path folder;
    private String token;

    @BeforeAll
    void start(@TempDir Path shared) throws Exception {
        folder = shared;
        agents = new TreeAgents(shared);
        Agent anna = agents.agent("anna");
        for (String name : List.of("notes.txt", "other.txt")) {
            Path file = Files.writeString(shared.resolve(name), name);
            anna.offer(new OfferRequest(List.of(file.toString()), null, null, false, false), NOBODY);
        }
        Path lab = new TestTree()
                .folder("docs")
                .file("docs/" + ODD_NAME, "odd")
                .folder("docs/deep")
                .file("docs/deep/Résumé.txt", "granted")
                .folder("docs/empty")
                .file("docs/large", LARGE)
                .link("docs/near", "deep/Résumé.txt")
                .link("docs/outer", "../z")
                .file("docs/zero", "")
                .file("docs-secret", "classified")
                .file("z", "classified")
                .writeFolder(shared.resolve("lab"));
        agents.push(lab, "lab");
        agents.agent("ben");
        agents.push(lab, "closed");
        anna.readers().replace(Reference.parse("anna/closed"), List.of("ben"));
        agents.push(lab, "closed");
        agents.push(new TestTree().file("salaries", "classified").writeFolder(shared.resolve("vault")), "vault");
        anna.readers().replace(Reference.parse("anna/vault"), List.of("ben"));
        agents.tracker.foundPaths = List.of(
                new FoundPaths.Item("anna", "vault", 1, "salaries", 10, true),
                new FoundPaths.Item("anna", "lab", 1, "docs/deep/Résumé.txt", 7, true));
        gateway = new TestGateway(anna, TestGateway.behindProxy(PROXY));
        token = Files.readString(gateway.address.tokenFile()).strip();
    }

    @AfterAll
    void stop() {
        gateway.close();
        agents.close();
    }

    @Test
    void showsAFolderWithoutNewHyperlinksForCrawlers() throws Exception {
        String page = get(LAB + "docs/").body();

        assertThat(page)
                .contains("v1 by anna", "1.4 MiB", "&lt;b&gt;&amp;&quot;")
                .doesNotContain(ODD_NAME, "<script");
        assertThat(all("href=\"(.*?)\"", page))
                .containsExactly("deep/", "empty/", "%3Cb%3E%26%22..%5Cx", "large", "near", "outer", "zero");
        assertThat(all("name=\"format\" value=\"(.*?)\"", page)).containsExactly("zip", "tar");
        assertThat(get(LAB + "?q=%22%3E%3Cscript").body())
                .contains("No names match")
                .doesNotContain("<script");
    }

    @Test
    void showsFoldersFirstAndNamesInNaturalOrder() throws Exception {
        TestTree mixed = new TestTree();
        for (String name : List.of("Zebra", "apple", "part010", "part2", "Éclair")) mixed.file(name, "");
        agents.push(mixed.writeFolder(folder.resolve("mixed")), "mixed");
        Files.createDirectory(folder.resolve("mixed/zoo"));
        agents.push(folder.resolve("mixed"), "mixed");
        String names = "<a href=.*?>(.*?)</a>";

        assertThat(all(names, gateway.text(linkTo("anna/mixed")).body()))
                .containsExactly("zoo/", "apple", "Éclair", "part2", "part010", "Zebra");
        assertThat(all(names, get("/artifacts/anna/mixed/").body())).containsExactly("latest/", "v2/", "v1/");
    }

    @Test
    void showsAHugeFolderWholeWithoutSortingIt() throws Exception {
        List<Row> rows = IntStream.range(0, 20_001)
                .<Row>mapToObj(i -> new Row.Folder("run-" + (30_000 - i)))
                .toList();
        ServedFolder.Children children = rows::stream;

        assertThat(children.listForPeople().toList()).isEqualTo(rows);
    }

    @Test
    void tellsAGuestInPlainWordsThatAFileIsWithdrawn() throws Exception {
        Path file = Files.writeString(folder.resolve("gone.bin"), "gone");
        String content = TestTree.idOf(Files.readAllBytes(file)).toString();
        Agent carl = agents.agent("carl");
        carl.offer(new OfferRequest(List.of(file.toString()), null, null, false, false), NOBODY);
        String link = link(new GuestLinkRequest(null, content, "gone.bin", 600, /* follow= */ false, null));

        carl.withdraw(List.of("gone.bin"));

        await().until(() -> gateway.head(link).statusCode() == 404);
        assertThat(gateway.text(link, "Accept", "text/html").body())
                .contains("no longer shared", "ask for a new link")
                .doesNotContain(content.substring(0, 8), "fileswarm list");
    }

    @Test
    void tellsAGuestInPlainWordsThatNoMachineHasAFile() {
        AgentException failure = GuestLinks.explain(ErrorCode.NO_SOURCE.exception("no source for 3fa85f64", "list"));

        assertThat(Refusal.statusOf(failure)).isEqualTo(503);
        assertThat(failure).hasMessage("the computer that has these files cannot be reached");
        assertThat(failure.advice().text()).isEqualTo("open the link again later, or tell its owner");
    }

    @Test
    void allowsOnlyThePagesOwnStyle() throws Exception {
        HttpResponse<String> page = get(LAB);
        byte[] style = all("(?s)<style>(.*)</style>", page.body()).getFirst().getBytes(StandardCharsets.UTF_8);
        String hash = Base64.getEncoder()
                .encodeToString(MessageDigest.getInstance("SHA-256").digest(style));

        assertThat(header(page, "Content-Security-Policy"))
                .startsWith("default-src 'none'; style-src 'sha256-" + hash + "';")
                .doesNotContain("script-src");
        assertThat(header(page, "Referrer-Policy")).isEqualTo("no-referrer");
    }

    @Test
    void startsThePathAtTheFolderOfALink() throws Exception {
        String buttons = "formaction=\"(.*?)</button>";

        assertThat(all(buttons, gateway.text(linkTo("anna/lab/docs")).body())).isEmpty();
        assertThat(all(buttons, gateway.text(linkTo("anna/lab/docs") + "deep/").body()))
                .containsExactly("./../\">docs");
        assertThat(all(buttons, gateway.text(linkTo("anna/lab") + "docs/").body()))
                .containsExactly("./../\">lab");
        assertThat(all(buttons, get(LAB).body())).hasSize(4);
    }

    @Test
    void answersErrorsWithAPageOnlyToABrowser() throws Exception {
        HttpResponse<String> page = get(LAB + "%3Ci%3E", "Accept", "text/html,*/*");

        assertThat(page.statusCode()).isEqualTo(404);
        assertThat(page.body()).contains("<h1>Not found", "&lt;i&gt;").doesNotContain("<i>");
        assertThat(get(LAB + "x", "Accept", "*/*").body()).isEqualTo("anna/lab:v1 has no file \"x\"\n");
    }

    @ParameterizedTest
    @CsvSource({
        "/artifacts/anna/lab/v1/, RESUME+deep, docs/deep/Résumé.txt",
        "/artifacts/anna/lab/v1/docs/, re%CC%81sume%CC%81, deep/Résumé.txt",
        "/artifacts/anna/lab/, resume, v1/docs/deep/Résumé.txt",
        "/artifacts/anna/, resume, lab/v1/docs/deep/Résumé.txt",
        "/, resume, artifacts/anna/lab/v1/docs/deep/Résumé.txt",
        "/artifacts/anna/, *.txt+deep, lab/v1/docs/deep/Résumé.txt",
        "/files/, *.TXT+note, notes.txt",
        "/artifacts/anna/lab/v1/, docs/deep/resume.txt, docs/deep/Résumé.txt",
        "/files/, note, notes.txt"
    })
    void searchesAtEachLevel(String path, String query, String match) throws Exception {
        JsonNode entries = json(path + "?format=json&q=" + query).path("entries");

        assertThat(entries.findValuesAsString("path")).containsExactly(match);
        assertThat(get(path + entries.get(0).path("href").asString()).body())
                .hasSize(entries.get(0).path("size").asInt());
    }

    @Test
    void matchesTheBeginningsOfAnyNumberOfWords() throws Exception {
        String name = "a b c d e f g h i j k l m n o p QuarterlyReport wi-fi.pdf";
        agents.push(new TestTree().file(name, "").file("z", "").writeFolder(folder.resolve("wordy")), "wordy");
        String search = linkTo("anna/wordy") + "?q=";

        for (String query : List.of(name.replace(' ', '+'), "report+wifi", "*.PDF"))
            assertThat(gateway.text(search + query).body()).as(query).contains("wi-fi.pdf</a>");
        assertThat(gateway.text(search + "arterly").body()).contains("No names match", "beginnings of words");
    }

    @Test
    void saysThatASearchHasMoreMatches() throws Exception {
        TestTree many = new TestTree();
        for (int i = 1_000; i <= 1_500; i++) many.file("f" + i, "");
        agents.push(many.writeFolder(folder.resolve("many")), "many");

        JsonNode found = json("/artifacts/anna/many/v1/?format=json&q=f");

        assertThat(found.path("entries")).hasSize(500);
        assertThat(found.path("complete").asBoolean()).isFalse();
        assertThat(json("/artifacts/anna/many/v1/?format=json").path("entries")).hasSize(501);
    }

    @Test
    void appliesQueriesOnlyToFolders() throws Exception {
        for (String query : List.of("?q=x", "?format=json", "?format=zip")) {
            assertThat(get(LAB + "docs/near" + query).body()).isEqualTo("granted");
            assertThat(get("/files/notes.txt" + query).body()).isEqualTo("notes.txt");
        }
        assertThat(header(get(LAB + "docs?format=json"), "Location")).isEqualTo("docs/?format=json");
    }

    @Test
    void zipsWhatALinkCanDownload() throws Exception {
        String url = linkTo("anna/lab/docs") + "?format=zip";
        byte[] archive = gateway.get(url).body();

        assertThat(unzip(archive))
                .isEqualTo(Map.of(
                        "docs/", "",
                        "docs/%3Cb%3E&%22..%5Cx", "odd",
                        "docs/deep/", "",
                        "docs/deep/Résumé.txt", "granted",
                        "docs/empty/", "",
                        "docs/large", LARGE,
                        "docs/near", "granted",
                        "docs/outer.symlink.txt",
                                "\"outer\" is a symbolic link to \"../z\". To get the link itself, download the folder as tar.\n",
                        "docs/zero", ""));
        assertThat(header(gateway.head(url), "Content-Length")).isEqualTo(Integer.toString(archive.length));
        assertThat(unzip(gateway.get(url.replace("?", "empty/?")).body())).containsOnlyKeys("empty/");
    }

    @Test
    void namesALinkToAFolderInAnArchiveAndOnADrive() throws Exception {
        Path runs = new TestTree()
                .link("best", "run-7")
                .file("best.symlink.txt", "namesake")
                .link("last", "run-7")
                .folder("run-7")
                .file("run-7/weights", "7")
                .writeFolder(folder.resolve("runs"));
        agents.push(runs, "runs");
        String link = linkTo("anna/runs");

        Map<String, String> archive = unzip(gateway.get(link + "?format=zip").body());

        assertThat(archive).containsEntry("runs/best.symlink.txt", "namesake");
        assertThat(archive.get("runs/last.symlink.txt")).contains("symbolic link to \"run-7\"");
        assertThat(values("href", propfind(link, "1", ""))).doesNotHaveDuplicates();
        for (String name : List.of("last.symlink.txt", "best.symlink.txt.symlink.txt")) {
            assertThat(values("href", propfind(link, "1", ""))).contains("/team" + link + name);
            assertThat(get(link + name).body()).isEqualTo(archive.get("runs/" + name));
        }
        assertThat(get(link + "run-7.symlink.txt").statusCode()).isEqualTo(404);
        assertThat(get(link + "last.symlink.txt.symlink.txt").statusCode()).isEqualTo(404);
    }

    @Test
    void zipsUnderNamesThatWindowsCanExtract() throws Exception {
        Path odd = new TestTree()
                .file("100%", "plain")
                .folder("a.")
                .file("a./aux.txt", "device")
                .file("log 12%3A30.txt", "namesake")
                .file("log 12:30.txt", "colon")
                .file("why? 50%", "question")
                .writeFolder(folder.resolve("con"));
        agents.push(odd, "con");

        assertThat(unzip(gateway.get(linkTo("anna/con") + "?format=zip").body()))
                .isEqualTo(Map.of(
                        "%63on/", "",
                        "%63on/100%", "plain",
                        "%63on/a%2E/", "",
                        "%63on/a%2E/%61ux.txt", "device",
                        "%63on/log 12%3A30.txt", "namesake",
                        "%63on/log 12%253A30.txt", "colon",
                        "%63on/why%3F 50%25", "question"));
    }

    @Test
    void callsATextUtf8OnlyIfItIs() throws Exception {
        Path texts = Files.createDirectory(folder.resolve("texts"));
        String late = "x".repeat(300_000) + "Müller";
        Files.writeString(texts.resolve("utf8.txt"), "€".repeat(400_000));
        Files.writeString(texts.resolve("legacy.txt"), late, StandardCharsets.ISO_8859_1);
        Files.writeString(texts.resolve("legacy.html"), "<p>Café", StandardCharsets.ISO_8859_1);
        agents.push(texts, "texts");
        String link = linkTo("anna/texts");

        for (var expected : Map.of(
                        "utf8.txt", "text/plain; charset=utf-8", "legacy.txt", "text/plain", "legacy.html", "text/html")
                .entrySet()) {
            HttpResponse<byte[]> answer = gateway.get(link + expected.getKey());
            assertThat(header(answer, "Content-Type")).isEqualTo(expected.getValue());
            assertThat(texts.resolve(expected.getKey())).hasBinaryContent(answer.body());
        }
    }

    @Test
    void answersTheLinkOfASingleFileWithTheFile() throws Exception {
        agents.push(Files.writeString(folder.resolve("slides.pdf"), "%PDF slides"), "talk");
        String link = linkTo("anna/talk");

        HttpResponse<String> file = gateway.text(link);

        assertThat(file.body()).isEqualTo("%PDF slides");
        assertThat(header(file, "Content-Type")).isEqualTo("application/pdf");
        assertThat(header(file, "Content-Disposition")).contains("filename=\"slides.pdf\"");
        assertThat(gateway.text(link, "Range", "bytes=5-").body()).isEqualTo("slides");
        assertThat(gateway.text(link + "slides.pdf").body()).isEqualTo("%PDF slides");
        assertThat(unzip(gateway.get(link + "?format=zip").body())).containsKey("talk/slides.pdf");
        for (Form form : List.of(Form.JSON, Form.DRIVE))
            assertThat(read(form, link).body()).as("%s", form).contains("slides.pdf");
        assertThat(gateway.text(link + "?q=sli").body()).contains("href=\"slides.pdf\"");
        assertThat(gateway.text(link, "User-Agent", "rclone/v1.60.1").body()).contains("href=\"slides.pdf\"");
        assertThat(get("/artifacts/anna/talk/v1/").body()).contains("href=\"slides.pdf\"");
    }

    @Test
    void describesFoldersWithThePathsThatTheClientKnows() throws Exception {
        String link = linkTo("anna/lab/docs");
        String deep = "/team" + link + "deep/";

        assertThat(values("href", propfind(link + "deep", "1", "")))
                .containsExactly(deep, deep + "R%C3%A9sum%C3%A9.txt");
        assertThat(values("href", propfind(link, "0", ""))).containsExactly("/team" + link);
        assertThat(values("href", propfind(link, "1", ""))).hasSize(8).noneMatch(href -> href.endsWith("outer"));
        assertThat(values("href", propfind("/", "1", "")))
                .containsExactly("/team/", "/team/artifacts/", "/team/files/");
    }

    @ParameterizedTest
    @CsvSource({"/files/, notes.txt", "/artifacts/anna/lab/latest/docs/, large"})
    void describesAFileAsItIsServed(String parent, String name) throws Exception {
        HttpResponse<String> file = get(parent + name);

        for (HttpResponse<String> answer : List.of(propfind(parent, "1", ""), propfind(parent + name, "0", ""))) {
            assertThat(values("getetag", answer)).contains(header(file, "ETag"));
            assertThat(values("getlastmodified", answer)).contains(header(file, "Last-Modified"));
            assertThat(values("getcontentlength", answer)).contains(header(file, "Content-Length"));
        }
    }

    @Test
    void answersWithTheRequestedProperties() throws Exception {
        HttpResponse<String> answer = propfind(
                LAB + "z",
                "0",
                "<propfind xmlns='DAV:'><prop><getcontentlength/><x xmlns='a&lt;\"'/></prop></propfind>");

        assertThat(values("propstat", answer)).containsExactly("10HTTP/1.1 200 OK", "HTTP/1.1 404 Not Found");
        assertThat(values("getetag", propfind(LAB + "z", "0", "<propfind xmlns='DAV:'><propname/></propfind>")))
                .containsExactly("");
    }

    @Test
    void refusesCostlyOrMalformedPropfinds() throws Exception {
        String names = IntStream.range(0, 500).mapToObj(i -> "<p" + i + "/>").collect(Collectors.joining());

        assertThat(propfind(LAB, "infinity", "").statusCode()).isEqualTo(403);
        assertThat(propfind(LAB, "2", "").statusCode()).isEqualTo(400);
        assertThat(propfind(LAB, "1", " ".repeat(20_000)).statusCode()).isEqualTo(413);
        for (String body : List.of(
                "<!DOCTYPE propfind [<!ENTITY a 'b'>]><propfind xmlns='DAV:'><allprop/></propfind>",
                "<propfind xmlns='DAV:'><prop>" + names + "</prop></propfind>",
                "<propfind xmlns='DAV:'><prop>",
                "<other/>")) {
            assertThat(propfind(LAB, "1", body).statusCode()).as(body).isEqualTo(400);
        }
    }

    @Test
    void offersAReadOnlyDrive() throws Exception {
        String link = linkTo("anna/lab");

        assertThat(header(send("OPTIONS", link, ""), "DAV")).isEqualTo("1");
        assertThat(header(send("OPTIONS", "/", ""), "MS-Author-Via")).isEqualTo("DAV");
        assertThat(send("OPTIONS", LAB, "").statusCode()).isEqualTo(401);
        for (String method : List.of("PUT", "DELETE", "MKCOL", "MOVE", "COPY", "PROPPATCH", "LOCK")) {
            assertThat(send(method, link + "z", "").statusCode()).as(method).isEqualTo(405);
        }
    }

    @ParameterizedTest
    @EnumSource
    void showsNothingWithoutACredential(Form form) throws Exception {
        for (String path : List.of("/", "/files/", "/artifacts/", LAB)) {
            assertThat(read(form, path).statusCode()).as(path).isEqualTo(401);
        }
    }

    @ParameterizedTest
    @EnumSource
    void showsTheTokenNoPrivateArtifact(Form form) throws Exception {
        for (String path : List.of("/", "/artifacts/", "/artifacts/anna/")) {
            assertThat(read(form, path, withToken()).body()).doesNotContain("vault", "salaries");
        }
        for (String path : List.of("/artifacts/anna/vault/", "/artifacts/anna/vault/v1/")) {
            assertThat(read(form, path, withToken()).statusCode()).as(path).isEqualTo(404);
        }
    }

    @ParameterizedTest
    @EnumSource
    void showsALinkNothingOutsideIt(Form form) throws Exception {
        List<String> folders = List.of(
                linkTo("anna/lab/docs"),
                linkTo("anna/closed/docs"),
                link(new GuestLinkRequest("anna/lab/docs", null, null, 600, /* follow= */ true, null)),
                signedLinkToDocs());
        String offer = link(new GuestLinkRequest(
                null,
                TestTree.idOf("notes.txt".getBytes(StandardCharsets.UTF_8)).toString(),
                "notes.txt",
                600,
                /* follow= */ false,
                null));

        for (String docs : folders) {
            assertThat(read(form, docs).body()).contains("deep").doesNotContain("secret", "classified");
            assertThat(read(form, docs + "outer").statusCode()).isEqualTo(404);
        }
        Stream<String> others = Stream.of(linkTo("anna/lab"), linkTo("anna/lab/docs/zero"), offer);
        for (String link : Stream.concat(folders.stream(), others).toList()) {
            String parent = link.replaceFirst("[^/]+/?$", "");
            assertThat(read(form, link).statusCode()).as(link).isIn(200, 207);
            for (String above : List.of(parent, link.replaceFirst("/?$", "/..%2F/"))) {
                HttpResponse<String> answer = read(form, above);
                assertThat(answer.statusCode()).as(above).isIn(403, 404);
                assertThat(answer.body()).doesNotContain("secret", "deep", "other.txt");
            }
        }
    }

    private String linkTo(String reference) throws Exception {
        return link(GuestLinkRequest.ofArtifact(reference, 600));
    }

    /** As earlier releases made it. */
    private String signedLinkToDocs() throws Exception {
        String expiry = "99999999999";
        String scope = "artifacts/anna/lab/v1/docs";
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(token.getBytes(StandardCharsets.UTF_8), mac.getAlgorithm()));
        byte[] full =
                mac.doFinal(String.join("\n", "fileswarm-link/1", expiry, scope).getBytes(StandardCharsets.UTF_8));
        String signature = Base64.getUrlEncoder().withoutPadding().encodeToString(Arrays.copyOf(full, 16));
        return "/links/" + expiry + "." + signature + ".1/" + scope + "/";
    }

    /** The path that the proxy passes on. */
    private String link(GuestLinkRequest request) throws Exception {
        return agents.agent("anna").gateway().link(request).url().substring(PROXY.length());
    }

    private String[] withToken(String... headers) {
        return Stream.concat(Stream.of("Authorization", "Bearer " + token), Stream.of(headers))
                .toArray(String[]::new);
    }

    private HttpResponse<String> get(String path, String... headers) throws Exception {
        return gateway.text(path, withToken(headers));
    }

    private JsonNode json(String path) throws Exception {
        return JsonMapper.shared().readTree(get(path).body());
    }

    private HttpResponse<String> propfind(String path, String depth, String body) throws Exception {
        return send("PROPFIND", path, body, withToken("Depth", depth));
    }

    private HttpResponse<String> read(Form form, String path, String... headers) throws Exception {
        return send(
                form.method,
                path + form.query,
                "",
                Stream.concat(Stream.of("Depth", "1"), Stream.of(headers)).toArray(String[]::new));
    }

    private HttpResponse<String> send(String method, String path, String body, String... headers) throws Exception {
        return gateway.http.send(
                gateway.request(path, headers)
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    private static List<String> all(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    private static List<String> values(String element, HttpResponse<String> answer) throws Exception {
        assertThat(answer.statusCode()).isEqualTo(207);
        NodeList nodes = DocumentBuilderFactory.newDefaultNSInstance()
                .newDocumentBuilder()
                .parse(new ByteArrayInputStream(answer.body().getBytes(StandardCharsets.UTF_8)))
                .getElementsByTagNameNS("DAV:", element);
        return IntStream.range(0, nodes.getLength())
                .mapToObj(i -> nodes.item(i).getTextContent())
                .toList();
    }

    private Map<String, String> unzip(byte[] archive) throws IOException {
        Map<String, String> contents = new HashMap<>();
        try (ZipFile zip = new ZipFile(
                Files.write(Files.createTempFile(folder, null, null), archive).toFile())) {
            for (ZipEntry entry : zip.stream().toList()) {
                byte[] bytes = zip.getInputStream(entry).readAllBytes();
                CRC32 crc = new CRC32();
                crc.update(bytes);
                assertThat(entry.getCrc()).isEqualTo(crc.getValue());
                contents.put(entry.getName(), new String(bytes, StandardCharsets.UTF_8));
            }
        }
        return contents;
    }
}
