package dev.fileswarm.agent.app.localapi;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.service.GatewayService;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.agent.service.subscription.Subscription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The paths that a call has the agent read or write. Each must mean the same file to the caller and to the agent. */
@NullMarked
record HandedPaths(List<Path> paths) {
    private static final String MISSING = "missing";
    private static final String UNKNOWN = "unknown";

    /** Leaves out a path that only names an entry of the agent's lists, as in {@code withdraw}. */
    static HandedPaths of(Call call, Object[] arguments) {
        List<Path> paths = new ArrayList<>();
        try {
            for (Object argument : arguments) {
                for (String text : pathsIn(call.name(), argument)) {
                    if (text.startsWith("/")) paths.add(Path.of(text)); // not a bucket
                }
            }
        } catch (InvalidPathException e) {
            // the agent refuses it
        }
        return new HandedPaths(paths);
    }

    private static List<String> pathsIn(String call, @Nullable Object argument) {
        if (call.equals("AgentService.stream") || call.equals("SubscriptionsService.endSupervised")) return List.of();
        if (argument instanceof FetchRequest fetch) {
            List<String> paths = new ArrayList<>(fetch.options().reuse());
            paths.addFirst(fetch.target().toString());
            return paths;
        }
        if (argument instanceof PushRequest push)
            return push.reuse() == null ? List.of(push.path()) : List.of(push.path(), push.reuse());
        if (argument instanceof OfferRequest offer) return offer.paths();
        if (argument instanceof Subscription subscription) return List.of(subscription.folder());
        if (argument instanceof GatewayService.Options gateway) return gateway.tlsFiles();
        boolean takesPath = call.equals("AgentService.seed") || call.equals("TreesService.foldersAt");
        return takesPath && argument instanceof String path ? List.of(path) : List.of();
    }

    /** Whether the agent has to be asked. One of an earlier release cannot be. */
    boolean mayDifferOn(@Nullable AgentHost host) {
        if (paths.isEmpty() || host == null || host.mountsId() == null) return false;
        for (Path path : paths) {
            if (ProcessPaths.isPerProcess(path)) return true;
        }
        return host.hasOtherMounts();
    }

    /** Fails if the agent sees another file. A path that does not exist yet is judged by the folder that will hold it. */
    void requireSameIn(FilesService agent) throws AgentException, IOException {
        List<String> existing = new ArrayList<>();
        for (Path path : paths) existing.add(nearestExisting(path).toString());
        List<String> here = identify(existing);
        List<String> there = agent.identify(existing);
        for (int i = 0; i < existing.size(); i++) {
            if (there.get(i).equals(here.get(i)) || there.get(i).equals(UNKNOWN)) continue;
            boolean wasJustReplaced = !identityOf(existing.get(i)).equals(here.get(i));
            if (!wasJustReplaced) throw differs(paths.get(i));
        }
    }

    /** Implements {@link FilesService} for this process. */
    static List<String> identify(List<String> paths) {
        List<String> identities = new ArrayList<>();
        for (String path : paths) identities.add(identityOf(path));
        return identities;
    }

    private static String identityOf(String path) {
        try {
            return String.valueOf(Files.readAttributes(Path.of(path), BasicFileAttributes.class)
                    .fileKey());
        } catch (NoSuchFileException e) {
            return MISSING;
        } catch (IOException | InvalidPathException e) {
            return UNKNOWN; // the call itself says why
        }
    }

    private static Path nearestExisting(Path path) {
        Path parent = path.getParent();
        return parent == null || Files.exists(path) ? path : nearestExisting(parent);
    }

    private static AgentException differs(Path path) {
        String what = "the agent does not see the same " + Printable.escaped(path.toString()) + " as this command: ";
        if (ProcessPaths.isPerProcess(path))
            return ErrorCode.PATH_DIFFERS.exception(what + "it differs in each process", "give its real path");
        return ErrorCode.PATH_DIFFERS.exception(
                what + "they have different mounts, as with a container or a private /tmp",
                Advice.of("use a folder that both see, or a pipe (get -o -, push -), or first stop the agent: ")
                        .command("stop"));
    }
}
