package dev.fileswarm.tracker.platform;

/** Tells where the process's output goes, so that the tracker can decide which secrets to print. In doubt, an answer withholds them. */
public interface StandardStreams {
    int STDOUT = 1;
    int STDERR = 2;

    static StandardStreams current() {
        return of(Platform.current());
    }

    static StandardStreams of(Platform platform) {
        return switch (platform) {
            case LINUX -> new LinuxStandardStreams();
            case POSIX, WINDOWS -> new PosixStandardStreams();
        };
    }

    /** Whether standard output is known to be a terminal. */
    boolean isOutputTerminal();

    /** Whether the stream may go to systemd's journal, which other accounts read and log collectors copy. */
    boolean mayReachJournal(int descriptor);
}
