package dev.fileswarm.agent.cli.command.service;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.Leaving;
import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;

/** The life cycle of the agent's service. Installing and uninstalling are idempotent. */
final class Service {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    private final Unit unit;
    private final Systemctl systemctl;
    private final Invocation owner;

    /**
     * The service as systemd sees it.
     *
     * @param enabled whether it starts at boot
     * @param state systemd's ActiveState
     */
    record Status(String unit, boolean installed, boolean enabled, String state) {
        boolean isRunning() {
            return state.equals("active");
        }
    }

    /** Takes the unit, and an invocation whose home is the one that the unit runs. */
    Service(Unit unit, Invocation owner) {
        this.unit = unit;
        this.systemctl = unit.systemctl();
        this.owner = owner;
    }

    /** Enables the service, and starts it if systemd is running. An unchanged, running service is left alone. */
    void install() throws IOException, InterruptedException {
        requireName();
        boolean isOutdated = isOutdated();
        unit.enableManager();
        if (isOutdated) {
            Files.createDirectories(unit.file().getParent());
            UnitFiles.write(unit.file(), Unit.MARKER + unit.definition());
        }
        systemctl.reload();
        systemctl.enable();
        UnitFiles.forceLinks(unit);
        if (!systemctl.isBooted()) {
            owner.output()
                    .warn(
                            "systemd is not running, so the agent was not started; it starts when this machine boots with systemd");
        } else if (isOutdated || !systemctl.isActive()) {
            restart();
        }
    }

    /** Starts the service anew, and waits until its agent accepts commands. */
    void restart() throws IOException, InterruptedException {
        if (!isInstalled()) {
            throw new CommandFailure(
                    ErrorCode.NO_SERVICE, "the service is not installed", Advice.ofCommand("service install"));
        }
        systemctl.stop();
        // An agent that a command started in the background would hold the home's lock.
        if (Leaving.stopAgent(owner)) owner.output().note("stopped the background agent; the service replaces it");
        systemctl.start();
        awaitAgent();
    }

    /** Makes systemd read the unit again, and restarts the service if it is running. */
    void applyUnitChange() throws IOException, InterruptedException {
        systemctl.reload();
        if (systemctl.isActive()) restart();
    }

    /** Stops and disables the service, and returns whether it was installed. The home is kept. */
    boolean uninstall() throws IOException, InterruptedException {
        if (!isInstalled()) return false;
        systemctl.stop();
        systemctl.disable();
        if (isOwnFile()) Files.delete(unit.file());
        systemctl.reload();
        return true;
    }

    Status status() throws IOException, InterruptedException {
        if (!isInstalled()) return new Status(unit.name(), false, false, "inactive");
        return new Status(unit.name(), true, systemctl.isEnabled(), systemctl.state());
    }

    private boolean isInstalled() {
        return unit.isProvided() || Files.exists(unit.file());
    }

    private boolean isOwnFile() throws IOException {
        if (!Files.isRegularFile(unit.file())) return false;
        String text = Files.readString(unit.file());
        // A power cut can leave the file of an earlier release empty. Above a package's unit, an empty file is a mask.
        return text.startsWith(Unit.MARKER) || (text.isEmpty() && !unit.isProvided());
    }

    /** Returns whether the unit file needs to be written. One that an administrator wrote is used as it is. */
    private boolean isOutdated() throws IOException {
        if (isInstalled() && !isOwnFile()) return false;
        String wanted = Unit.MARKER + unit.definition();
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
            if (!systemctl.isActive()) throw notStarted("the agent exited");
            if (System.nanoTime() - deadlineNanos > 0) throw notStarted("the agent does not answer");
            Thread.sleep(POLL_INTERVAL);
        }
    }

    private CommandFailure notStarted(String why) {
        return new CommandFailure(
                ErrorCode.SERVICE_FAILED, unit.name() + " is installed but did not start", why, systemctl.logCommand());
    }
}
