package dev.fileswarm.agent.cli;

import dev.fileswarm.agent.app.daemon.Agent;
import dev.fileswarm.agent.artifact.WriterKey;
import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.JoinEnvironment;
import dev.fileswarm.agent.cli.access.LimitOptions;
import dev.fileswarm.agent.cli.access.OwnAgent;
import dev.fileswarm.agent.cli.command.Command;
import dev.fileswarm.agent.cli.home.Config;
import dev.fileswarm.agent.cli.home.Home;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.cli.process.ExitStatus;
import dev.fileswarm.agent.cli.process.GlobalOptions;
import dev.fileswarm.agent.cli.process.Surroundings;
import dev.fileswarm.agent.content.store.Folders;
import dev.fileswarm.agent.service.error.AgentException;
import dev.fileswarm.protocol.name.PeerName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/**
 * Runs one command as a CI job, with the rights of the writer key in its environment.
 *
 * <p>The agent runs inside this process, so that it never outlives the job. With a join link the job is a new member with a temporary
 * home, so that parallel jobs share nothing, even under one account.
 */
@NullMarked
final class WriterJob implements AutoCloseable {
    private static final String JOIN_LINK = JoinEnvironment.LINK;
    /** The commands that use a writer's right to change or to read an artifact. */
    private static final Set<String> COMMANDS =
            Set.of("push", "tag", "rollout", "rollback", "get", "versions", "ls", "diff", "verify");
    /** The settings that describe the runner's network, and so apply to a temporary home too. */
    private static final List<String> NETWORK_SETTINGS = List.of(
            "bind",
            "host",
            "site",
            "port-range",
            "tcp-port",
            "udp-port",
            "proxy",
            "limit-up",
            "limit-down",
            "compression");

    private static final Duration SIGN_IN_TIMEOUT = Duration.ofSeconds(60);

    /** The caller's own home and options. */
    private final Invocation caller;

    private final Thread onSignal = new Thread(this::release, "end the job");
    /** Newest first. */
    private final Deque<AutoCloseable> resources = new ConcurrentLinkedDeque<>();

    private WriterJob(Invocation caller) {
        this.caller = caller;
        Runtime.getRuntime().addShutdownHook(onSignal);
    }

    static boolean runs(ParseResult parsed, Surroundings surroundings) {
        ParseResult command = parsed.subcommand();
        String secret = surroundings.environment().get(WriterKey.VARIABLE);
        if (command == null || secret == null) return false;
        String name = command.commandSpec().name();
        // CI systems set a missing secret to the empty string. Such a push must fail before it starts a background
        // agent.
        if (secret.isBlank())
            return name.equals("push") && surroundings.environment().containsKey(JOIN_LINK);
        return COMMANDS.contains(name);
    }

    /** Returns the exit status. */
    static int execute(ParseResult parsed, GlobalOptions options, Surroundings surroundings) {
        CommandLine command = parsed.asCommandLineList().getLast();
        try (Invocation caller = new Invocation(surroundings, options);
                WriterJob job = new WriterJob(caller)) {
            return job.run(parsed, command);
        } catch (IOException | AgentException | InterruptedException | CommandFailure e) {
            throw new CommandLine.ExecutionException(command, "cannot start the job", e);
        }
    }

    private int run(ParseResult parsed, CommandLine command) throws IOException, AgentException, InterruptedException {
        WriterKey key = writerKey();
        if (parsed.subcommand().hasMatchedOption("--background"))
            throw CommandFailure.usage(
                    "a job with " + WriterKey.VARIABLE + " leaves no agent running", "omit --background");
        boolean joins = !variable(JOIN_LINK).isBlank();
        Home home = joins ? temporaryHome() : ownHome();
        if (joins) {
            int status = join(home);
            if (status != ExitStatus.OK.code()) return status;
            resources.push(() -> deregister(home));
        }
        Invocation own = keep(in(home));
        Agent agent = keep(OwnAgent.start(own, own.member().requireName(), null, null, takeLimits(command), _ -> {}));
        agent.awaitOnline(SIGN_IN_TIMEOUT);
        agent.useWriterKey(key);
        agent.goOn();
        resources.push(() -> agent.finishListings().forEach(caller.output()::warn));
        keep(OwnAgent.serve(agent, own));
        command.<Command>getCommand().invocation().becomeJob(home);
        return new CommandLine.RunLast().execute(parsed);
    }

