package dev.fileswarm.agent.gateway.http.upload;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.content.store.StoredJson;
import dev.fileswarm.agent.gateway.http.Refusal;
import dev.fileswarm.agent.service.gateway.GuestLinkRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/** What a link has taken, and has promised to unfinished uploads. Thread-safe. */
final class Allowance {
    private static final Logger log = LoggerFactory.getLogger(Allowance.class);

    /** A key, a size, and the details as JSON in Base64. Release 0.8 reads up to the semicolon. */
    private static final Pattern RECEIPT = Pattern.compile("([0-9a-f]+) ([0-9]{1,18});(\\S*)");

    private final GuestLinkRequest.Upload limits;
    private final Path receipts;

    /** The bytes of finished and unfinished uploads, by key. */
    @GuardedBy("this")
    private final Map<String, Long> sizes = new HashMap<>();

    @GuardedBy("this")
    private final Map<String, Receipt> finished = new HashMap<>();

    @GuardedBy("this")
    private long usedBytes;

    Allowance(GuestLinkRequest.Upload limits, Path receipts) throws IOException {
        this.limits = limits;
        this.receipts = receipts;
        if (!Files.exists(receipts)) return;
        for (Matcher receipt = RECEIPT.matcher(Files.readString(receipts, StandardCharsets.ISO_8859_1));
                receipt.find(); ) {
            long length = Long.parseLong(receipt.group(2));
            count(receipt.group(1), length);
            finished.put(receipt.group(1), new Receipt(length, decode(receipt.group(3))));
        }
    }

    private static Receipt.@Nullable Details decode(String text) {
        if (text.isEmpty()) return null;
        try {
            return StoredJson.parse(
                    new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8), Receipt.Details.class);
        } catch (IllegalArgumentException | JacksonException e) {
            return null; // a crash has cut the line short
        }
    }

    private static String encode(Receipt.@Nullable Details details) {
        return details == null
                ? ""
                : Base64.getEncoder().encodeToString(StoredJson.text(details).getBytes(StandardCharsets.UTF_8));
    }

    /** How many files the link lacks for this upload: 0 if it fits. */
    synchronized long missingFiles(String key) {
        return sizes.containsKey(key) ? 0 : Math.max(0, sizes.size() + 1L - limits.maxFiles());
    }

    /** How many bytes the link lacks for an upload of this size: 0 if it fits. */
    synchronized long missingBytes(String key, long bytes) {
        return Math.max(0, bytes - sizes.getOrDefault(key, 0L) - (limits.maxBytes() - usedBytes));
    }

    /** Fails unless an upload may have this size. The refusal says whether waiting can help. */
    synchronized void require(String key, long bytes) throws Refusal {
        if (missingFiles(key) == 0 && missingBytes(key, bytes) == 0) return;
        if (finished.size() >= limits.maxFiles()) throw exceeded(Count.of(limits.maxFiles(), "file"), "none");
        long finishedBytes =
                finished.values().stream().mapToLong(Receipt::length).sum();
        long leftBytes = Math.max(0, limits.maxBytes() - finishedBytes);
        if (bytes > leftBytes) throw exceeded(Count.size(limits.maxBytes()), Count.size(leftBytes));
        throw new Refusal(
                429,
                "unfinished uploads hold the room that this file needs",
                "send it again in " + PendingUpload.IDLE.toMinutes()
                        + " minutes, when those that have stopped give way");
    }

    private static Refusal exceeded(String limit, String left) {
        return new Refusal(
                413,
                "this link takes " + limit + " in all and has " + left + " left, so this file would exceed its limit",
                "ask the link's owner for another link");
    }

    synchronized void reserve(String key, long bytes) throws Refusal {
        require(key, bytes);
        count(key, bytes);
    }

    synchronized void count(String key, long bytes) {
        usedBytes += bytes - Objects.requireNonNullElse(sizes.put(key, bytes), 0L);
    }

    synchronized void release(String key) {
        if (!finished.containsKey(key)) usedBytes -= Objects.requireNonNullElse(sizes.remove(key), 0L);
    }

    /** The receipt is not synced. Losing it at worst lets one more file in. */
    synchronized void finish(String key, Receipt receipt) {
        finished.put(key, receipt);
        try {
            Files.writeString(
                    receipts,
                    "\n" + key + " " + receipt.length() + ";" + encode(receipt.details()),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            log.warn("cannot write {}: {}", receipts, e.toString());
        }
    }

    synchronized Optional<Receipt> receipt(String key) {
        return Optional.ofNullable(finished.get(key));
    }
}
