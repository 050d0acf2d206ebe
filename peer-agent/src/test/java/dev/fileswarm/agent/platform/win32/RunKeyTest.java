package dev.fileswarm.agent.platform.win32;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunKeyTest {
    private static final int NOT_FOUND = 2;
    private static final String APPROVALS = "\\Explorer\\StartupApproved\\Run";

    private final StandInDlls windows = new StandInDlls();
    private final RunKey key = new RunKey(windows, "agent");

    /** An approval of -1 is missing. */
    @ParameterizedTest
    @CsvSource({
        "true, -1, true",
        "true, 2, true",
        "true, 6, true",
        "true, 3, false",
        "true, 7, false",
        "false, 2, false"
    })
    void a_command_that_task_manager_has_disabled_is_not_enabled(boolean exists, byte approval, boolean isEnabled) {
        windows.answer("RegGetValueW", arguments -> {
            if (!arguments.get(1).toString().endsWith(APPROVALS)) return exists ? 0 : NOT_FOUND;
            if (approval < 0) return NOT_FOUND;
            ((MemorySegment) arguments.get(5)).set(ValueLayout.JAVA_BYTE, 0, approval);
            return 0;
        });

        assertThat(key.isEnabled()).isEqualTo(isEnabled);
    }

    @Test
    void setting_and_deleting_the_command_remove_its_approval() throws IOException {
        windows.answer("RegDeleteKeyValueW", _ -> NOT_FOUND);

        key.set("agent.cmd");
        assertThat(windows.calls().getLast()).startsWith("RegDeleteKeyValueW").endsWith(APPROVALS + ", agent]");
        key.delete();
        assertThat(windows.calls()).hasSize(4);
        assertThat(windows.calls().getLast()).startsWith("RegDeleteKeyValueW").endsWith(APPROVALS + ", agent]");
    }
}
