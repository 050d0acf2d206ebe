package dev.fileswarm.agent.download.targets;

import dev.fileswarm.agent.download.engine.DownloadPlan;
import dev.fileswarm.agent.download.engine.DownloadTarget;
import dev.fileswarm.agent.model.ChunkSet;
import dev.fileswarm.agent.service.AgentException;
import dev.fileswarm.agent.service.AgentListener;
import dev.fileswarm.agent.service.FetchReport;
import dev.fileswarm.agent.service.FetchRequest;
import dev.fileswarm.agent.service.TreeProblems;
import dev.fileswarm.agent.store.PartFile;
import dev.fileswarm.agent.tree.InvalidIndexException;
import dev.fileswarm.agent.tree.TarOutput;
import dev.fileswarm.agent.tree.TreeIndex;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Downloads to an output stream. Such a download is no job: it is not listed, and it ends with its caller. Thread-safe. */
@NullMarked
public final class StreamDownloads {
    private final Transfers transfers;
    private final TreeIndexes indexes;
    private final StreamFolder buffers;
    private final AtomicInteger running = new AtomicInteger();

    /** @param folder holds chunks until they have been written out; emptied now */
    public StreamDownloads(Transfers transfers, TreeIndexes indexes, Path folder) {
        this.transfers = transfers;
        this.indexes = indexes;
        this.buffers = StreamFolder.emptied(folder);
    }

    public int countRunning() {
        return running.get();
    }

    /** Writes the verified bytes of a file in order, or a tar stream of a folder. */
    public FetchReport stream(FetchRequest request, OutputStream out, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        running.incrementAndGet();
        try {
            if (request instanceof FetchRequest.Tree tree) return streamTree(tree, out, listener);
            ChunkSet wanted = Plans.wanted(request);
            return streamChunks(Plans.of(request.options(), request.contentId()).chunks(wanted), out, _ -> listener);
        } finally {
            running.decrementAndGet();
        }
    }

    private FetchReport streamTree(FetchRequest.Tree request, OutputStream out, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        TreeDownload download = TreeDownload.of(request);
        try (TreeIndex index = indexes.open(download, JobControl.NONE, listener)) {
            download.requireAcceptable(index);
            FileProgress files = new FileProgress(index, download.filter());
            DownloadPlan plan = Plans.of(request.options(), index.body())
                    .chunks(download.filter().chunksOf(index));
            Function<PartFile, AgentListener> counting = part -> files.addTo(listener, part);
            FetchReport report = index.isSingleFile()
                    ? streamChunks(plan, out, counting)
                    : streamTar(
                            plan,
                            new TarSink(
                                    new TarOutput(index, download.filter(), plan.wanted(), request.fileName(), out)),
                            counting);
            return report.ofTree(Path.of("-"), download.report(files, index));
        } catch (InvalidIndexException e) {
            throw TreeProblems.of(e, download.tree().reference());
        }
    }

    private FetchReport streamTar(DownloadPlan plan, TarSink tar, Function<PartFile, AgentListener> listener)
            throws AgentException, IOException, InterruptedException {
        try {
            FetchReport report = streamChunks(plan, tar, listener);
            tar.finish();
            return report;
        } catch (AgentException e) {
            tar.requireValidIndex();
            throw e;
        }
    }

    private FetchReport streamChunks(DownloadPlan plan, OutputStream out, Function<PartFile, AgentListener> listener)
            throws AgentException, IOException, InterruptedException {
        Path folder = buffers.next();
        try (ContentsUnderWay.Place _ = transfers.reserve(plan.content(), "a stream")) {
            PartFile part = PartFile.open(folder, "stream", plan.content());
            try {
                return FetchReports.of(
                        part,
                        transfers.run(
                                plan, part, new DownloadTarget.ToStream(out), JobControl.NONE, listener.apply(part)),
                        0);
            } finally {
                part.discard();
                transfers.holdings().announce(plan.content()); // the engine has announced chunks that are gone now
            }
        } finally {
            Files.deleteIfExists(folder);
        }
    }
}
