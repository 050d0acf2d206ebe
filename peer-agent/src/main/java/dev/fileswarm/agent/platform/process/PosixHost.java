package dev.fileswarm.agent.platform.process;

import dev.fileswarm.agent.platform.Utility;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Identifies a host by a process that runs on it: another host has no process with the same pid and start time. The name would not do,
 * because a Mac changes it with the network.
 */
class PosixHost implements Host {
    static final Host INSTANCE = new PosixHost();

    private static final Pattern LOOPBACK_ID = Pattern.compile("process ([0-9]{1,18}) [0-9]+");

    @Override
    public Optional<String> name() {
        return Utility.run("uname", "-n").flatMap(lines -> lines.stream().findFirst());
    }

    @Override
    public Optional<String> loopbackId() {
        return idOf(ProcessHandle.current());
    }

    @Override
    public boolean sharesLoopbackWith(String loopbackId) {
        Matcher id = LOOPBACK_ID.matcher(loopbackId);
        return id.matches()
                && ProcessHandle.of(Long.parseLong(id.group(1)))
                        .flatMap(PosixHost::idOf)
                        .equals(Optional.of(loopbackId));
    }

    private static Optional<String> idOf(ProcessHandle process) {
        return process.info().startInstant().map(start -> "process " + process.pid() + " " + start.toEpochMilli());
    }

    /** Without namespaces, only the root folder can differ. */
    @Override
    public Optional<String> mountsId() {
        try {
            return Optional.ofNullable(Files.readAttributes(Path.of("/"), BasicFileAttributes.class)
                            .fileKey())
                    .map(root -> "root " + root);
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
