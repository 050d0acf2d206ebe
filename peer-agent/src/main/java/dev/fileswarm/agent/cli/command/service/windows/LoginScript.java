package dev.fileswarm.agent.cli.command.service.windows;

import dev.fileswarm.agent.base.layout.HomeFile;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.access.Leaving;
import dev.fileswarm.agent.cli.command.service.manager.Installation;
import dev.fileswarm.agent.cli.command.service.manager.ServiceManager;
import dev.fileswarm.agent.cli.command.service.manager.Unit;
import dev.fileswarm.agent.platform.win32.RunKey;
import dev.fileswarm.protocol.WindowsArguments;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The agent of one home, started at each login by a batch file that the {@code Run} key names. The key's own command may have only 260
 * characters, and cannot set variables.
 *
 * <p>Windows does not supervise the agent, so the service is active whenever the home's agent runs.
 */
public final class LoginScript implements Unit, ServiceManager {
    private final Invocation invocation;
    private final Installation installation;
    private final RunKey key;

    public LoginScript(Invocation invocation, Installation installation) {
        this.invocation = invocation;
        this.installation = installation;
        this.key = new RunKey("fileswarm-agent"
                + Unit.nameSuffix(invocation.home(), invocation.surroundings().userHome()));
    }

    @Override
    public String name() {
        return key.name();
    }

    @Override
    public Path file() {
        return invocation.surroundings().userHome().resolve("AppData", "Local", "Fileswarm", name() + ".cmd");
    }

    @Override
    public boolean isProvided() {
        return false;
    }

    @Override
    public String marker() {
        return "@rem Written by \"fileswarm service install\". To keep changes of your own, delete this line.\r\n";
    }

    /** {@code cmd.exe} reads each line in the console's code page, so the script first selects UTF-8. */
    @Override
    public String definition() {
        List<String> lines = new ArrayList<>(List.of("@echo off", "chcp 65001 >nul"));
        installation.userServiceVariables().forEach((name, value) -> lines.add("set \"" + name + "=" + value + "\""));
        List<String> words = new ArrayList<>(List.of(installation.launcher().toString(), "service", "restart"));
        words.addAll(invocation.home().words());
        lines.add(WindowsArguments.join(words));
        return String.join("\r\n", lines).replace("%", "%%") + "\r\n";
    }

    @Override
    public ServiceManager manager() {
        return this;
    }

    @Override
    public void enableManager() {}

    @Override
    public String startsAt() {
        return "login";
    }

    @Override
    public boolean isBooted() {
        return true;
    }

    @Override
    public boolean isEnabled() {
        return key.isEnabled();
    }

    @Override
    public String state() throws IOException {
        return invocation.agent().isRunning() ? "active" : "inactive";
    }

    @Override
    public void reload() {}

    @Override
    public void enable(Path file) throws IOException {
        key.set("\"" + file + "\"");
    }

    @Override
    public void disable() throws IOException {
        key.delete();
    }

    @Override
    public void start(Path file) throws IOException, InterruptedException {
        invocation.agent().start();
    }

    @Override
    public void stop() throws IOException, InterruptedException {
        Leaving.stopAgent(invocation);
    }

    @Override
    public String logCommand() {
        return "type " + ShellWord.of(invocation.home().file(HomeFile.AGENT_LOG));
    }
}
