package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.download.job.StoredDownloads;
import dev.fileswarm.agent.folder.served.ServedCopy;
import dev.fileswarm.agent.folder.served.StoredTrees;
import dev.fileswarm.agent.offer.StoredShares;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.download.DownloadStatus;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.offer.Share;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/**
 * A file or a folder that the agent of a home serves to other peers.
 *
 * @param sizeBytes as programs get it: a part that only patterns have selected counts with its whole version
 * @param selectedBytes the size of what this machine has, for a person
 */
@NullMarked
record ServedItem(Kind kind, String name, String content, long sizeBytes, long selectedBytes, String path) {
    /** Why it is served. */
    enum Kind {
        OFFERED,
        PUSHED,
        SNAPSHOT,
        DOWNLOADED,
        /** The verified chunks of an unfinished download. */
        PARTIAL;

        String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Lists everything that is served, or will be once an agent runs, by kind and name. */
    static List<ServedItem> all(Invocation invocation) throws IOException, AgentException, InterruptedException {
        List<ServedItem> items = new ArrayList<>(unfinishedDownloads(invocation));
        for (Share file :
                invocation.agent().read(AgentService::shares, store -> StoredShares.list(store, /* offered= */ true))) {
            items.add(of(Kind.OFFERED, file));
        }
        for (Share file : invocation
                .agent()
                .read(
                        agent -> agent.downloads().seededFiles(),
                        store -> StoredShares.list(store, /* offered= */ false))) {
            items.add(of(Kind.DOWNLOADED, file));
        }
        for (StoredTrees.Sized sized : StoredTrees.listSized(invocation.home().file(HomeFile.STORE))) {
            if (sized.copy().missingSinceMillis() == 0) items.add(of(sized));
        }
        items.sort(Comparator.comparing(ServedItem::kind)
                .thenComparing(ServedItem::name)
                .thenComparing(ServedItem::path));
        return items;
    }

    /** Lists the unfinished downloads that have data. */
    static List<ServedItem> unfinishedDownloads(Invocation invocation)
            throws IOException, AgentException, InterruptedException {
        return invocation.agent().read(agent -> agent.downloads().list(), StoredDownloads::read).stream()
                .filter(download -> download.bytes() > 0 && !download.state().equals(DownloadStatus.FINISHED))
                .map(download -> new ServedItem(
                        Kind.PARTIAL,
                        download.name(),
                        download.content(),
                        download.bytes(),
                        download.bytes(),
                        Path.of(download.folder(), download.name()).toString()))
                .toList();
    }

    private static ServedItem of(Kind kind, Share file) {
        return new ServedItem(kind, file.name(), file.content(), file.size(), file.size(), file.path());
    }

    private static ServedItem of(StoredTrees.Sized sized) {
        ServedCopy copy = sized.copy();
        long sizeBytes = sized.hasRootPath() ? sized.sizeBytes() : copy.body().sizeBytes();
        Kind kind = switch (copy.origin()) {
            case PUSHED -> Kind.PUSHED;
            case SNAPSHOT -> Kind.SNAPSHOT;
            case DOWNLOADED -> Kind.DOWNLOADED;
        };
        return new ServedItem(
                kind,
                copy.artifact() + ":v" + copy.version(),
                copy.body().toString(),
                sizeBytes,
                sized.sizeBytes(),
                copy.path());
    }
}
