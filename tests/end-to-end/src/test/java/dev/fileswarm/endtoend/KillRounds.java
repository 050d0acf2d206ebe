package dev.fileswarm.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Downloads one file or folder again and again while its downloader, its provider, or everybody is killed at a random moment, and checks
 * after each kill what lies on the disk. The same seed chooses the same victims and moments.
 */
final class KillRounds {

    /** So much may be on its way from a peer at its rate here; blocks that have come are not fetched again even then. */
    private static final int IN_FLIGHT_BYTES = 8 << 20;

    private static final int LONGEST_MILLIS = 900;
    private static final int THROTTLED_SECONDS = 8;

    /** Lines about hashing have a count of bytes too, which says nothing about what has arrived. */
    private static final String RECEIVED_BYTES = "\"state\":\"transferring\",\"bytes\":([1-9][0-9]*)";

    /** Who is killed. */
    enum Victim {
        DOWNLOADER,
        PROVIDER,
        EVERYBODY
    }

    private final Network network;
    private final long seed;
    private final String name;
    private final Random random;
    private final Path file;
    private final Path into;
    private final Map<Victim, Integer> kills = new EnumMap<>(Victim.class);
    private Running provider;
    private int finished;
    private int tooLate;
    /** What the unfinished file has at least, as its downloader said before it was killed. */
    private long keptBytes;

    /** @param network where nobody is called anna-S or ben-S, S being the seed */
    KillRounds(Network network, long seed, KillPayload payload) throws IOException {
        this.network = network;
        this.seed = seed;
        this.random = new Random(seed);
        this.name = "killed-" + seed;
        this.file = payload.create(network, "provided/" + name, seed);
        this.into = network.folder("into-" + seed);
        this.provider = network.peerProcess(provider());
        network.home(provider()).run(payload.shareCommand(), file.toString()).expect(0);
        network.home(downloader()).run("register", downloader()).expect(0);
    }

    /** Kills that victim, or one by lot, during a download. If the download ends first, a throttled one follows. */
    void round(Victim chosen) throws IOException {
        Victim victim = chosen != null ? chosen : byLot();
        if (!interrupts(victim)) {
            tooLate++;
            assertThat(interrupts(victim, "--limit-down", KillPayload.BYTES / THROTTLED_SECONDS + "B/s"))
                    .as("%s was killed before the download ended; %s", victim, this)
                    .isTrue();
        }
        kills.merge(victim, 1, Integer::sum);
    }

    /** Returns whether the kill left the download unfinished. If not, the next download starts from nothing. */
    private boolean interrupts(Victim victim, String... options) throws IOException {
        Running get = get(network.home(downloader()).asProcess(), options);
        long moment = random.nextInt(LONGEST_MILLIS);
        if (get.awaitOrEnd(RECEIVED_BYTES) || get.endsWithin(moment)) {
            finish(get);
            return false;
        }
        if (victim != Victim.DOWNLOADER) provider.kill();
        if (victim == Victim.PROVIDER) {
            boolean isUnfinished = !get.endsWithin(LONGEST_MILLIS) && !Files.exists(into.resolve(name));
            provider = network.peerProcess(provider());
            finish(get);
            return isUnfinished;
        }
        get.kill();
        if (victim == Victim.EVERYBODY) {
            network.tracker().kill();
            network.startTrackerAgain();
            provider = network.peerProcess(provider());
        }
        keptBytes = Math.max(keptBytes, get.lastNumber(RECEIVED_BYTES));
        requireNothingWrong();
        if (!Files.exists(into.resolve(name))) return true;
        end();
        return false;
    }

    /** Lets the last download end. */
    void end() throws IOException {
        finish(get(network.home(downloader())));
    }

    private Running get(Fileswarm home, String... options) {
        Stream<String> command = Stream.of("get", name, "--into", into.toString(), "--json", "--give-up-after", "100");
        return home.start(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    }

    @Override
    public String toString() {
        return "seed " + seed + ": killed " + kills + ", " + finished + " files finished, " + tooLate
                + " kills too late";
    }

    private Victim byLot() {
        int lot = random.nextInt(100);
        return lot < 72 ? Victim.DOWNLOADER : lot < 94 ? Victim.PROVIDER : Victim.EVERYBODY;
    }

    /** What is under its final name is right; the rest is under no name that a person would take for the file. */
    private void requireNothingWrong() throws IOException {
        Path target = into.resolve(name);
        if (Files.exists(target)) KillPayload.assertSame(file, target, toString());
        assertThat(names()).as(toString()).allMatch(found -> found.equals(name) || found.startsWith("." + name + "."));
    }

    private void finish(Running get) throws IOException {
        assertThat(get.awaitExit()).as("%s%n%s", this, get.output()).isZero();
        KillPayload.assertSame(file, into.resolve(name), toString());
        assertThat(names()).as(toString()).containsExactly(name);
        long fetched = JsonLines.result(get.output()).get("bytes").asLong();
        assertThat(fetched)
                .as("fetched again; %s", this)
                .isLessThanOrEqualTo(KillPayload.BYTES - keptBytes + IN_FLIGHT_BYTES);
        keptBytes = 0;
        finished++;
        KillPayload.delete(into.resolve(name));
    }

    private List<String> names() throws IOException {
        try (Stream<Path> files = Files.list(into)) {
            return files.map(path -> path.getFileName().toString()).toList();
        }
    }

    private String provider() {
        return "anna-" + seed;
    }

    private String downloader() {
        return "ben-" + seed;
    }
}
