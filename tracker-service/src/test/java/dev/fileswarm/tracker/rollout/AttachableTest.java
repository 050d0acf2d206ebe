package dev.fileswarm.tracker.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.protocol.rollout.Attachments;
import dev.fileswarm.tracker.Api;
import dev.fileswarm.tracker.TestPeer;
import dev.fileswarm.tracker.TestRollout;
import dev.fileswarm.tracker.TestVersion;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An attachable subscriber vouches for a version only through a hook. */
class AttachableTest extends RolloutFixture {
    @Test
    void without_a_hook_there_is_no_canary_and_a_promotion_goes_on() {
        TestPeer node = node("node");
        TestRollout rollout = secondVersion("pause", "true");
        assertThat(show(rollout.subscriber(node), "canary"))
                .as("before any report")
                .isEqualTo("false");

        report(rollout, node, "staged", 1);
        assertThat(phaseOf(rollout)).isEqualTo("canary true");
        assertThat(show(rollout.subscriber(node), "reason")).isEqualTo("waits for a canary with a hook");

        promote(rollout).is(200);
        assertThat(phaseOf(rollout)).isEqualTo("released -");
    }

    @Test
    void the_last_report_of_the_former_rollout_decides_at_first() {
        TestPeer hooked = node("hooked");
        TestPeer idle = node("idle");
        TestRollout first = start(1, Map.of());
        report(first, hooked, "live", 1, "hasHook", "withdrawn");
        report(first, idle, "live", 1, "judged");

        TestRollout rollout = start(2, Map.of("canary", "100%", "previous", "1"));

        assertThat(show(rollout.subscribers(), "canary")).containsExactly("true", "false");
        promote(rollout).is(409);
    }

    @ParameterizedTest
    @ValueSource(strings = {"canary", "batch"})
    void a_canary_is_replaced_if_it_withdraws_or_switches_unjudged(String option) {
        List<TestPeer> nodes = List.of(node("a"), node("b"), node("c"));
        TestRollout rollout = secondVersion(option, "1");
        report(rollout, nodes.get(0), "staged", 1, "hasHook");
        report(rollout, nodes.get(1), "staged", 1, "hasHook");
        assertThat(show(rollout.subscribers(), "switching")).containsExactly("true", "false", "false");

        report(rollout, nodes.get(0), "staged", 1, "withdrawn");
        assertThat(show(rollout.subscribers(), "switching")).containsExactly("false", "true", "false");

        report(rollout, nodes.get(1), "live", 2, "hasHook");
        assertThat(phaseOf(rollout)).isEqualTo("canary true");

        report(rollout, nodes.get(2), "staged", 1, "hasHook");
        report(rollout, nodes.get(2), "live", 2, "judged");
        assertThat(rollout.read().text("phase")).isEqualTo(option.equals("batch") ? "rolling" : "released");
    }

    @Test
    void a_canary_whose_last_consumer_dies_in_its_hook_halts_the_rollout() {
        TestPeer node = node("node");
        TestRollout rollout = secondVersion("canary", "1");
        report(rollout, node, "staged", 1, "hasHook");

        report(rollout, node, "staged", 1);
        report(rollout, node, "failed", 1);

        assertThat(phaseOf(rollout)).isEqualTo("halted -");
    }

    @Test
    void a_first_version_needs_no_canary() {
        TestPeer node = node("node");
        TestRollout rollout = start(1, Map.of("canary", "1"));
        assertThat(phaseOf(rollout)).isEqualTo("canary -");

        report(rollout, node, "live", 1);

        assertThat(rollout.read().text("status")).isEqualTo("complete");
        assertThat(outcome()).isEqualTo("good 1 0");
    }

    @Test
    void unjudged_switches_outvote_no_failure_even_after_it_has_left() {
        TestPeer failing = node("failing");
        TestRollout rollout = start(1, Map.of());
        report(rollout, failing, "failed", 0, "hasHook");
        TestRollout.subscribe(failing).is(204);
        for (String name : List.of("a", "b")) report(rollout, node(name), "live", 1);
        assertThat(outcome()).isEqualTo("failed 2 1");

        for (String name : List.of("c", "d")) report(rollout, node(name), "live", 1, "judged");
        assertThat(outcome()).startsWith("good 4");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_unjudged_switch_repairs_only_a_failure_that_was_not_a_hooks(boolean hadHook) {
        TestPeer node = node("node");
        TestRollout rollout = start(1, Map.of());
        if (hadHook) report(rollout, node, "failed", 0, "hasHook");
        else report(rollout, node, "failed", 0);
        assertThat(outcome()).isEqualTo("failed 0 1");

        report(rollout, node, "live", 1);

        assertThat(outcome()).isEqualTo(hadHook ? "failed 1 1" : "good 1 0");
    }

    @Test
    void a_subscription_by_name_takes_precedence_over_an_attachable_wildcard() {
        TestPeer web = peer("web");
        subscribe(web, List.of(wildcard(), Map.of("owner", ann.name(), "name", "model", "tag", "latest")));

        assertThat(show(secondVersion("canary", "1").subscriber(web), "canary", "attachments/count"))
                .isEqualTo("true -");
    }

    @Test
    void the_list_is_bounded_and_has_no_control_characters() {
        TestPeer node = node("node");
        TestRollout rollout = start(1, Map.of());
        Map<String, Object> pod = Map.of("name", "pod\n0", "version", 1, "hasHook", true, "hasFailed", true);

        rollout.report(node, "failed", "attachments", attachments(List.of(pod)));
        assertThat(show(rollout.subscriber(node).at("/attachments/items/0"), "name", "version", "hasFailed"))
                .isEqualTo("pod\uFFFD0 1 true");

        var tooMany = attachments(Collections.nCopies(Attachments.MAX_ITEMS + 1, pod));
        TestRollout.send(node.api(), List.of(rollout.item("live", "attachments", tooMany)))
                .is(400);
    }

    private TestPeer node(String name) {
        TestPeer node = peer(name);
        subscribe(node, List.of(wildcard()));
        return node;
    }

    private Map<String, Object> wildcard() {
        return Map.of("owner", ann.name(), "tag", "latest", "attachable", true);
    }

    private static void subscribe(TestPeer peer, List<Map<String, Object>> items) {
        peer.api().send("PUT", "/api/v1/subscriptions", Map.of("items", items)).is(204);
    }

    private TestRollout secondVersion(String option, String value) {
        start(1, Map.of());
        Map<String, String> strategy = new HashMap<>(Map.of("canary", "1", "previous", "1"));
        strategy.put(option, value);
        return start(2, strategy);
    }

    private static void report(TestRollout rollout, TestPeer node, String state, long liveVersion, String... flags) {
        rollout.report(node, state, "liveVersion", liveVersion, "attachments", attachments(List.of(), flags));
    }

    private static Map<String, Object> attachments(List<Map<String, Object>> items, String... flags) {
        Map<String, Object> fields = new HashMap<>(Map.of("count", items.size(), "items", items));
        for (String flag : List.of("hasHook", "judged", "withdrawn"))
            fields.put(flag, List.of(flags).contains(flag));
        return fields;
    }

    private Api.Answer promote(TestRollout rollout) {
        return ann.api().post(rollout.path() + "/promote", null);
    }

    private static String phaseOf(TestRollout rollout) {
        return show(rollout.read().json(), "phase", "noEligibleCanary");
    }

    private String outcome() {
        String path = TestVersion.path(ann.name(), "model").replace("/artifacts/", "/rollouts/") + "/latest/moves";
        return show(ann.api().get(path).is(200).json().at("/items/0"), "outcome", "live", "failed");
    }
}
