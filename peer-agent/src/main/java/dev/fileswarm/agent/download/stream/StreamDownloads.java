package dev.fileswarm.agent.download.stream;

import dev.fileswarm.agent.base.model.ByteSpan;
import dev.fileswarm.agent.content.tree.InvalidIndexException;
import dev.fileswarm.agent.content.tree.TarOutput;
import dev.fileswarm.agent.content.tree.TreeIndex;
import dev.fileswarm.agent.content.tree.staging.ModeLimits;
import dev.fileswarm.agent.download.transfer.JobControl;
import dev.fileswarm.agent.download.transfer.Plans;
import dev.fileswarm.agent.download.tree.FileProgress;
import dev.fileswarm.agent.download.tree.LossWatch;
import dev.fileswarm.agent.download.tree.LostVersions;
import dev.fileswarm.agent.download.tree.TreeDownload;
import dev.fileswarm.agent.download.tree.TreeIndexes;
import dev.fileswarm.agent.folder.served.IndexCache;
import dev.fileswarm.agent.folder.working.PrivateStreams;
import dev.fileswarm.agent.history.restore.Restorer;
import dev.fileswarm.agent.service.download.FetchHandle;
import dev.fileswarm.agent.service.download.FetchReport;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.TreeProblems;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.protocol.content.ChunkLayout;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/** Downloads to an output stream. Such a download is no job: it is not listed, and it ends with its caller. Thread-safe. */
@NullMarked
public final class StreamDownloads {
    private final StreamReaders readers;
    private final TreeIndexes indexes;
    private final LostVersions lostVersions;
    private final PrivateStreams privateStreams;
    private final Restorer history;
    private final AtomicInteger running = new AtomicInteger();

    public StreamDownloads(
            StreamReaders readers,
            TreeIndexes indexes,
            LostVersions lostVersions,
            PrivateStreams privateStreams,
            Restorer history) {
        this.readers = readers;
        this.indexes = indexes;
        this.lostVersions = lostVersions;
        this.privateStreams = privateStreams;
        this.history = history;
    }

    public int countRunning() {
        return running.get();
    }

    /** Writes the verified bytes of a file in order, or a tar stream of a folder. */
    public FetchHandle<FetchReport> start(FetchRequest request, OutputStream out, AgentListener listener) {
        return FetchHandle.start(request.fileName(), listener, events -> stream(request, out, events));
    }

    private FetchReport stream(FetchRequest request, OutputStream out, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        running.incrementAndGet();
        try {
            AgentListener watch = new LossWatch(lostVersions, request, JobControl.NONE, listener);
            if (request instanceof FetchRequest.Tree tree) return streamTree(tree, out, watch);
            ChunkLayout layout = Plans.content(request.content()).layout();
            List<ByteSpan> spans = Plans.wanted(request).stream()
                    .map(chunk -> ByteSpan.of(layout, chunk))
                    .toList();
            return new StreamWriter(request, spans, null, out).run(readers, watch);
        } finally {
            running.decrementAndGet();
        }
    }

    private FetchReport streamTree(FetchRequest.Tree request, OutputStream out, AgentListener listener)
            throws AgentException, IOException, InterruptedException {
        TreeDownload requested = TreeDownload.of(request);
        Optional<FetchReport> restored = history.streamIfSuperseded(request, out);
        if (restored.isPresent()) return restored.get();
        try (IndexCache.Lease lease = indexes.open(requested, listener)) {
            TreeIndex index = requested.viewOf(lease.index());
            TreeDownload download = requested.within(index);
            download.requireAcceptable(index);
            if (request.tree().scope().isPrivate())
                privateStreams.add(request.tree().artifact(), download.filter().filesOf(index));
            FileProgress files = new FileProgress(index, download.filter());
            List<ByteSpan> spans = download.filter().spansOf(index);
            ModeLimits limits = history.limitsOf(request, index, null, /* isWorkingCopy= */ false);
            TarOutput tar = lease.index().isSingleFile()
                    ? null
                    : new TarOutput(index, download.filter(), request.fileName(), limits::of, out);
            AgentListener counting = files.addTo(listener, () -> tar == null ? 0 : tar.writtenFiles());
            StreamWriter.Version version = new StreamWriter.Version(download, lease.index());
            FetchReport report =
                    new StreamWriter(request, spans, version, tar == null ? out : tar).run(readers, counting);
            if (tar != null) tar.finish();
            return report.ofTree(Path.of("-"), download.report(files, index));
        } catch (AgentException e) {
            throw requested.explain(e);
        } catch (InvalidIndexException e) {
            throw TreeProblems.of(e, requested.tree().reference());
        }
    }
}
