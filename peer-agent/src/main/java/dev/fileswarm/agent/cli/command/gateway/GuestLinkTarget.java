package dev.fileswarm.agent.cli.command.gateway;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.AllowOption;
import dev.fileswarm.agent.cli.access.ArtifactLookup;
import dev.fileswarm.agent.cli.access.ContentResolver;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.LocalPath;
import dev.fileswarm.agent.cli.command.Confirmation;
import dev.fileswarm.agent.cli.output.AgentReporter;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.content.tree.RealPaths;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.service.AgentService;
import dev.fileswarm.agent.service.PrivateOffers;
import dev.fileswarm.agent.service.artifact.PathReference;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.gateway.GuestLinkRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** What the operand of {@code link} names: a path inside an artifact, an offered file, an artifact, or a path of a working copy. */
record GuestLinkTarget(Invocation invocation, String text, boolean mayShare, AllowOption allow) {
    private static final Pattern LOCAL_PATH = Pattern.compile("(?s)\\.{1,2}|\\.{0,2}/.*|[^/]*/");

    void requireWellFormed() {
        if (!isLocalPath()
                && !mayShare
                && text.indexOf('/') != text.lastIndexOf('/')
                && PathReference.tryParse(text).isEmpty())
            throw CommandFailure.usage(
                    text + " is not a path inside an artifact",
                    "write OWNER/NAME/PATH, without \"..\", or ./PATH for a pushed file of this machine");
    }

    GuestLinkRequest request(AgentService agent, long lifetimeSeconds, boolean follows)
            throws AgentException, IOException, InterruptedException {
        String reference = text;
        if (existsHere() && new PrivateOffers(agent).isSharedForLinks(localPath())) {
            share(agent); // the user means the file as it is now
            reference = ofLocalPath(agent, follows);
        } else if (isLocalPath() || mayShare) {
            reference = ofLocalPath(agent, follows);
        } else if (PathReference.tryParse(text).isEmpty()) {
            try {
                if (new ArtifactLookup(invocation).interpret(text, () -> new ContentResolver(invocation).resolve(text))
                        instanceof ArtifactLookup.Meaning.File(ContentResolver.Found file))
                    return new GuestLinkRequest(
                            null, file.content().toString(), file.name(), lifetimeSeconds, follows, null);
            } catch (CommandFailure e) {
                if (e.status() != ExitStatus.NOT_FOUND || !existsHere()) throw e;
                reference = ofLocalPath(agent, follows);
            }
        }
        return new GuestLinkRequest(reference, null, null, lifetimeSeconds, follows, null);
    }

    /** {@code OWNER/NAME} looks like a relative path, which the user may have meant. */
    AgentException explain(AgentException failure) {
        return failure.is(ErrorCode.ARTIFACT_NOT_FOUND) && !isLocalPath() && existsHere()
                ? failure.reworded(String.valueOf(failure.getMessage()), Advice.didYouMean(ShellWord.of("./" + text)))
                : failure;
    }

    /** No reference has a backslash as its separator. */
    private boolean isLocalPath() {
        return LOCAL_PATH.matcher(text).matches()
                || PathNames.current().isAbsolute(text)
                || !PathNames.current().withSlashes(text).equals(text);
    }

    boolean existsHere() {
        try {
            return Files.exists(localPath());
        } catch (InvalidPathException e) {
            return false; // such as a version, on Windows
        }
    }

    private Path localPath() {
        return invocation.surroundings().resolve(PathNames.current().parse(text));
    }

    private String ofLocalPath(AgentService agent, boolean follows)
            throws AgentException, IOException, InterruptedException {
        Path path = RealPaths.of(localPath());
        if (LocalPath.find(agent.trees(), path).isEmpty()) {
            confirmSharing();
            share(agent);
        }
        LocalPath local = LocalPath.find(agent.trees(), path).orElseThrow(this::notPushed);
        if (Files.isDirectory(path) && !local.copy().parts().getFirst().coversFolder())
            throw CommandFailure.usage(
                    text + " has only a part of " + local.copy().artifact() + ", and its link would open the rest too",
                    "link one file, or name OWNER/NAME/PATH");
        PathReference target = follows ? local.inTag() : local.inOwnVersion();
        return target.version() + "/" + target.path();
    }

    private void confirmSharing() {
        Confirmation confirmation = new Confirmation(invocation);
        if (mayShare
                || (confirmation.isInteractive()
                        && confirmation.ask(Printable.escaped(text) + " is not shared. Share it only through links?")))
            return;
        throw notPushed();
    }

    private void share(AgentService agent) throws AgentException, IOException, InterruptedException {
        new Confirmation(invocation)
                .reviewed("Share anyway?", allow.allowed(invocation.surroundings(), List.of(localPath())), allowed -> {
                    new PrivateOffers(agent)
                            .shareForLinks(localPath(), allowed, new AgentReporter(invocation.output()));
                    return allowed;
                });
        invocation.output().progress("");
    }

    private CommandFailure notPushed() {
        return new CommandFailure(
                ErrorCode.FILE_NOT_FOUND,
                text + " has not been pushed",
                Advice.of("to share it only through links: ")
                        .command("link " + ShellWord.of(text) + " --share --start-gateway"));
    }
}
