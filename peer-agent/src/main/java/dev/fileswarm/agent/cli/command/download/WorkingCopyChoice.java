package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.folder.working.WorkingCopies;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.event.AgentListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A user who names no destination may mean to update the folder that they have. Inside that folder, the download would put a second copy
 * into the first, so a terminal offers the update, and anything else fails. Elsewhere, a person gets the command for the update.
 *
 * @param command the words before the operand
 * @param operand as it was typed; null if there are several
 */
@NullMarked
record WorkingCopyChoice(
        Invocation invocation,
        GetQueue.Transfer transfer,
        String command,
        @Nullable String operand,
        boolean mayAsk) implements GetQueue.Transfer {
    @Override
    public GetResult run(AgentService agent, FetchRequest request, AgentListener listener)
            throws IOException, AgentException, InterruptedException {
        return transfer.run(agent, request instanceof FetchRequest.Tree tree ? choose(tree) : request, listener);
    }

    private FetchRequest choose(FetchRequest.Tree request) throws IOException {
        TreeRequest tree = request.tree();
        List<Path> copies =
                WorkingCopies.read(invocation.home().file(HomeFile.STORE)).recordsOf(tree.artifact()).stream()
                        .filter(copy -> copy.parts().stream()
                                .allMatch(part -> part.path().equals(tree.path())))
                        .map(copy -> Path.of(copy.path()))
                        .filter(Files::exists)
                        .toList();
        Path target = RealPaths.ofOrSame(request.target());
        if (copies.isEmpty() || copies.contains(target)) return request;
        Path here = RealPaths.ofOrSame(request.folderPath());
        Path around = copies.stream().filter(here::startsWith).findFirst().orElse(null);
        if (around == null) {
            Output output = invocation.output();
            if (output.isForPerson() && !Files.exists(target))
                output.note(Advice.of("you also have " + tree.artifact() + " in "
                                + Printable.escaped(copies.getFirst().toString()) + "; ")
                        .and(toUpdate(tree, copies.getFirst())));
            return request;
        }
        String inside =
                "you are inside " + Printable.escaped(around.toString()) + ", which is a copy of " + tree.artifact();
        Confirmation confirmation = new Confirmation(invocation);
        if (mayAsk && confirmation.isInteractive() && confirmation.ask(inside + ". Update it?"))
            return request.with(request.destination().at(around), request.options());
        throw new CommandFailure(
                ErrorCode.SECOND_COPY,
                "nothing was downloaded",
                inside + ", and the download would put a second copy into it",
                Advice.of("add --into . if you want that, or ").and(toUpdate(tree, around)));
    }

    private Advice toUpdate(TreeRequest tree, Path copy) {
        String source =
                operand != null ? operand : tree.reference() + (tree.path().isEmpty() ? "" : "/" + tree.path());
        return Advice.of("to update that copy instead: ")
                .command(command + ShellWord.of(source) + " -o " + ShellWord.printable(copy.toString()));
    }
}
