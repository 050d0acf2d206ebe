package dev.fileswarm.tracker.contract;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Requests that run as they stand. Together they tell one story: ann registers, offers nine bytes, announces that she
 * holds them, and is found. Swagger UI's user registers a name without a key.
 */
final class Examples {
    /** The nine bytes "hello you". */
    private static final String CONTENT = "b283788fa43abed20cc491063bfa3a455ebca761853c409a9e3acec9712632bc-9";

    private static final String TREE = "tree-" + "1f".repeat(32) + "-312";
    private static final Set<String> OF_ONE_ARTIFACT = Set.of(
            "getArtifact",
            "removeArtifact",
            "getArtifactSequence",
            "publishVersion",
            "listVersions",
            "listChanges",
            "getVersion",
            "putListing",
            "listFolder",
            "removeVersion",
            "listTags",
            "getTag",
            "moveTag",
            "removeTag",
            "getWriters",
            "getReaders",
            "setReaders",
            "addReader",
            "removeReader",
            "confirmReaders",
            "createGrant",
            "setWriters",
            "disableWriter",
            "enableWriter",
            "getRollout",
            "listRolloutSubscribers",
            "listTagMoves",
            "listArchives",
            "reportArchive",
            "listSyncMembers",
            "reportSync",
            "leaveSync",
            "promoteRollout",
            "retryRollout");
    private static final String NAME = "ann";
    private static final String KEYLESS_NAME = "swagger-example";
    private static final String MESSAGE = "1790000000000-00c0ffee00";
    private static final String SIGNATURE_OF_NOBODY = "A".repeat(86);
    private static final String NONCE_OF_NOBODY = "A".repeat(54);
    private static final String KEY = "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo";

    private Examples() {}

    /** A body; those whose name says so need a key to succeed, and show their form until then. */
    record Body(String name, String summary, Map<String, Object> json) {}

