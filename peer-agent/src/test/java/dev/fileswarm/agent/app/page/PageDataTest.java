package dev.fileswarm.agent.app.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.app.daemon.TreeAgents;
import dev.fileswarm.agent.content.tree.scan.SymbolicLinkPolicy;
import dev.fileswarm.agent.service.AgentMonitor;
import dev.fileswarm.agent.service.artifact.ArtifactVersion;
import dev.fileswarm.agent.service.artifact.PushOptions;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.people.ChatMessage;
import dev.fileswarm.protocol.name.Reference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What the page's routes tell about trees, transfers and conversations, between real agents. */
@Tag("slow")
@Tag("pages")
class PageDataTest {
    @TempDir
    Path folder;

    private TreeAgents agents;

    @BeforeEach
    void start() throws Exception {
        agents = new TreeAgents(folder);
    }

    @AfterEach
    void stop() {
        agents.close();
    }

    @Test
    void a_download_of_the_latest_version_follows_the_tag_once_that_version_is_lost() throws Exception {
        Path source = Files.createDirectory(folder.resolve("source"));
        for (String text : List.of("first", "second")) {
            Files.writeString(source.resolve("notes"), text);
            agents.push(source, "docs");
        }
        Path into = Files.createDirectory(folder.resolve("into"));

        try (OpenPage page = open("bob")) {
            page.post(
                    "downloads/tree",
                    Map.of(
                            "reference",
                            "anna/docs:v1",
                            "tag",
                            "latest",
                            "paths",
                            List.of(),
                            "folder",
                            into.toString(),
                            "force",
                            false));

            await().untilAsserted(() -> assertThat(into.resolve("docs/notes")).hasContent("second"));
        }
    }

    @Test
    void an_update_takes_each_part_to_the_previewed_version_unless_one_has_a_conflict() throws Exception {
        Path source = Files.createDirectory(folder.resolve("source"));
        Path copy = folder.resolve("copy");
        for (String name : List.of("a", "b", "c")) Files.writeString(source.resolve(name), "first");
        ArtifactVersion first = agents.push(source, "docs:draft").version();
        for (String name : List.of("a", "b")) {
            TreeRequest part = TreeRequest.of(first, List.of(name), List.of(), /* outsideLinks= */ false)
                    .chosenBy(Reference.parse("docs:draft"), /* released= */ false);
            agents.agent("bob")
                    .fetch(
                            new FetchRequest.Tree(
                                    first.body().toString(),
                                    part,
                                    new FetchTarget(folder, "copy", /* force= */ false),
                                    FetchOptions.DEFAULT),
                            _ -> {});
        }
        for (String name : List.of("a", "b", "c")) Files.writeString(source.resolve(name), "second");
        agents.push(source, "docs:draft");
        Map<String, Object> update = Map.of("path", copy.toString(), "artifact", "anna/docs", "version", 2);

        try (OpenPage page = open("bob")) {
            Files.writeString(copy.resolve("b"), "mine");
            assertThat(page.get("folders").at("/0/edited").isNumber()).isFalse();
            assertThat(page.get("folders/edits").at("/0/edited").asLong()).isOne();
            assertThat(page.post("updates", update).path("message").asString()).endsWith("\"b\"");
            assertThat(copy.resolve("a")).hasContent("first");

            Files.delete(copy.resolve("b"));
            page.post("updates", update);
            assertThat(copy.resolve("a")).hasContent("second");
            assertThat(copy.resolve("b")).hasContent("second");
            assertThat(copy.resolve("c")).doesNotExist();
            assertThat(page.get("folders").at("/0/workingCopy/tag").asString()).isEqualTo("draft");

            PushOptions following = new PushOptions(List.of(), SymbolicLinkPolicy.FOLLOW, /* snapshot= */ false);
            assertThat(page.post(
                                    "pushes",
                                    Map.of("path", copy.toString(), "name", "own", "message", "", "options", following))
                            .path("message")
                            .asString())
                    .contains("cannot change how the links");
        }
    }

    @Test
    void sharing_a_public_folder_with_chosen_people_asks_first() throws Exception {
        Path source = Files.createDirectory(folder.resolve("source"));
        Files.writeString(source.resolve("plan"), "plan");
        agents.push(source, "docs");
        agents.agent("bob");
        try (OpenPage page = open("anna")) {
            JsonNode refusal = page.post(
                    "syncs",
                    Map.of(
                            "path",
                            source.toString(),
                            "name",
                            "docs",
                            "writers",
                            List.of("bob"),
                            "readers",
                            List.of(),
                            "keepBoth",
                            false));

            assertThat(refusal.at("/findings/0/kind").asString("")).isEqualTo("PUBLIC");
            assertThat(agents.agent("anna").trees().watches()).isEmpty();
        }
    }

