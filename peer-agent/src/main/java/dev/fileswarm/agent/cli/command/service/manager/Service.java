package dev.fileswarm.agent.cli.command.service.manager;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.Leaving;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;

/** The life cycle of the agent's service. Installing and uninstalling are idempotent. */
public final class Service {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final Unit unit;
    private final ServiceManager manager;
    private final Invocation owner;

    /**
     * The service as its manager sees it.
     *
     * @param enabled whether it starts by itself
     * @param state see {@link ServiceManager#state()}
     */
    public record Status(String unit, boolean installed, boolean enabled, String state) {
        public boolean isRunning() {
            return state.equals("active");
        }
    }

    /** Takes the unit, and an invocation whose home is the one that the unit runs. */
    public Service(Unit unit, Invocation owner) {
        this.unit = unit;
        this.manager = unit.manager();
        this.owner = owner;
    }

    /** Enables the service, and starts it if its manager is running. An unchanged, running service is left alone. */
    public void install() throws IOException, InterruptedException {
        requireName();
        boolean isOutdated = isOutdated();
        unit.enableManager();
        if (isOutdated) {
            String text = unit.marker() + unit.definition();
            Files.createDirectories(unit.file().getParent());
            UnitFiles.write(unit.file(), text);
        }
        manager.reload();
        manager.enable(unit.file());
        if (!manager.isBooted()) {
            owner.output()
                    .warn(
                            "systemd is not running, so the agent was not started; it starts when this machine boots with systemd");
        } else if (isOutdated || !manager.isActive()) {
            restart();
        }
    }

    /** Starts the service anew, and waits until its agent accepts commands. */
    public void restart() throws IOException, InterruptedException {
        if (!isInstalled()) {
            throw new CommandFailure(
                    ErrorCode.NO_SERVICE, "the service is not installed", Advice.ofCommand("service install"));
        }
        manager.requireStartable();
        manager.stop();
        // An agent that a command started in the background would hold the home's lock.
        if (Leaving.stopAgent(owner)) owner.output().note("stopped the background agent; the service replaces it");
        manager.start(unit.file());
        awaitAgent();
    }

    /** Makes the manager read the unit again, and restarts the service if it is running. */
    public void applyUnitChange() throws IOException, InterruptedException {
        manager.reload();
        if (manager.isActive()) restart();
    }

    /** Stops and disables the service, and returns whether it was installed. The home is kept. */
    public boolean uninstall() throws IOException, InterruptedException {
        if (!isInstalled()) return false;
        manager.stop();
        manager.disable();
        if (isOwnFile()) Files.delete(unit.file());
        manager.reload();
        return true;
    }

    public Status status() throws IOException, InterruptedException {
        if (!isInstalled()) return new Status(unit.name(), false, false, "inactive");
        return new Status(unit.name(), true, manager.isEnabled(), manager.state());
    }

    /** Returns one line for a person. */
    public String describe(Status status) {
        if (!status.installed()) return status.unit() + " is not installed";
        return "%s is %s and %s at %s"
                .formatted(
                        status.unit(),
                        status.state(),
                        status.enabled() ? "starts" : "does not start",
                        manager.startsAt());
    }

    public boolean isInstalled() {
        return unit.isProvided() || Files.exists(unit.file());
    }

    private boolean isOwnFile() throws IOException {
        if (!Files.isRegularFile(unit.file())) return false;
        // Not readString, which fails on a property list that a tool has converted to the binary format.
        String text = new String(Files.readAllBytes(unit.file()), StandardCharsets.UTF_8);
        // A power cut can leave the file of an earlier release empty. Above a package's unit, an empty file is a mask.
        return text.startsWith(unit.marker()) || (text.isEmpty() && !unit.isProvided());
    }

    /** Returns whether the unit file needs to be written. One that an administrator wrote is used as it is. */
    private boolean isOutdated() throws IOException {
        if (isInstalled() && !isOwnFile()) return false;
        String wanted = unit.marker() + unit.definition();
        return !isOwnFile() || !Files.readString(unit.file()).equals(wanted);
    }

    private void requireName() {
        if (owner.config().name().isPresent()) return;
        throw new CommandFailure(
                ErrorCode.NOT_JOINED,
                owner.home().folder() + " has not joined a tracker",
                "the service needs a name",
                Advice.ofCommand("join 'LINK' --name NAME"));
    }

    private void awaitAgent() throws IOException, InterruptedException {
        long deadlineNanos = System.nanoTime() + START_TIMEOUT.toNanos();
        while (!owner.agent().isRunning()) {
            if (!manager.isActive()) throw notStarted("the agent exited");
            if (System.nanoTime() - deadlineNanos > 0) throw notStarted("the agent does not answer");
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private CommandFailure notStarted(String why) {
        return new CommandFailure(
                ErrorCode.SERVICE_FAILED, unit.name() + " is installed but did not start", why, manager.logCommand());
    }
}
