package dev.fileswarm.agent.platform.win32;

/** The libraries of Windows. Tests on other systems have a stand-in. Thread-safe. */
public interface Dlls {
    /** Loads the libraries at its first call. */
    Dlls SYSTEM = SystemDlls::call;

    /**
     * The outcome of a call.
     *
     * @param value if the function returns 32 bits, the upper half is undefined
     */
    record Result(long value, int lastError) {}

    /** Takes numbers, memory, texts and paths. A text or a path is valid only during the call. */
    Result call(String function, Object... arguments);
}
