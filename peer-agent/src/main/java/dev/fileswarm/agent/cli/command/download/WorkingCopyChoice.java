package dev.fileswarm.agent.cli.command.download;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.folder.working.WorkingCopies;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.download.TreeRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.event.AgentListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A user who names no destination may mean to update the folder that they have. Inside that folder, a terminal asks, and a script is
 * warned, since the download would put a second copy into the first. Elsewhere, a person gets the command for it.
 *
 * @param operand as it was typed
 */
@NullMarked
record WorkingCopyChoice(Invocation invocation, GetQueue.Transfer transfer, String operand, boolean mayAsk)
        implements GetQueue.Transfer {
    @Override
    public GetResult run(AgentService agent, FetchRequest request, AgentListener listener)
            throws IOException, AgentException, InterruptedException {
        boolean isNew = request instanceof FetchRequest.Tree && !Files.exists(request.target());
        return transfer.run(agent, isNew ? choose((FetchRequest.Tree) request) : request, listener);
    }

    private FetchRequest choose(FetchRequest.Tree request) throws IOException {
        TreeRequest tree = request.tree();
        Path here = RealPaths.ofOrSame(request.folderPath());
        Output output = invocation.output();
        List<Path> copies =
                WorkingCopies.read(invocation.home().file(HomeFile.STORE)).recordsOf(tree.artifact()).stream()
                        .filter(copy -> copy.parts().stream()
                                .allMatch(part -> part.path().equals(tree.path())))
                        .map(copy -> Path.of(copy.path()))
                        .toList();
        Path around = copies.stream().filter(here::startsWith).findFirst().orElse(null);
        if (around == null) {
            if (output.isForPerson())
                copies.stream()
                        .filter(Files::exists)
                        .findFirst()
                        .ifPresent(copy -> output.note(Advice.of("you also have " + tree.artifact() + " in "
                                        + Printable.escaped(copy.toString()))
                                .and(toUpdate(copy))));
            return request;
        }
        String inside =
                "you are inside " + Printable.escaped(around.toString()) + ", which is a copy of " + tree.artifact();
        Confirmation confirmation = new Confirmation(invocation);
        if (mayAsk
                && confirmation.isInteractive()
                && confirmation.ask(inside + ". Update it, instead of downloading a second copy into it?"))
            return request.with(request.destination().at(around), request.options());
        output.warn(
                Advice.of(inside + ", and this downloads a second copy into it").and(toUpdate(around)));
        return request;
    }

    private Advice toUpdate(Path copy) {
        return Advice.of("; to update that copy instead: ")
                .command("get " + ShellWord.of(operand) + " -o " + ShellWord.printable(copy.toString()));
    }
}
