package dev.fileswarm.endtoend;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Publishes changes with the key and the token of an owner's home. Written from docs/internals/change-format.md and artifacts.md alone. */
record ChainAuthor(String trackerUrl, Path home, String owner) {
    private static final String TAG = "latest";

    /** Magic, tag, and the parent's number, kind and id. */
    private static final int CHECKPOINT_OFFSET = 9 + 2 + TAG.length() + 8 + 1 + 40;

    private static final int ID_BYTES = 40;

    /** The tag's version, its change (empty for a version with a body), and the numbers that the artifact has used up. */
    private record Tip(String cluster, JsonNode version, ByteBuffer change, long lastNumber, long lastCounter) {}

    /** Adds a change that creates an empty file. */
    void addEmptyFile(String artifact, String file) throws IOException, GeneralSecurityException {
        addEmptyFiles(artifact, List.of(file));
    }

    /** Adds such a change for each file, with one request each, and returns the number of the last version. */
    long addEmptyFiles(String artifact, List<String> files) throws IOException, GeneralSecurityException {
        Tip tip = tipOf(artifact);
        for (String file : files) tip = publish(artifact, tip, file, sha256(new byte[0]) + "-0");
        return tip.lastNumber();
    }

    /** Adds a change that creates a file with this id, whose bytes the owner need not have. */
    void addFile(String artifact, String file, String id) throws IOException, GeneralSecurityException {
        publish(artifact, tipOf(artifact), file, id);
    }

    private Tip tipOf(String artifact) {
        JsonNode head = get(pathOf(artifact) + "/tags/" + TAG).get("version");
        JsonNode used = get(pathOf(artifact) + "/sequence");
        return new Tip(
                get("/tracker").get("trackerId").asString(),
                head,
                head.get("tree").asString().endsWith("-change")
                        ? changeOf(artifact, head.get("number").asLong())
                        : ByteBuffer.allocate(0),
                used.get("lastNumber").asLong(),
                used.get("lastCounter").asLong());
    }

    private Tip publish(String artifact, Tip tip, String file, String id) throws IOException, GeneralSecurityException {
        String[] content = id.split("-", -1);
        JsonNode head = tip.version();
        long parent = head.get("number").asLong();
        String[] tree = head.get("tree").asString().split("-", -1);
        ByteBuffer out = ByteBuffer.allocate(1_000).put("FSCHANGE\1".getBytes(StandardCharsets.US_ASCII));
        putText(out, TAG).putLong(parent).put((byte) (tree.length - 3));
        putId(out, tree[2], tree[1]);
        if (tree.length == 3) {
            putId(out.putLong(parent).put((byte) 1), tree[2], tree[1]).putInt(1).putLong(0);
        } else {
            ByteBuffer former = tip.change().position(CHECKPOINT_OFFSET);
            byte[] checkpoint = new byte[9 + former.get(CHECKPOINT_OFFSET + 8) * ID_BYTES];
            former.get(checkpoint);
            out.put(checkpoint).putInt(former.getInt() + 1).putLong(former.getLong() + former.limit());
        }
        putText(out.putLong(0).putInt(1), file).put((byte) '-').put((byte) 'f');
        putText(putId(out, content[1], content[0]).putLong(0), "");
        byte[] change = Arrays.copyOf(out.array(), out.position());

        long size = head.get("size").asLong() + Long.parseLong(content[1]);
        Map<String, Object> version = new LinkedHashMap<>();
        version.put("number", tip.lastNumber() + 1);
        version.put("tree", "tree-" + sha256(change) + "-" + change.length + "-change");
        version.put("body", sha256(change) + "-" + Math.max(1, size));
        version.put("size", size);
        version.put("files", head.get("files").asLong() + 1);
        Instant time = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        version.put("time", time.toEpochMilli());
        version.put("message", "");
        Map<String, String> attributes = new TreeMap<>(Map.of("base", "1-" + parent));
        if (head.at("/attributes/private").isString())
            attributes.put("private", head.at("/attributes/private").asString());

        String header = field("cluster", tip.cluster()) + field("owner", owner) + field("name", artifact);
        StringBuilder payload = new StringBuilder("fileswarm-version/1\n" + header);
        version.forEach((name, value) -> payload.append(field(name, value)));
        attributes.forEach(
                (key, value) -> payload.append(field("attribute", key)).append(field("value", value)));
        long counter = tip.lastCounter() + 1;
        String move = "fileswarm-tag/1\n" + header + field("tag", TAG) + field("number", version.get("number"))
                + field("tree", version.get("tree")) + field("counter", counter);
        version.putAll(
                Map.of("time", time.toString(), "attributes", attributes, "signature", sign(payload.toString())));
        version.put("tag", Map.of("name", TAG, "counter", counter, "signature", sign(move)));
        version.put("change", Base64.getUrlEncoder().encodeToString(change));
        JsonNode published = rest().send("POST", pathOf(artifact) + "/versions", version);
        return new Tip(
                tip.cluster(),
                published,
                ByteBuffer.wrap(change),
                published.get("number").asLong(),
                counter);
    }

    /** The number of the checkpoint that a version names. */
    long checkpointOf(String artifact, long number) {
        return changeOf(artifact, number).getLong(CHECKPOINT_OFFSET);
    }

    private ByteBuffer changeOf(String artifact, long number) {
        JsonNode page = get(pathOf(artifact) + "/changes?limit=1&through=" + number);
        return ByteBuffer.wrap(
                Base64.getUrlDecoder().decode(page.at("/items/0/change").asString()));
    }

    private String pathOf(String artifact) {
        return "/artifacts/" + owner + "/" + artifact;
    }

    private JsonNode get(String path) {
        return rest().send("GET", path, null);
    }

    private RestPeer rest() {
        return new RestPeer(
                trackerUrl,
                owner,
                PrivateCluster.JSON
                        .readTree(home.resolve("session.json"))
                        .path("token")
                        .asString());
    }

    private static ByteBuffer putText(ByteBuffer out, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return out.putShort((short) bytes.length).put(bytes);
    }

    private static ByteBuffer putId(ByteBuffer out, String size, String root) {
        return out.putLong(Long.parseLong(size)).put(HexFormat.of().parseHex(root));
    }

    private static String sha256(byte[] bytes) throws GeneralSecurityException {
        return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
    }

    private static String field(String name, Object value) {
        return name + " " + value.toString().getBytes(StandardCharsets.UTF_8).length + " " + value + "\n";
    }

    private String sign(String payload) throws IOException, GeneralSecurityException {
        String pem = Files.readString(home.resolve("key")).split("-----", -1)[2];
        Signature signature = Signature.getInstance("Ed25519");
        signature.initSign(KeyFactory.getInstance("Ed25519")
                .generatePrivate(new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(pem))));
        signature.update(payload.getBytes(StandardCharsets.UTF_8));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(signature.sign());
    }
}
