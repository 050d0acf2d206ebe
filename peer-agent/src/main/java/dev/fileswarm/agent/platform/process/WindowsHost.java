package dev.fileswarm.agent.platform.process;

import java.util.Optional;

/** Identifies a host by a process, as on macOS. Windows has no mounts that differ between processes. */
final class WindowsHost extends PosixHost {
    static final Host INSTANCE = new WindowsHost();

    @Override
    public Optional<String> name() {
        return Optional.ofNullable(System.getenv("COMPUTERNAME"));
    }

    @Override
    public Optional<String> mountsId() {
        return Optional.of("windows");
    }
}