    @Test
    void a_push_under_a_machines_name_asks_first() throws Exception {
        Path source = Files.createDirectory(folder.resolve("source"));
        Files.writeString(source.resolve("plan"), "plan");
        agents.agent("bob");
        try (OpenPage page = open("anna")) {
            String doubt = page.post("pushes", Map.of("path", source.toString(), "name", "bob", "message", ""))
                    .at("/findings/0/text")
                    .asString("");
            assertThat(doubt).contains("looks like a recipient");
            assertThat(agents.agent("anna").trees().folders()).isEmpty();

            page.post(
                    "pushes",
                    Map.of("path", source.toString(), "name", "bob", "message", "", "accepted", List.of(doubt)));

            assertThat(agents.agent("anna").trees().folders()).hasSize(1);
        }
    }

    @Test
    void a_refused_push_keeps_the_readers_and_stopping_names_the_other_copies() throws Exception {
        Path source = Files.createDirectory(folder.resolve("source"));
        Files.writeString(source.resolve("pay"), "figures");
        Path ignored = Files.writeString(source.resolve(".fileswarmignore"), "pay");
        ArtifactVersion version = agents.push(source, "docs").version();
        agents.agent("anna")
                .fetch(
                        new FetchRequest.Tree(
                                version.body().toString(),
                                TreeRequest.of(version, List.of(), List.of(), /* outsideLinks= */ false),
                                new FetchTarget(folder, "copy", /* force= */ false),
                                FetchOptions.DEFAULT),
                        _ -> {});
        Files.delete(ignored);

        try (OpenPage page = open("anna")) {
            JsonNode refusal = page.post(
                    "pushes",
                    Map.of("path", source.toString(), "name", "docs", "message", "", "readers", List.of("@lab")));
            assertThat(refusal.path("code").asString("")).isEqualTo("unsafe-push");
            assertThat(refusal.path("findings").path(0).path("kind").asString(""))
                    .isEqualTo("EXCLUDED");
            assertThat(agents.agent("anna").readers().find(Reference.parse("docs")))
                    .isEmpty();
            assertThat(page.post("withdrawals", Map.of("paths", List.of(source.toString())))
                            .toString())
                    .contains("still served from " + folder.resolve("copy"));
        }
    }

    @Test
    void a_download_of_a_subfolder_is_updated_from_that_subfolder() throws Exception {
        Path data = Files.createDirectories(folder.resolve("source/data"));
        Files.writeString(data.resolve("a"), "first");
        ArtifactVersion first = agents.push(data.getParent(), "docs").version();
        TreeRequest part = TreeRequest.of(first, List.of(), List.of(), /* outsideLinks= */ false)
                .at("data");
        agents.agent("bob")
                .fetch(
                        new FetchRequest.Tree(
                                first.body().toString(),
                                part,
                                new FetchTarget(folder, "copy", /* force= */ false),
                                FetchOptions.DEFAULT),
                        _ -> {});
        Files.writeString(data.resolve("a"), "second");
        agents.push(data.getParent(), "docs");

        try (OpenPage page = open("bob")) {
            page.post("updates", Map.of("path", folder.resolve("copy").toString(), "artifact", "anna/docs"));

            assertThat(folder.resolve("copy/a")).hasContent("second");
            assertThat(page.get("folders").at("/0/name").asString()).isEqualTo("anna/docs:v2 (part)");
        }
    }

    @Test
    void a_downloaded_path_cannot_hide_in_the_download_folder_or_leave_it() throws Exception {
        Path source = Files.createDirectory(folder.resolve("source"));
        Files.writeString(source.resolve(".profile"), "foreign");
        agents.push(source, "docs");
        Path into = Files.createDirectory(folder.resolve("into"));
        try (OpenPage page = open("bob")) {
            for (String root : List.of(".profile", "..", "a/")) {
                Map<String, Object> wanted = Map.of(
                        "reference",
                        "anna/docs",
                        "root",
                        root,
                        "paths",
                        List.of(),
                        "folder",
                        into.toString(),
                        "force",
                        true);
                assertThat(page.post("downloads/tree", wanted).has("code"))
                        .as(root)
                        .isTrue();
            }
            assertThat(into).isEmptyDirectory();
        }
    }

    @Test
    void a_private_offer_refuses_the_home_a_folder_and_an_empty_list_of_readers() throws Exception {
        Path letters = Files.createDirectory(folder.resolve("letters"));
        String letter = Files.writeString(letters.resolve("letter"), "text").toString();
        try (OpenPage page = open("anna")) {
            Path inHome = Files.writeString(agents.home("anna").resolve("note"), "text");
            Map.of(
                            "not-permitted",
                                    Map.of("paths", List.of(letter, inHome.toString()), "readers", List.of("bob")),
                            "file-refused",
                                    Map.of("paths", List.of(letter, letters.toString()), "readers", List.of("bob")),
                            "usage", Map.of("paths", List.of(letter), "readers", List.of()))
                    .forEach((code, offer) -> assertThat(page.post("offers/private", offer)
                                    .path("code")
                                    .asString())
                            .isEqualTo(code));
            assertThat(page.get("served")).isEmpty();
        }
    }

