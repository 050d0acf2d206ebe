package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.content.tree.PathList;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.DiskProblems;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentListener;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Gets a download past the files in its way: as {@code --keep-both} says, or as a person answers. */
@NullMarked
record ConflictChoice(
        Invocation invocation, GetQueue.Transfer transfer, boolean keepsBoth, boolean isFromHistory, boolean mayAsk)
        implements GetQueue.Transfer {
    @Override
    public GetResult run(AgentService agent, FetchRequest request, AgentListener listener)
            throws IOException, AgentException, InterruptedException {
        if (keepsBoth) return transfer.run(agent, keepingBoth(agent, request), listener);
        try {
            return transfer.run(agent, request, listener);
        } catch (AgentException | StoreException e) {
            boolean isOpen = mayAsk
                    && DiskProblems.is(e, ErrorCode.FILE_EXISTS)
                    && !request.destination().force()
                    && new Confirmation(invocation).isInteractive();
            if (!isOpen || !(request instanceof FetchRequest.Tree tree)) throw e;
            Optional<FetchRequest> chosen = ask(agent, tree);
            if (chosen.isEmpty()) throw e;
            return transfer.run(agent, chosen.get(), listener);
        }
    }

    private Optional<FetchRequest> ask(AgentService agent, FetchRequest.Tree request)
            throws IOException, InterruptedException {
        Confirmation confirmation = new Confirmation(invocation);
        try {
            if (isFromHistory) {
                PathList replaced = agent.history().preview(request, _ -> {}).replaced();
                boolean replaces = replaced.count() > 0
                        && confirmation.ask(request.tree().reference() + " differs from your "
                                + replaced.names(PathList.MAX_NOTED) + " at "
                                + Printable.escaped(request.target().toString()) + ". Replace?");
                return replaces
                        ? Optional.of(request.with(request.destination().forced(), request.options()))
                        : Optional.empty();
            }
            FetchRequest.Tree both = (FetchRequest.Tree) keepingBoth(agent, request);
            boolean isWorkingCopy = agent.trees().foldersAt(request.target().toString()).stream()
                    .anyMatch(folder -> folder.artifact().equals(request.tree().artifact()));
            if (!isWorkingCopy && request.tree().path().isEmpty()) return Optional.empty();
            PathList conflicts = agent.trees().previewUpdate(both, _ -> {}).conflicts();
            if (conflicts.count() == 0) return Optional.empty();
            String files = request.tree().reference() + " differs from your " + conflicts.names(PathList.MAX_NOTED);
            if (isWorkingCopy)
                return confirmation.ask(files + ". Keep both, with yours under another name?")
                        ? Optional.of(both)
                        : Optional.empty();
            return confirmation.ask(
                            files + " at " + Printable.escaped(request.target().toString()) + ". Replace?")
                    ? Optional.of(request.with(request.destination().forced(), request.options()))
                    : Optional.empty();
        } catch (AgentException | StoreException e) {
            return Optional.empty(); // something else is in the way, which the first error names
        }
    }

    private static FetchRequest keepingBoth(AgentService agent, FetchRequest request)
            throws AgentException, IOException {
        return request.with(request.destination().keepingBoth(agent.status().name()), request.options());
    }
}
