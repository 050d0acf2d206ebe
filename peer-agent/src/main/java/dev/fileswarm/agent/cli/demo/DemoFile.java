package dev.fileswarm.agent.cli.demo;

import dev.fileswarm.agent.content.store.PlainFiles;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.download.FetchOptions;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.FetchTarget;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.PeerShare;
import dev.fileswarm.agent.service.offer.FileRow;
import dev.fileswarm.agent.service.offer.OfferRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The file that the demo shares, with the calls that {@code offer}, {@code search} and {@code get} make for it. */
@NullMarked
record DemoFile(Path path) {
    static final String SEARCH_WORD = "dataset";
    static final String NAME = SEARCH_WORD + ".bin";

    /** Large enough that a download is still running when its last source has connected. */
    private static final int SIZE_BYTES = 24 << 20;

    private static final long IDLE_TIMEOUT_SECONDS = 120;

    static DemoFile createIn(Path folder) throws IOException {
        return new DemoFile(Files.write(folder.resolve(NAME), DemoModel.randomBytes(SIZE_BYTES)));
    }

    void offer(AgentService agent) throws IOException, InterruptedException, AgentException {
        agent.offer(
                new OfferRequest(List.of(path.toString()), null, null, /* sha1= */ false, /* watch= */ false), _ -> {});
    }

    static FileRow search(AgentService agent) throws IOException, AgentException, DemoFailure {
        return agent.lookups().search(SEARCH_WORD, 1).stream()
                .findFirst()
                .orElseThrow(() -> new DemoFailure("the search did not find " + NAME));
    }

    /** Downloads the file, and describes how much each machine sent. */
    static String download(AgentService agent, FileRow file, Path folder)
            throws IOException, InterruptedException, AgentException {
        FetchRequest request = new FetchRequest.File(
                file.content(),
                new FetchTarget(folder, file.name(), /* force= */ false),
                FetchOptions.givingUpAfter(IDLE_TIMEOUT_SECONDS));
        FetchReport report = agent.fetch(request, _ -> {});
        String sources = report.peers().stream()
                .filter(source -> source.bytes() > 0)
                .sorted(Comparator.comparing(PeerShare::peer))
                .map(source -> source.peer() + " (" + PlainFiles.size(source.bytes()) + ")")
                .collect(Collectors.joining(", "));
        return String.format(Locale.ROOT, "received it in %.1f s from %s", report.seconds(), sources);
    }

    boolean isIdenticalTo(Path copy) throws IOException {
        return Files.mismatch(path, copy) < 0;
    }
}
