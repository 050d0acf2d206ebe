package dev.fileswarm.agent.cli.command.admin;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.Trackers;
import dev.fileswarm.agent.cli.home.Tilde;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.service.error.ErrorCode;
import dev.fileswarm.agent.tracker.MemberClient;
import dev.fileswarm.agent.tracker.TrackerClient;
import dev.fileswarm.agent.tracker.http.CallPolicy;
import dev.fileswarm.agent.tracker.http.ProblemCode;
import dev.fileswarm.agent.tracker.http.TrackerAddress;
import dev.fileswarm.agent.tracker.http.TrackerProblemException;
import dev.fileswarm.agent.tracker.http.TrackerProxy;
import dev.fileswarm.agent.tracker.http.TrackerUnreachableException;
import dev.fileswarm.agent.tracker.machine.Machine;
import dev.fileswarm.protocol.SavedText;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the operator token and its tracker, and connects on first use. A token that the user did not name is sent only to the
 * tracker whose folder it is in.
 */
final class Operator implements AutoCloseable {
    private static final String VARIABLE = "FILESWARM_OPERATOR_TOKEN";
    private static final int MAX_TOKEN_FILE_BYTES = 1_024;
    private static final String ADVICE =
            "on the tracker's machine, use its account (or sudo) and --data DIR; elsewhere, set " + VARIABLE
                    + " to the content of the file operator-token in that folder";

    private final Invocation invocation;
    private final @Nullable Path tokenFile;
    private final @Nullable TrackerFolder folder;
    private @Nullable TrackerClient tracker;

    Operator(Invocation invocation, @Nullable Path tokenFile, @Nullable Path dataFolder) {
        Surroundings surroundings = invocation.surroundings();
        this.invocation = invocation;
        this.tokenFile = tokenFile;
        this.folder = dataFolder == null
                ? null
                : new TrackerFolder(surroundings.resolve(Tilde.expand(dataFolder, surroundings)));
    }

    static CommandFailure rejected() {
        return new CommandFailure(
                ErrorCode.OPERATOR_TOKEN_WRONG,
                "the tracker rejected the operator token",
                "it belongs to another cluster, or has been replaced",
                ADVICE);
    }

    MemberClient client() throws IOException {
        return new MemberClient(tracker());
    }

    Optional<Machine.Details> find(PeerName name) throws IOException {
        try {
            return Optional.of(client().member(name));
        } catch (TrackerProblemException e) {
            if (e.is(ProblemCode.UNKNOWN_PEER)) return Optional.empty();
            throw e;
        }
    }

    Machine.Details require(PeerName name) throws IOException {
        return find(name)
                .orElseThrow(() -> new CommandFailure(
                        ErrorCode.UNKNOWN_PEER,
                        "no machine is named " + name,
                        Advice.ofCommand("admin members --all")));
    }

    TrackerClient tracker() throws IOException {
        if (tracker != null) return tracker;
        TrackerFolder local = folder != null ? folder : usualFolder();
        String token = token(local);
        if (local != null && !invocation.trackers().isNamed()) requireStarted(local);
        List<TrackerAddress> own = local == null ? List.of() : local.addresses();
        boolean isOverridden = folder != null && invocation.options().tracker != null;
        TrackerClient opened = own.isEmpty() || isOverridden
                ? invocation.tracker()
                : new TrackerClient(
                        List.of(own.getFirst()),
                        TrackerProxy.DIRECT.trusting(invocation.surroundings().environment()),
                        CallPolicy.QUICK,
                        invocation::tellRetry);
        tracker = opened;
        try {
            opened.info();
        } catch (TrackerUnreachableException e) {
            if (local == null || isOverridden) throw e;
            throw local.notReady(String.valueOf(e.getMessage()));
        }
        opened.useToken(token);
        return opened;
    }

    @Override
    public void close() {
        if (tracker != null) tracker.close();
    }

    private static void requireStarted(TrackerFolder local) throws IOException {
        if (local.isStarting()) throw local.notReady("it has not written its address there");
    }

    private @Nullable TrackerFolder usualFolder() throws IOException {
        Trackers.Choice chosen = invocation.trackers();
        for (TrackerFolder usual : TrackerFolder.usual(invocation.surroundings(), invocation.home())) {
            if (!chosen.isNamed() || usual.isAt(chosen.addresses().getFirst())) return usual;
        }
        return null;
    }

    private String token(@Nullable TrackerFolder local) throws IOException {
        Surroundings surroundings = invocation.surroundings();
        if (Path.of("-").equals(tokenFile)) return read(surroundings.in(), "standard input");
        if (tokenFile != null) return read(surroundings.resolve(Tilde.expand(tokenFile, surroundings)));
        String variable = surroundings.environment().getOrDefault(VARIABLE, "");
        if (folder == null && !variable.isBlank()) return validated(variable, VARIABLE);
        if (local != null && Files.notExists(local.tokenFile())) {
            throw new CommandFailure(
                    ErrorCode.NO_SUCH_FILE,
                    "no such file: " + local.tokenFile(),
                    Advice.toRepeat("check --data; if the tracker is still starting, repeat the command"));
        }
        if (local != null) return read(local.tokenFile());
        for (TrackerFolder usual : TrackerFolder.usual(surroundings, invocation.home())) requireStarted(usual);
        throw new CommandFailure(
                ErrorCode.OPERATOR_TOKEN_REQUIRED,
                "admin needs the tracker's operator token",
                "no matching tracker folder can be read here, or the tracker is still starting",
                ADVICE);
    }

    private static String read(Path file) throws IOException {
        if (Files.isDirectory(file))
            throw CommandFailure.usage(file + " is a folder", "name a data folder with --data");
        try (InputStream in = Files.newInputStream(file)) {
            return read(in, file.toString());
        }
    }

    private static String read(InputStream in, String source) throws IOException {
        return validated(new SavedText(in.readNBytes(MAX_TOKEN_FILE_BYTES), StandardCharsets.UTF_8).lenient(), source);
    }

    private static String validated(String text, String source) {
        if (text.strip().matches("[A-Za-z0-9._~+/=-]{1,128}")) return text.strip();
        throw CommandFailure.usage(source + " does not hold an operator token", ADVICE);
    }
}
