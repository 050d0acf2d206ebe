package dev.fileswarm.agent.cli.command.account;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.Leaving;
import dev.fileswarm.agent.cli.access.SignedOut;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.cli.home.SessionFile;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.content.store.DurableFiles;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.ArtifactClient;
import dev.fileswarm.agent.tracker.http.Page;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@CommandLine.Command(
        name = "deregister",
        description = "Release your name, and remove your offers and artifacts",
        footer = {
            "",
            "Anyone can then register the name. Your key and your files are kept.",
            "If you own artifacts, a terminal asks first, and a script needs --force.",
            "",
            "Examples:",
            "  fileswarm deregister",
            "  fileswarm deregister alice"
        })
public final class DeregisterCommand extends Command {
    private static final int MAX_NAMES_SHOWN = 10;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "NAME",
            description = "Your name; the command fails if it does not match.")
    String name;

    @Option(names = "--force", description = "Remove your artifacts without asking.")
    boolean force;

    @Override
    protected ExitStatus run() throws IOException, InterruptedException {
        PeerName self = Leaving.requireOwn(invocation(), name);
        boolean wasSignedOut = SignedOut.is(invocation());
        if (wasSignedOut) member().register(self); // only its owner gives it up
        try {
            if (!force) confirmRemoval(self);
        } catch (CommandFailure e) {
            if (wasSignedOut) Leaving.signOut(invocation());
            throw e;
        }
        Leaving.begin(invocation(), name);
        giveUp(self);
        new SessionFile(home().file(HomeFile.SESSION)).delete();
        DurableFiles.delete(home().file(HomeFile.CLUSTER));
        config().remove(Set.of("name"));
        output().done(self + " is deregistered");
        output().result(Map.of("name", self));
        return ExitStatus.OK;
    }

    private void confirmRemoval(PeerName self) throws IOException {
        List<ArtifactClient.Artifact> owned = artifactsOf(self);
        if (owned.isEmpty()) return;
        String effect = "deregistering removes all versions, tags, readers and writers of "
                + Count.listed(owned.stream().map(one -> self + "/" + one.name()), owned.size(), MAX_NAMES_SHOWN);
        Confirmation confirmation = new Confirmation(invocation());
        if (confirmation.isInteractive() && confirmation.ask(effect + ". Go on?")) return;
        throw new CommandFailure(
                ErrorCode.OWNS_ARTIFACTS,
                effect,
                Advice.of("to remove them, add --force; to go offline and keep them: ")
                        .command("logout"));
    }

    private List<ArtifactClient.Artifact> artifactsOf(PeerName self) throws IOException {
        try {
            return member().write(tracker ->
                    Page.all(after -> tracker.artifacts().list(null, self, null, after, Page.MAX_LIMIT)));
        } catch (TrackerProblemException e) {
            if (e.is(ProblemCode.UNKNOWN_PEER)) return List.of();
            throw e;
        }
    }

    private void giveUp(PeerName self) throws IOException {
        try {
            member().write(tracker -> {
                tracker.deregister(self);
                return self;
            });
        } catch (TrackerProblemException e) {
            if (!e.is(ProblemCode.UNKNOWN_PEER)) throw e; // given up already, perhaps by an operator
        }
    }
}
