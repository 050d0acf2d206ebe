package dev.fileswarm.agent.app.localapi;

import dev.fileswarm.agent.app.localapi.FilesService.Identity;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.content.tree.scan.ScanOptions;
import dev.fileswarm.agent.platform.mounts.MountTable;
import dev.fileswarm.agent.platform.names.PathNames;
import dev.fileswarm.agent.platform.process.ProcessPaths;
import dev.fileswarm.agent.service.GatewayService;
import dev.fileswarm.agent.service.artifact.PushRequest;
import dev.fileswarm.agent.service.artifact.SyncRequest;
import dev.fileswarm.agent.service.download.FetchRequest;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.service.gateway.GuestLinkRequest;
import dev.fileswarm.agent.service.mount.MountRequest;
import dev.fileswarm.agent.service.offer.OfferRequest;
import dev.fileswarm.agent.service.subscription.Subscription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The paths that a call has the agent read or write. Each must mean the same file to the caller and to the agent.
 *
 * @param agentsOwn which paths are accepted if only the agent has them, as when a sidecar subscribes to the agent's volume
 * @param exclude the patterns of what the call leaves alone in a folder; null if it reads and writes nothing below its paths
 */
@NullMarked
record HandedPaths(
        List<Path> paths, AgentsOwn agentsOwn, @Nullable List<String> exclude) {
    enum AgentsOwn {
        NONE,
        /** A download's folder. In a folder that the caller has too, the caller expects the file. */
        FOLDER,
        ANY
    }

    /** Leaves out a path that only names an entry of the agent's lists, as in {@code withdraw}. */
    static HandedPaths of(Call call, Object[] arguments) {
        List<Path> paths = new ArrayList<>();
        try {
            for (Object argument : arguments) {
                for (String text : pathsIn(call.name(), argument)) {
                    if (PathNames.current().isAbsolute(text)) paths.add(Path.of(text)); // not a bucket
                }
            }
        } catch (InvalidPathException e) {
            // the agent refuses it
        }
        return new HandedPaths(
                paths,
                paths.isEmpty() ? AgentsOwn.NONE : agentsOwnOf(call, arguments[0]),
                paths.isEmpty() ? null : excludeOf(arguments[0]));
    }

    private static AgentsOwn agentsOwnOf(Call call, Object request) {
        if (request instanceof FetchRequest) return AgentsOwn.FOLDER;
        boolean isAccepted = request instanceof GatewayService.Options
                || call.name().equals("SubscriptionsService.subscribe")
                || call.name().equals("SubscriptionsService.versionsToKeep")
                || call.name().equals("TreesService.foldersAt");
        return isAccepted ? AgentsOwn.ANY : AgentsOwn.NONE;
    }

    private static @Nullable List<String> excludeOf(Object request) {
        if (request instanceof PushRequest push) return push.options().exclude();
        if (request instanceof FetchRequest.Tree fetch) return fetch.tree().exclude();
        return request instanceof OfferRequest ? List.of() : null;
    }

    private static List<String> pathsIn(String call, @Nullable Object argument) {
        if (call.equals("AgentService.stream") || call.equals("SubscriptionsService.endSupervised")) return List.of();
        if (argument instanceof FetchRequest fetch) {
            List<String> paths = new ArrayList<>(fetch.options().reuse());
            paths.addFirst(fetch.target().toString());
            return Collections.unmodifiableList(paths);
        }
        if (argument instanceof PushRequest push)
            return push.reuse() == null ? List.of(push.path()) : List.of(push.path(), push.reuse());
        if (argument instanceof SyncRequest sync) return List.of(sync.path());
        // The folder itself may be a dead mount.
        if (argument instanceof MountRequest mount)
            return List.of(mount.folder().resolveSibling("").toString());
        if (argument instanceof GuestLinkRequest link && link.upload() != null)
            return List.of(link.upload().folder());
        if (argument instanceof OfferRequest offer) return offer.paths();
        if (argument instanceof Subscription subscription) return List.of(subscription.folder());
        if (argument instanceof GatewayService.Options gateway) return gateway.tlsFiles();
        boolean takesPath = call.equals("TreesService.foldersAt");
        return takesPath && argument instanceof String path ? List.of(path) : List.of();
    }

    /** Whether the agent has to be asked. */
    boolean mayDifferOn(@Nullable AgentHost host) {
        if (paths.isEmpty() || host == null || host.mountsId() == null) return false;
        for (Path path : paths) {
            if (ProcessPaths.isPerProcess(path)) return true;
        }
        return host.hasOtherMounts();
    }

    /** Fails if the agent sees another file. A path that does not exist yet is judged by the folder that will hold it. */
    void requireSameIn(FilesService agent) throws AgentException, IOException {
        requireSame(paths, agent);
        if (exclude == null) return;
        for (Path path : paths) {
            if (!Files.isDirectory(path)) continue;
            Path root = path.toRealPath();
            List<Path> mounts = mountsBelow(root, agent).map(Path::of).toList();
            if (mounts.isEmpty()) continue;
            ScanOptions options = ScanOptions.DEFAULT.withExcludes(exclude);
            requireSame(
                    mounts.stream()
                            .filter(mount -> !options.leavesOut(root, mount))
                            .toList(),
                    agent);
        }
    }

    private static Stream<String> mountsBelow(Path root, FilesService agent) throws AgentException, IOException {
        Stream<String> own = MountTable.current().below(root).stream();
        return Stream.concat(own, agent.mountsBelow(root.toString()).stream()).distinct();
    }

    private void requireSame(List<Path> paths, FilesService agent) throws AgentException, IOException {
        List<String> existing = new ArrayList<>();
        for (Path path : paths) existing.add(nearestExisting(path).toString());
        List<Identity> here = new OwnFileSystem().identify(existing);
        List<Identity> there = agent.identify(existing);
        for (int i = 0; i < existing.size(); i++) {
            if (there.get(i).key().equals(here.get(i).key()) || there.get(i).equals(OwnFileSystem.UNKNOWN)) continue;
            Path found = Path.of(existing.get(i));
            boolean wasJustReplaced = !OwnFileSystem.identityOf(existing.get(i))
                    .key()
                    .equals(here.get(i).key());
            if (wasJustReplaced || isAgentsOwn(paths.get(i), agent)) continue;
            if (!isOnOneShare(found, here.get(i), there.get(i), agent)) throw differs(paths.get(i));
        }
    }

    /** Whether the path is accepted because the agent has the first of its names that the caller lacks. */
    boolean isAgentsOwn(Path path, FilesService agent) throws AgentException, IOException {
        Path existing = nearestExisting(path);
        if (agentsOwn == AgentsOwn.NONE || path.equals(existing) || ProcessPaths.isPerProcess(path)) return false;
        Path missing = existing.resolve(path.getName(existing.getNameCount()));
        if (!existsFor(agent, missing)) return false;
        return agentsOwn == AgentsOwn.ANY
                || !missing.equals(path)
                || mountsBelow(existing, agent).anyMatch(path.toString()::equals);
    }

    /** Two mounts are of one share if the agent sees a file that this process creates. On a read-only one, the stamps must do. */
    private static boolean isOnOneShare(Path path, Identity here, Identity there, FilesService agent)
            throws AgentException, IOException {
        if (there.equals(OwnFileSystem.MISSING) || !(here.isOnShare() || there.isOnShare())) return false;
        boolean isFolder = Files.isDirectory(path);
        if (!isFolder && !here.stamp().equals(there.stamp())) return false;
        String name = ".mount." + UUID.randomUUID() + ".part";
        Path probe = isFolder ? path.resolve(name) : path.resolveSibling(name);
        try {
            Files.createFile(probe);
        } catch (IOException e) {
            return here.stamp().equals(there.stamp());
        }
        try {
            return existsFor(agent, probe);
        } finally {
            Files.deleteIfExists(probe);
        }
    }

    private static boolean existsFor(FilesService agent, Path path) throws AgentException, IOException {
        return !agent.identify(List.of(path.toString())).contains(OwnFileSystem.MISSING);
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