    @Test
    void a_tree_is_listed_and_fetched_in_part() throws Exception {
        Path source = Files.createDirectories(folder.resolve("source/data"));
        Files.writeString(source.resolve("a [1]*.txt"), "one");
        Files.writeString(source.resolve("a 1x.txt"), "other");
        Files.writeString(source.resolveSibling("new.txt"), "new");
        agents.push(source.getParent(), "model");
        Path into = Files.createDirectory(folder.resolve("into"));

        try (OpenPage page = open("bob")) {
            assertThat(page.post("tree", Map.of("reference", "anna/model", "folder", ""))
                            .values())
                    .extracting(child -> tuple(
                            child.path("name").asString(),
                            child.path("size").asLong(),
                            child.path("files").asLong()))
                    .containsExactly(tuple("data", 8L, 2L), tuple("new.txt", 3L, 1L));

            page.post(
                    "downloads/tree",
                    Map.of(
                            "reference",
                            "anna/model",
                            "paths",
                            List.of("data/a [1]*.txt"),
                            "folder",
                            into.toString(),
                            "force",
                            false));
            await().until(() -> page.get("served").size() == 1);

            assertThat(page.get("served").at("/0/isComplete").asBoolean()).isFalse();
            assertThat(into.resolve("model/data").toFile().list()).containsExactly("a [1]*.txt");
        }
    }

    @Test
    void partial_downloads_into_one_folder_are_served_as_one_item() throws Exception {
        Path source = Files.createDirectory(folder.resolve("source"));
        for (String name : List.of("a", "b", "c")) Files.writeString(source.resolve(name), name);
        agents.push(source, "model");
        Path into = Files.createDirectory(folder.resolve("into"));

        try (OpenPage page = open("bob")) {
            for (String name : List.of("a", "b")) {
                page.post(
                        "downloads/tree",
                        Map.of(
                                "reference",
                                "anna/model",
                                "paths",
                                List.of(name),
                                "folder",
                                into.toString(),
                                "force",
                                false));
                await().until(() -> Files.exists(into.resolve("model").resolve(name))
                        && page.get("now").at("/downloads").values().stream()
                                .allMatch(download ->
                                        download.path("state").asString().equals("finished")));
            }

            assertThat(page.get("served").values())
                    .extracting(item -> item.path("name").asString())
                    .containsExactly("anna/model:v1");
        }
    }

    @Test
    void a_running_download_shows_its_pieces_and_sources_and_the_sender_its_upload() throws Exception {
        byte[] bytes = new byte[8_000_000];
        new Random(1).nextBytes(bytes);
        Path file = Files.write(folder.resolve("large.bin"), bytes);
        Path into = Files.createDirectory(folder.resolve("into"));

        try (OpenPage anna = open("anna");
                OpenPage bob = open("bob")) {
            anna.post("offers", Map.of("paths", List.of(file.toString())));
            anna.post("limits", Map.of("upBytesPerSecond", 1_000_000));
            String content = anna.get("served").at("/0/content").asString();
            bob.post(
                    "downloads",
                    Map.of("content", content, "name", "large.bin", "folder", into.toString(), "force", false));

            String target = into.resolve("large.bin").toString();
            await().until(() ->
                    bob.post("downloads/details", target).at("/pieces/held").asInt() > 1);
            JsonNode details = bob.post("downloads/details", target);

            assertThat(details.at("/pieces/cells").values())
                    .extracting(JsonNode::asInt)
                    .contains(0, 100);
            assertThat(details.at("/sources/0/peer").asString()).isEqualTo("anna");
            JsonNode transports = details.at("/sources/0/transports");
            assertThat(transports.path("tcpBytes").asLong()
                            + transports.path("udpBytes").asLong())
                    .isPositive();
            JsonNode upload = anna.get("now").at("/uploads/0");
            assertThat(upload.path("peer").asString()).isEqualTo("bob");
            assertThat(upload.path("name").asString()).isEqualTo("large.bin");
        }
    }

    @Test
    void messages_outlive_a_restart_but_private_texts_are_not_stored() throws Exception {
        Agent anna = agents.agent("anna");
        agents.agent("bob");
        agents.tracker.people.deliver("bob", "anna", "hello", true);
        await().until(() -> anna.monitor().messages().size() == 1);
        Long notice = anna.monitor().messages().getFirst().unreadNotice();
        anna.people().markRead(List.of(notice));
        anna.people().message("Bob", "hi");
        anna.people().startPrivate("bob");
        anna.people().sayPrivate("bob", "secret");
        assertThat(anna.monitor().messages())
                .extracting(ChatMessage::conversation, ChatMessage::from, ChatMessage::text, ChatMessage::unreadNotice)
                .containsExactly(
                        tuple("bob", "bob", "hello", null),
                        tuple("bob", "anna", "hi", null),
                        tuple("bob", "anna", "secret", null));

        assertThat(restart("anna").messages()).extracting(ChatMessage::text).containsExactly("hello", "hi");

        agents.agent("anna").monitor().deleteConversation("bob");
        assertThat(restart("anna").messages()).isEmpty();
    }

    private AgentMonitor restart(String name) throws Exception {
        agents.stop(name);
        return agents.agent(name).monitor();
    }

    private OpenPage open(String name) throws Exception {
        return new OpenPage(agents.agent(name), agents.home(name));
    }
}
