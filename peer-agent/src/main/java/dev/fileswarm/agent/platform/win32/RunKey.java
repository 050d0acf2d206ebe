package dev.fileswarm.agent.platform.win32;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.MemorySegment;

/**
 * One value of the account's {@code Run} key, whose commands Windows runs at each login.
 *
 * <p>Task Manager and Settings disable a command by a value of the same name under {@code StartupApproved}, whose first byte is then odd.
 * Microsoft does not document that format, so any other value counts as enabled.
 */
public record RunKey(Dlls dlls, String name) {
    private static final String KEY = "Software\\Microsoft\\Windows\\CurrentVersion\\Run";
    private static final String APPROVALS =
            "Software\\Microsoft\\Windows\\CurrentVersion\\Explorer\\StartupApproved\\Run";
    /** A handle that is extended by its sign. */
    private static final int HKEY_CURRENT_USER = 0x8000_0001;

    private static final int REG_SZ = 1;
    private static final int ANY_TYPE = 0xffff;
    private static final int NOT_FOUND = 2;

    private static final int ONLY_BINARY = 0x8;
    private static final int MAX_APPROVAL_BYTES = 64;

    public RunKey(String name) {
        this(Dlls.SYSTEM, name);
    }

    /** Whether Windows runs the command at the next login. */
    public boolean isEnabled() {
        try (Win32 windows = new Win32(dlls)) {
            if ((int) windows.call("RegGetValueW", HKEY_CURRENT_USER, KEY, name, ANY_TYPE, 0, 0, 0) != 0) return false;
            MemorySegment approval = windows.allocate(MAX_APPROVAL_BYTES);
            MemorySegment size = windows.allocate(Integer.BYTES);
            size.set(JAVA_INT, 0, MAX_APPROVAL_BYTES);
            int status = (int)
                    windows.call("RegGetValueW", HKEY_CURRENT_USER, APPROVALS, name, ONLY_BINARY, 0, approval, size);
            return status != 0 || (approval.get(JAVA_BYTE, 0) & 1) == 0;
        }
    }

    /** Also enables a command that the user has disabled. */
    public void set(String command) throws IOException {
        try (Win32 windows = new Win32(dlls)) {
            int bytes = (command.length() + 1) * Character.BYTES;
            require(windows, KEY, (int)
                    windows.call("RegSetKeyValueW", HKEY_CURRENT_USER, KEY, name, REG_SZ, command, bytes));
            deleteIn(windows, APPROVALS);
        }
    }

    public void delete() throws IOException {
        try (Win32 windows = new Win32(dlls)) {
            deleteIn(windows, KEY);
            deleteIn(windows, APPROVALS);
        }
    }

    private void deleteIn(Win32 windows, String key) throws IOException {
        int status = (int) windows.call("RegDeleteKeyValueW", HKEY_CURRENT_USER, key, name);
        if (status != NOT_FOUND) require(windows, key, status);
    }

    private static void require(Win32 windows, String key, int status) throws IOException {
        if (status != 0) throw new IOException("cannot change HKCU\\" + key + ": " + windows.describe(status));
    }
}
