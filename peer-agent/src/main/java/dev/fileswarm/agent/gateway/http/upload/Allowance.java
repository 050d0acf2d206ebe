package dev.fileswarm.agent.gateway.http.upload;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.gateway.http.Refusal;
import dev.fileswarm.agent.service.gateway.LinkRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What a link has taken, and has promised to unfinished uploads. Thread-safe. */
final class Allowance {
    private static final Logger log = LoggerFactory.getLogger(Allowance.class);
    private static final Pattern RECEIPT = Pattern.compile("([0-9a-f]+) ([0-9]{1,18});");

    private final LinkRequest.Upload limits;
    private final Path receipts;

    /** The bytes of finished and unfinished uploads, by key. */
    @GuardedBy("this")
    private final Map<String, Long> sizes = new HashMap<>();

    @GuardedBy("this")
    private final Set<String> finished = new HashSet<>();

    @GuardedBy("this")
    private long usedBytes;

    Allowance(LinkRequest.Upload limits, Path receipts) throws IOException {
        this.limits = limits;
        this.receipts = receipts;
        if (!Files.exists(receipts)) return;
        for (Matcher receipt = RECEIPT.matcher(Files.readString(receipts, StandardCharsets.ISO_8859_1));
                receipt.find(); ) {
            count(receipt.group(1), Long.parseLong(receipt.group(2)));
            finished.add(receipt.group(1));
        }
    }

    /** Fails unless an upload may have this size. */
    synchronized void require(String key, long bytes) throws Refusal {
        if (!sizes.containsKey(key) && sizes.size() >= limits.maxFiles())
            throw exceeded(Count.of(limits.maxFiles(), "file"));
        if (bytes - sizes.getOrDefault(key, 0L) > limits.maxBytes() - usedBytes)
            throw exceeded(Count.size(limits.maxBytes()));
    }

    private static Refusal exceeded(String limit) {
        return new Refusal(
                413,
                "this link takes " + limit + " in all, and this file would exceed that",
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
        if (!finished.contains(key)) usedBytes -= Objects.requireNonNullElse(sizes.remove(key), 0L);
    }

    /** The receipt is not synced. Losing it at worst lets one more file in. */
    synchronized void finish(String key) {
        finished.add(key);
        try {
            Files.writeString(
                    receipts,
                    "\n" + key + " " + sizes.get(key) + ";",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            log.warn("cannot write {}: {}", receipts, e.toString());
        }
    }

    synchronized Optional<Long> sizeOfFinished(String key) {
        return Optional.ofNullable(sizes.get(key)).filter(_ -> finished.contains(key));
    }
}
