package dev.fileswarm.agent.cli.command.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The only copy of a listed version goes only with {@code rm}, or on request. */
@Tag("slow")
@Tag("history")
class LastCopiesTest extends TwoWritersFixture {
    @Test
    void withdraw_keeps_piped_data_unless_it_is_told_to_delete_it() {
        ok(anna.typing("dump\n").run("push", "-", "shop.sql"));
        ok(anna.typing("later dump\n").run("push", "-", "shop.sql"));

        assertThat(failed(anna.run("withdraw", "anna/shop.sql", "--json")))
                .contains("last-copy", "anna/shop.sql:v1, anna/shop.sql:v2", "--force");
        assertThat(failed(annaTyping("").run("withdraw", "shop.sql:v1"))).contains("Delete it?");
        assertThat(ben.run("get", "anna/shop.sql:v1", "-o", "-").out()).isEqualTo("dump\n");

        ok(annaTyping("y").run("withdraw", "shop.sql:v2"));
        ok(anna.run("withdraw", "anna/shop.sql", "--force"));
        assertThat(anna.run("shares").out()).doesNotContain("shop.sql");
    }

    @Test
    void the_first_advice_for_an_only_copy_works() {
        ok(anna.typing("dump\n").run("push", "-", "till.sql"));

        assertThat(failed(anna.run("withdraw", "till.sql"))).contains("withdraw anna/till.sql:v1 --force");

        ok(anna.run("withdraw", "anna/till.sql:v1", "--force"));
    }

    @Test
    void a_version_with_two_copies_here_is_reported_once() {
        ok(anna.typing("dump\n").run("push", "-", "stock.sql"));
        ok(anna.run("get", "anna/stock.sql", "--into", folder.resolve("saved").toString()));

        assertThat(anna.run("withdraw", "anna/stock.sql:v1").out()).containsOnlyOnce("withdrew anna/stock.sql:v1");
    }

    @Test
    void a_snapshot_goes_at_once_if_its_folder_or_another_machine_has_the_version() throws IOException {
        for (String text : new String[] {"v2", "v3", "v4"}) {
            Files.writeString(annas.resolve("plan"), text);
            ok(push(anna, annas, "--snapshot"));
        }
        ok(anna.run("withdraw", artifact + ":v4"));
        failed(anna.run("withdraw", artifact + ":v3"));

        ok(ben.run("get", artifact + ":v3", "-o", bens.toString()));

        await().untilAsserted(() -> ok(anna.run("withdraw", artifact + ":v3")));
    }

    @Test
    void a_writers_keep_frees_only_the_snapshots_that_another_machine_has() throws IOException {
        Files.writeString(bens.resolve("plan"), "v2");
        ok(push(ben, bens, "--snapshot"));
        ok(get(anna, annas));
        String notes = "";
        for (String text : new String[] {"v3", "v4", "v5"}) {
            Files.writeString(bens.resolve("plan"), text);
            notes = ok(push(ben, bens, "--snapshot", "--keep", "1"));
        }

        assertThat(notes).contains("kept 1 old snapshot", "withdraw " + artifact + ":v3 --force");
        await().untilAsserted(() -> {
            ok(push(ben, bens, "--snapshot", "--keep", "1"));
            assertThat(ben.run("shares", "--json").out())
                    .contains(artifact + ":v3")
                    .doesNotContain(artifact + ":v2");
        });
    }
}