    static List<Body> bodies(String operationId) {
        return switch (operationId) {
            case "createChallenge" ->
                List.of(
                        new Body("register", "Register ann", Map.of("purpose", "register", "name", NAME)),
                        new Body("signIn", "Sign in as ann", Map.of("purpose", "sign-in", "name", NAME)));
            case "registerPeer" ->
                List.of(
                        new Body("keyless", "Without a key (cannot serve files)", Map.of("name", KEYLESS_NAME)),
                        new Body(
                                "withKey",
                                "With a key (replace the nonce and signature)",
                                Map.of(
                                        "name", NAME,
                                        "key", KEY,
                                        "nonce", NONCE_OF_NOBODY,
                                        "signature", SIGNATURE_OF_NOBODY,
                                        "tcpPort", 55000,
                                        "udpPort", 55000)));
            case "signIn" ->
                List.of(new Body(
                        "form",
                        "Template (replace the nonce and signature)",
                        Map.of(
                                "name", NAME,
                                "nonce", NONCE_OF_NOBODY,
                                "signature", SIGNATURE_OF_NOBODY,
                                "tcpPort", 55000,
                                "udpPort", 55000)));
            case "updateAddresses" ->
                List.of(new Body("ports", "Change both ports", Map.of("tcpPort", 55001, "udpPort", 55001)));
            case "setExtraAddresses" ->
                List.of(new Body("none", "Clear the extra addresses", Map.of("addresses", List.of())));
            case "reportConnectivity" ->
                List.of(new Body("nat", "A machine behind NAT", Map.of("localHosts", List.of("192.168.1.20"))));
            case "joinNeighbors" ->
                List.of(new Body(
                        "share",
                        "A download that takes a share",
                        Map.of("selection", "3fba6cad", "startedAtMillis", 1_790_000_000_000L)));
            case "reportStatus" -> List.of(new Body("site", "A machine in Berlin", Map.of("site", "berlin")));
            case "createInvitation" ->
                List.of(new Body("group", "Ten machines of one group", Map.of("uses", 10, "groups", List.of("gpu"))));
            case "heartbeat" -> List.of(new Body("alive", "Renew the lease", Map.of("epoch", 1, "sequence", 1)));
            case "offer" ->
                List.of(new Body(
                        "one",
                        "One small file (`fileswarm id FILE` prints the id; sha256sum does not)",
                        Map.of("offers", List.of(Map.of("content", CONTENT, "name", "hello.txt")))));
            case "announce" ->
                List.of(new Body(
                        "complete",
                        "All chunks of one content",
                        Map.of(
                                "epoch",
                                1,
                                "sequence",
                                1,
                                "announcements",
                                List.of(Map.of("content", CONTENT, "complete", true)))));
            case "publishVersion" ->
                List.of(new Body(
                        "form",
                        "Template (replace both signatures)",
                        Map.of(
                                "number",
                                1,
                                "tree",
                                TREE,
                                "body",
                                CONTENT,
                                "size",
                                9,
                                "files",
                                1,
                                "time",
                                "2026-09-21T14:13:20Z",
                                "message",
                                "First try",
                                "signature",
                                SIGNATURE_OF_NOBODY,
                                "tag",
                                Map.of(
                                        "name",
                                        "latest",
                                        "counter",
                                        1_790_000_000_000L,
                                        "signature",
                                        SIGNATURE_OF_NOBODY))));
            case "moveTag" ->
                List.of(new Body(
                        "form",
                        "Template (replace the signature)",
                        Map.of("number", 1, "counter", 1_790_000_000_001L, "signature", SIGNATURE_OF_NOBODY)));
            case "replaceSubscriptions" ->
                List.of(
                        new Body(
                                "all",
                                "All of ann's artifacts",
                                Map.of("items", List.of(Map.of("owner", NAME, "tag", "latest")))),
                        new Body(
                                "one",
                                "One artifact, and an archive of all",
                                Map.of(
                                        "archives",
                                        List.of(Map.of("owner", NAME)),
                                        "items",
                                        List.of(Map.of("owner", NAME, "name", "hello", "tag", "latest")))));
            case "reportArchive" ->
                List.of(new Body(
                        "archived",
                        "Version 1 is archived",
                        Map.of("versions", List.of(Map.of("number", 1, "state", "archived")))));
            case "reportSync" ->
                List.of(new Body(
                        "paused",
                        "Paused before the first version",
                        Map.of("state", "paused", "version", 0, "hasAll", false, "keepsAll", false)));
            case "reportStates" ->
                List.of(new Body(
                        "live",
                        "Version 2 is live",
                        Map.of(
                                "items",
                                List.of(Map.of(
                                        "owner",
                                        NAME,
                                        "name",
                                        "hello",
                                        "tag",
                                        "latest",
                                        "counter",
                                        2,
                                        "attempt",
                                        0,
                                        "state",
                                        "live",
                                        "liveVersion",
                                        2)))));
            case "putListing" ->
                List.of(new Body(
                        "form",
                        "The file docs/hello.txt (replace the tree)",
                        Map.of("tree", TREE, "listing", "eJyzVEjJTy7Wz0jNycnXK6koYQAAM8kF1A")));
            case "publishMirrorRecords" ->
                List.of(new Body(
                        "form",
                        "Template (replace the key and the signature)",
                        Map.of(
                                "items",
                                List.of(Map.of(
                                        "kind",
                                        "patterns",
                                        "repository",
                                        "*",
                                        "name",
                                        "*",
                                        "value",
                                        "hf://Qwen/*",
                                        "path",
                                        "",
                                        "discardedAt",
                                        0,
                                        "time",
                                        1_790_000_000_000L,
                                        "key",
                                        KEY,
                                        "signature",
                                        SIGNATURE_OF_NOBODY)))));
            case "proveWriterKey" ->
                List.of(new Body(
                        "form",
                        "Template (replace the signature)",
                        Map.of("key", KEY, "signature", SIGNATURE_OF_NOBODY)));
            case "reviewSuccession" ->
                List.of(new Body("form", "Template (replace the secret)", Map.of("joinSecret", "SECRET")));
            case "replaceKey" ->
                List.of(new Body(
                        "form",
                        "Template (replace the secret, the keys and the signature)",
                        Map.of(
                                "joinSecret",
                                "SECRET",
                                "formerKey",
                                KEY,
                                "newKey",
                                KEY,
                                "artifacts",
                                List.of(),
                                "signature",
                                SIGNATURE_OF_NOBODY)));
            case "setReaders" -> List.of(new Body("group", "One group", Map.of("readers", List.of("@gpu"))));
            case "setWriters" ->
                List.of(new Body(
                        "form",
                        "Template (replace the signature)",
                        Map.of(
                                "counter",
                                1_790_000_000_002L,
                                "writers",
                                List.of(Map.of("name", "ci", "key", KEY)),
                                "signature",
                                SIGNATURE_OF_NOBODY)));
            case "sendMessage" ->
                List.of(
                        new Body("plain", "A message", Map.of("to", NAME, "text", "hello ann")),
                        new Body(
                                "repeatable",
                                "With an id, so that a retry is safe",
                                Map.of("to", NAME, "text", "hello ann", "id", "m-1")));
            case "broadcast" -> List.of(new Body("plain", "To all online peers", Map.of("text", "hello all")));
            case "acknowledgeMessages" ->
                List.of(new Body("read", "Acknowledge two messages", Map.of("ids", List.of(MESSAGE, "m-2"))));
            case "introduce" -> List.of(new Body("toAnn", "Request an introduction to ann", Map.of("to", NAME)));
            default -> List.of();
        };
    }

    private static String name(String operationId) {
        return switch (operationId) {
            // Swagger UI fills in every example, and a leftover name would filter out what the other parameters select.
            case "withdrawOffer",
                    "listOffers",
                    "listArtifacts",
                    "listSubscriptions",
                    "listRollouts",
                    "searchPaths",
                    "listMirrorRecords" -> null;
            case "getPeer", "heartbeat", "deregisterPeer" -> KEYLESS_NAME;
            default -> NAME;
        };
    }

    /** Null where a parameter is better left out. */
    static Object parameter(String operationId, String name) {
        return switch (name) {
            case "name" -> OF_ONE_ARTIFACT.contains(operationId) ? "hello" : name(operationId);
            case "owner" -> OF_ONE_ARTIFACT.contains(operationId) ? NAME : null;
            case "q" -> operationId.equals("searchPaths") ? "hello" : null;
            case "writer" -> "ci";
            case "number" -> 1;
            case "tag" -> "latest";
            case "content" -> CONTENT;
            case "prefix" -> CONTENT.substring(0, 8);

            default -> null;
        };
    }
}
