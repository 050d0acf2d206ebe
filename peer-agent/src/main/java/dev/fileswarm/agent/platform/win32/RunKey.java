package dev.fileswarm.agent.platform.win32;

import java.io.IOException;

/** One value of the account's {@code Run} key, whose commands Windows runs at each login. */
public record RunKey(String name) {
    private static final String KEY = "Software\\Microsoft\\Windows\\CurrentVersion\\Run";
    /** A handle that is extended by its sign. */
    private static final int HKEY_CURRENT_USER = 0x8000_0001;

    private static final int REG_SZ = 1;
    private static final int ANY_TYPE = 0xffff;
    private static final int NOT_FOUND = 2;

    public boolean exists() {
        try (Win32 windows = new Win32()) {
            return (int) windows.call("RegGetValueW", HKEY_CURRENT_USER, KEY, name, ANY_TYPE, 0, 0, 0) == 0;
        }
    }

    public void set(String command) throws IOException {
        try (Win32 windows = new Win32()) {
            int bytes = (command.length() + 1) * Character.BYTES;
            require(windows, (int)
                    windows.call("RegSetKeyValueW", HKEY_CURRENT_USER, KEY, name, REG_SZ, command, bytes));
        }
    }

    public void delete() throws IOException {
        try (Win32 windows = new Win32()) {
            int status = (int) windows.call("RegDeleteKeyValueW", HKEY_CURRENT_USER, KEY, name);
            if (status != NOT_FOUND) require(windows, status);
        }
    }

    private static void require(Win32 windows, int status) throws IOException {
        if (status != 0) throw new IOException("cannot change HKCU\\" + KEY + ": " + windows.describe(status));
    }
}