    private WriterKey writerKey() {
        try {
            return WriterKey.parse(variable(WriterKey.VARIABLE));
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(
                    "invalid " + WriterKey.VARIABLE + ": " + e.getMessage(),
                    Advice.of("copy the whole secret, or ask the owner to run: ")
                            .commandForOthers("writers ARTIFACT add NAME --new-key"));
        }
    }

    /** A running agent is never given the key, because it would keep the writer's rights after the job. */
    private Home ownHome() throws IOException {
        if (caller.member().name().isPresent() && !caller.agent().isRunning()) return caller.home();
        throw CommandFailure.usage(
                WriterKey.VARIABLE + " needs " + JOIN_LINK + ", or a registered home whose agent is stopped",
                Advice.of("for a link, ask the operator to run: ")
                        .commandForOthers("admin invite --ephemeral --uses unlimited --expires never"));
    }

    private Home temporaryHome() throws IOException {
        String parent = variable("TMPDIR").isEmpty() ? System.getProperty("java.io.tmpdir") : variable("TMPDIR");
        Home home = new Home(
                Files.createTempDirectory(caller.surroundings().resolve(Path.of(parent)), "fileswarm-job-"), null);
        resources.push(() -> Folders.deleteRecursively(home.folder()));
        Config.read(home, caller.surroundings().userHome()).set(networkSettings());
        return home;
    }

    private Map<String, String> networkSettings() {
        try {
            caller.home();
        } catch (CommandFailure noHomeFolder) {
            return Map.of();
        }
        Map<String, String> settings = new HashMap<>();
        for (String key : NETWORK_SETTINGS) caller.config().text(key).ifPresent(value -> settings.put(key, value));
        return Collections.unmodifiableMap(settings);
    }

    /** The name is random, so that jobs can run side by side. */
    private int join(Home home) {
        String name = "job-" + HexFormat.of().toHexDigits(new SecureRandom().nextInt());
        List<String> arguments = new ArrayList<>(home.words());
        if (caller.options().json) arguments.add("--json");
        arguments.addAll(
                List.of("--quiet", "join", "--name", name, "--", new JoinEnvironment(caller.surroundings()).link()));
        Surroundings surroundings = caller.surroundings();
        return Main.run(
                surroundings.with(surroundings.unseen().out(), surroundings.err(), surroundings.answers()), arguments);
    }

    private void deregister(Home home) throws IOException {
        try (Invocation leaving = in(home)) {
            PeerName self = leaving.member().requireName();
            leaving.member().write(tracker -> {
                tracker.deregister(self);
                return self;
            });
        }
    }

    private static LimitOptions takeLimits(CommandLine command) {
        for (Object mixin : command.getMixins().values()) {
            if (mixin instanceof LimitOptions limits) return limits.take();
        }
        return new LimitOptions();
    }

    private Invocation in(Home home) {
        Invocation invocation = caller.at(caller.surroundings());
        invocation.becomeJob(home);
        return invocation;
    }

    private String variable(String name) {
        return caller.surroundings().environment().getOrDefault(name, "");
    }

    private <T extends AutoCloseable> T keep(T resource) {
        resources.push(resource);
        return resource;
    }

    /** Synchronized, so that a signal does not end the process while the command's thread is still cleaning up. */
    private synchronized void release() {
        while (!resources.isEmpty()) {
            try {
                resources.pop().close();
            } catch (Exception e) {
                caller.output().warn("cannot clean up after the job: " + e.getMessage());
            }
        }
    }

    @Override
    public void close() {
        release();
        try {
            Runtime.getRuntime().removeShutdownHook(onSignal);
        } catch (IllegalStateException shuttingDown) {
            // The hook is running, and finds nothing to release.
        }
    }
}
