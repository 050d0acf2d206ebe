package dev.fileswarm.agent.content.hash;

import dev.fileswarm.protocol.content.ChunkLayout;
import dev.fileswarm.protocol.content.Digest;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether {@link LaneSha256} is faster here than {@link Sha256}, beside the work, and once for a process.
 *
 * <p>With all lanes in use it is three to ten times as fast where the processor has no instructions for SHA. Having it compiled takes
 * over half a second of processor time, so whoever hashes little never tries.
 */
final class LaneTrial {
    private static final Logger log = LoggerFactory.getLogger(LaneTrial.class);

    /** The launcher knows the processor, and has the JIT make its instructions of vectors; other JVMs would emulate them for good. */
    private static final boolean IS_WANTED = Boolean.getBoolean("fileswarm.hash.vectors");

    /** Hashing these one block after the other takes about as long as the trial does. */
    private static final long WORTH_BYTES = 64L << 20;

    /** Between two looks at whether it is compiled: meanwhile the processor is better left to the compiler. */
    private static final long PAUSE_MILLIS = 40;

    /** Two minutes' worth, which a machine that is overloaded needs. By then it is compiled, or never will be. */
    private static final int MAX_LOOKS = 3_000;

    /** Of each measurement; the shortest counts, since others want the processor too. */
    private static final int TAKES = 8;

    private static final AtomicLong expectedBytes = new AtomicLong();
    private static volatile boolean isWon;

    private final LaneSha256 lanes = new LaneSha256();
    private final BlockHasher oneByOne = new BlockHasher();
    private final byte[] blocks = new byte[LaneSha256.LANES * ChunkLayout.BLOCK_BYTES];
    private final byte[] expected = new byte[LaneSha256.LANES * Digest.BYTES];
    private final byte[] hashes = new byte[expected.length];

    private LaneTrial() {
        new SplittableRandom(0).nextBytes(blocks); // so that no byte could be in another's place unnoticed
    }

    static boolean isWon() {
        return isWon;
    }

    /** Tells of bytes that are about to be hashed. */
    static void expect(long bytes) {
        if (!IS_WANTED) return;
        long before = expectedBytes.getAndUpdate(sum -> Math.min(sum + bytes, WORTH_BYTES));
        if (before < WORTH_BYTES && before + bytes >= WORTH_BYTES) {
            Thread.ofPlatform().daemon().name("hash-trial").start(LaneTrial::run);
        }
    }

    private static void run() {
        try {
            loadVectors();
            new LaneTrial().decide();
        } catch (ReflectiveOperationException | LinkageError e) {
            log.warn("hashing without vectors, which this Java does not have: {}", e.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // nobody has this thread to interrupt it
        }
    }

    /**
     * What {@code --add-modules jdk.incubator.vector} does, which prints a warning at every start and cannot be had together with the
     * start-up cache. The jar's manifest opens the way.
     */
    static void loadVectors() throws ReflectiveOperationException {
        Class.forName("jdk.internal.module.Modules")
                .getMethod("loadModule", String.class)
                .invoke(null, "jdk.incubator.vector");
    }

    private void decide() throws InterruptedException {
        if (!becomesFaster()) {
            log.info("hashing without vectors, which are no faster here");
            return;
        }
        lanes.hash(ByteBuffer.wrap(blocks), LaneSha256.LANES, hashes, 0);
        oneByOne.hash(ByteBuffer.wrap(blocks), expected, 0);
        if (!Arrays.equals(hashes, expected)) {
            log.warn("hashing without vectors, which gave a wrong hash");
            return;
        }
        isWon = true;
        log.info("hashing {} blocks at a time from now on, which is faster here", LaneSha256.LANES);
    }

    /** Takes single steps, which are short even in the interpreter, until they gain a quarter on as many bytes without lanes. */
    private boolean becomesFaster() throws InterruptedException {
        ByteBuffer asMany = ByteBuffer.wrap(blocks, 0, LaneSha256.LANES * LaneSha256.MESSAGE_BYTES);
        for (int look = 0; look < MAX_LOOKS; look++) {
            long lanesNanos = leastNanos(() -> lanes.step(blocks, 0, LaneSha256.LANES));
            if (lanesNanos * 5 < leastNanos(() -> oneByOne.hash(asMany.duplicate(), expected, 0)) * 4) return true;
            Thread.sleep(PAUSE_MILLIS);
        }
        return false;
    }

    private static long leastNanos(Runnable work) {
        long leastNanos = Long.MAX_VALUE;
        for (int take = 0; take < TAKES; take++) {
            long startNanos = System.nanoTime();
            work.run();
            leastNanos = Math.min(leastNanos, System.nanoTime() - startNanos);
        }
        return leastNanos;
    }
}
