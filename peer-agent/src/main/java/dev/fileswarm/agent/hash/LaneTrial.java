package dev.fileswarm.agent.hash;

import com.sun.management.HotSpotDiagnosticMXBean;
import dev.fileswarm.agent.model.ChunkLayout;
import dev.fileswarm.agent.model.Digest;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out whether {@link LaneSha256} is faster here than {@link Sha256}, beside the work, and once for a process.
 *
 * <p>It is, two to three times, where the processor has no instructions for SHA. Having it compiled takes a second of processor time, so
 * whoever hashes little never tries.
 */
final class LaneTrial {
    private static final Logger log = LoggerFactory.getLogger(LaneTrial.class);

    /** Hashing these takes a few times as long as the trial does, also where others want the processor meanwhile. */
    private static final long WORTH_BYTES = 512L << 20;

    /** Eight cycles a byte without instructions for SHA, two with them. */
    private static final double SHA_INSTRUCTIONS_BYTES_PER_NANO = 0.8;

    /** By then it is compiled, or never will be. */
    private static final long LIMIT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Rounds that must be faster, by a quarter. */
    private static final int ENOUGH_ROUNDS = 100;

    private static final AtomicLong hashedBytes = new AtomicLong();
    private static volatile boolean won;

    private final BlockHasher oneByOne = new BlockHasher();
    private final byte[] expected = new byte[LaneSha256.LANES * Digest.BYTES];
    private final byte[] hashes = new byte[expected.length];

    private LaneTrial() {}

    static boolean isWon() {
        return won;
    }

    /** Tells of bytes that were hashed one block after the other. */
    static void hashed(long bytes) {
        long before = hashedBytes.getAndAdd(bytes);
        if (before < WORTH_BYTES && before + bytes >= WORTH_BYTES) {
            Thread.ofPlatform().daemon().name("hash-trial").start(LaneTrial::decide);
        }
    }

    private static void decide() {
        try {
            won = new LaneTrial().isFaster();
        } catch (ReflectiveOperationException | LinkageError e) {
            log.debug("no vectors to hash with", e);
        }
    }

    /** The launcher asks for it; a JVM without it would run vectors in the interpreter for good. */
    private static boolean isVectorCodeCompiled() {
        try {
            return Boolean.parseBoolean(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                    .getVMOption("EnableVectorSupport")
                    .getValue());
        } catch (IllegalArgumentException e) {
            return false; // another JVM has no such option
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

    private boolean isFaster() throws ReflectiveOperationException {
        byte[] bytes = new byte[LaneSha256.BYTES];
        for (int i = 0; i < bytes.length; i++) bytes[i] = (byte) (i + i / ChunkLayout.BLOCK_BYTES); // each lane its own
        ByteBuffer heap = ByteBuffer.wrap(bytes);
        ByteBuffer direct = ByteBuffer.allocateDirect(bytes.length).put(bytes).flip();

        long oneByOneNanos = Long.MAX_VALUE;
        for (int round = 0; round < ENOUGH_ROUNDS; round++) {
            oneByOneNanos = Math.min(oneByOneNanos, nanosOneByOne(heap));
        }
        if (bytes.length > SHA_INSTRUCTIONS_BYTES_PER_NANO * oneByOneNanos) return false;
        if (!isVectorCodeCompiled()) return false;
        loadVectors();

        LaneSha256 lanes = new LaneSha256();
        long startNanos = System.nanoTime();
        int fasterRounds = 0;
        // Both kinds of buffers in turn: code that was compiled for one would be thrown away when the other comes.
        for (int round = 0; fasterRounds < ENOUGH_ROUNDS; round++) {
            ByteBuffer blocks = (round % 2 == 0 ? heap : direct).duplicate();
            long roundNanos = System.nanoTime();
            if (roundNanos - startNanos > LIMIT_NANOS) return false;
            lanes.hash(blocks, hashes, 0);
            if ((System.nanoTime() - roundNanos) * 5 < oneByOneNanos * 4) fasterRounds++;
            if (!Arrays.equals(hashes, expected)) {
                log.warn("vectors gave a wrong hash; going on without them");
                return false;
            }
        }
        log.info("hashing {} blocks at a time from now on, which is faster here", LaneSha256.LANES);
        return true;
    }

    private long nanosOneByOne(ByteBuffer blocks) {
        long startNanos = System.nanoTime();
        oneByOne.hash(blocks.duplicate(), expected, 0);
        return System.nanoTime() - startNanos;
    }
}
