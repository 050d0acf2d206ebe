package dev.fileswarm.agent.history;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.content.store.PlainFiles;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.staging.UpdatePlan;
import dev.fileswarm.agent.history.store.HistoryStore;
import dev.fileswarm.agent.history.store.RecentFiles;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Makes history give way to a download. One that would cost a file of the past day fails before it begins, unless it is allowed to. */
public record HistoryRoom(HistoryStore store) {
    private static final int MAX_NAMED = 3;

    /** Takes no plan if the download replaces at most one file. */
    public void make(FetchRequest request, long neededBytes, @Nullable UpdatePlan plan)
            throws AgentException, StoreException {
        Path folder = request.folderPath();
        if (request instanceof FetchRequest.Tree tree
                && tree.subscribedVersion().isPresent()) {
            makeUnasked(store, folder, neededBytes);
            return;
        }
        boolean isAllowed = request.destination().mayTakeHistory();
        long files = plan == null
                ? 0
                : plan.changes().changed().count() + plan.changes().removed().count();
        if (store.isOn() && files > HistoryStore.MAX_FILES && !isAllowed)
            throw ErrorCode.HISTORY_IN_THE_WAY.exception(
                    "the update would replace or remove " + Count.of(files, "file") + ", and history keeps at most "
                            + HistoryStore.MAX_FILES,
                    Advice.of("to lose the others, add --allow history"));
        // The target may be a mount point, where its files are staged too.
        Path disk = Files.isDirectory(request.target()) ? request.target() : folder;
        Optional<RecentFiles> recent = store.giveWay(disk, neededBytes, isAllowed);
        if (recent.isPresent())
            throw ErrorCode.HISTORY_IN_THE_WAY.exception(
                    describe(disk, neededBytes, recent.get()), Advice.of("free some space, or add --allow history"));
    }

    /** Frees old files for a subscription, an import or a snapshot. Fails as a full disk does if that needs recent files. */
    static void makeUnasked(HistoryStore store, Path folder, long neededBytes) throws StoreException {
        Optional<RecentFiles> recent = store.giveWay(folder, neededBytes, /* mayTakeRecent= */ false);
        if (recent.isPresent())
            throw new StoreException(
                    StoreException.Kind.DISK_FULL,
                    folder,
                    describe(folder, neededBytes, recent.get()),
                    Advice.of("free some space, wait a day, or erase their version: ")
                            .command("withdraw --forget NAME:VERSION"));
    }

    private static String describe(Path folder, long neededBytes, RecentFiles recent) {
        return PlainFiles.size(neededBytes) + " fit into " + folder
                + " only if history gives up some of the files that were replaced in the past day: "
                + recent.paths().names(MAX_NAMED) + " (" + PlainFiles.size(recent.bytes()) + " in all)";
    }
}
