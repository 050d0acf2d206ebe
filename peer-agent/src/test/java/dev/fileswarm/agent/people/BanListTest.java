package dev.fileswarm.agent.people;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.store.Catalogue;
import dev.fileswarm.agent.peer.transport.PeerIdentity;
import dev.fileswarm.agent.tracker.FakeTracker;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.RetryListener;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.signing.PeerKey;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import mockwebserver3.MockResponse;
import okhttp3.HttpUrl;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BanListTest {
    private static final PeerName MALLORY = new PeerName("Mallory");
    private static final PeerName EVE = new PeerName("eve");

    @TempDir
    Path folder;

    private final List<Object> listed = new ArrayList<>();
    private final Semaphore changes = new Semaphore(0);
    private FakeTracker tracker;
    private TrackerClient client;
    private Catalogue catalogue;

    @BeforeEach
    void start() throws Exception {
        tracker = FakeTracker.start();
        tracker.intercept(request -> request.getUrl().encodedPath().endsWith("/bans") ? page(request.getUrl()) : null);
        client = new TrackerClient(
                List.of(TrackerAddress.parse(tracker.url())),
                TrackerProxy.DIRECT,
                CallPolicy.QUICK,
                RetryListener.NONE);
        client.useToken("a-token");
        catalogue = Catalogue.open(folder);
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        catalogue.close();
        tracker.close();
    }

    /** One at a time, so that there is more than one page. */
    private synchronized MockResponse page(HttpUrl url) {
        String after = url.queryParameter("after");
        int at = after == null ? 0 : Integer.parseInt(after);
        Map<String, Object> page = new HashMap<>();
        page.put("items", at < listed.size() ? List.of(listed.get(at)) : List.of());
        page.put("next", at + 1 < listed.size() ? String.valueOf(at + 1) : null);
        return FakeTracker.json(200, "application/json", page);
    }

    private synchronized void list(String... names) {
        listed.clear();
        for (String name : names) listed.add(FakeTracker.banOf(name));
    }

    private synchronized void revoke(Map<String, String> fields) {
        Map<String, Object> ban = new HashMap<>(fields);
        ban.putAll(Map.of("name", "placeholder-" + listed.size(), "bannedAt", "2026-01-01T00:00:00Z", "retired", true));
        listed.add(ban);
    }

    private BanList open() {
        BanList bans = new BanList(catalogue, client);
        bans.onChange(changes::release);
        return bans;
    }

    /** Told again and again, as heartbeats do. */
    private void tell(BanList bans, long version) throws InterruptedException {
        for (int i = 0; i < 600; i++) {
            bans.told(version);
            if (changes.tryAcquire(50, TimeUnit.MILLISECONDS)) return;
        }
        throw new AssertionError("the list was not read within half a minute");
    }

    @Test
    void whom_the_operator_bans_is_refused_from_the_next_heartbeat_on_and_let_in_again_likewise() throws Exception {
        BanList bans = open();
        list("mallory", "eve");
        tell(bans, 3);
        assertThat(bans.isBanned(MALLORY)).isTrue();
        assertThat(bans.isBanned(EVE)).isTrue();
        assertThat(bans.isBanned(new PeerName("ann"))).isFalse();
        list("eve");
        tell(bans, 4);
        assertThat(bans.isBanned(MALLORY)).isFalse();
        assertThat(bans.isBanned(EVE)).isTrue();
    }

    @Test
    void a_ban_is_remembered_while_the_tracker_is_away_and_read_again_only_when_it_changed() throws Exception {
        list("mallory");
        tell(open(), 3);
        BanList later = open();
        assertThat(later.isBanned(MALLORY)).isTrue();
        int asked = tracker.requests().size();
        later.told(3L);
        later.told(null);
        assertThat(tracker.requests()).hasSize(asked);
        assertThat(changes.tryAcquire()).isFalse();
    }

    @Test
    void a_list_that_arrives_after_the_agent_has_closed_its_store_is_dropped_quietly() {
        BanList bans = open();
        list("mallory");
        catalogue.close();

        bans.update(3);

        assertThat(bans.isBanned(MALLORY)).isFalse();
    }

    @Test
    void a_replaced_key_is_revoked_for_all_names_and_a_removed_machines_key_for_its_name() throws Exception {
        PeerKey replaced = PeerIdentity.generate().key();
        PeerKey removed = PeerIdentity.generate().key();
        revoke(Map.of("key", replaced.toString()));
        revoke(Map.of("key", removed.toString(), "member", "mallory"));
        tell(open(), 3);

        BanList bans = open();
        assertThat(bans.isRevoked(EVE, replaced)).isTrue();
        assertThat(bans.isRevoked(MALLORY, removed)).isTrue();
        assertThat(bans.isRevoked(EVE, removed)).isFalse();
        assertThat(bans.isRevoked(MALLORY, PeerIdentity.generate().key())).isFalse();
        assertThat(bans.isBanned(MALLORY)).isFalse();

        list();
        tell(bans, 4);
        assertThat(bans.isRevoked(MALLORY, removed)).isFalse();
        assertThat(open().isRevoked(MALLORY, removed)).isFalse();
    }
}
