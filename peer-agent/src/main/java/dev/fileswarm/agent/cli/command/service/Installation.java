package dev.fileswarm.agent.cli.command.service;

import dev.fileswarm.agent.cli.process.CommandFailure;
import dev.fileswarm.agent.service.error.ErrorCode;
import java.nio.file.Path;
import java.util.Properties;
import org.jspecify.annotations.Nullable;

/**
 * Where this program is installed, as its launcher reports it.
 *
 * @param packageFolder the package's top folder, or null in a source checkout
 */
record Installation(Path launcher, @Nullable Path packageFolder, Path javaHome) {
    static Installation of(Properties system) {
        String launcher = system.getProperty("fileswarm.launcher");
        if (launcher == null) {
            throw new CommandFailure(
                    ErrorCode.NO_LAUNCHER,
                    "cannot find the launcher",
                    "the agent's jar was started directly",
                    "run the bin/fileswarm of a package, or the ./fileswarm of a checkout");
        }
        String top = system.getProperty("fileswarm.package");
        return new Installation(
                Path.of(launcher), top == null ? null : Path.of(top), Path.of(system.getProperty("java.home")));
    }

    /** Returns the unit file's line that names this Java, or an empty string if the package has its own. */
    String javaVariable() {
        boolean hasOwnRuntime = packageFolder != null && javaHome.startsWith(packageFolder);
        return hasOwnRuntime ? "" : UnitSyntax.variable("FILESWARM_JAVA_HOME", javaHome.toString());
    }
}
