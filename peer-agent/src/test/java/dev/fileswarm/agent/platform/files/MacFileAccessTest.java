package dev.fileswarm.agent.platform.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.agent.platform.libc.LibSystem;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The calls to macOS, as its {@code acl(3)} and {@code access(2)} describe them. */
class MacFileAccessTest {
    private static final Path OLD = Path.of("old");
    private static final Path NEW = Path.of("new");

    private final List<String> calls = new ArrayList<>();

    /** Any other call returns zero. */
    private final Map<String, Long> results = new HashMap<>();

    private final FileAccess access = new MacFileAccess((function, arguments) -> {
        calls.add(function + Arrays.toString(arguments));
        return results.getOrDefault(calls.getLast(), 0L);
    });

    @Test
    void the_list_of_the_replaced_file_is_set_and_freed() throws IOException {
        results.put("acl_get_link_np[old, 256]", 7L);

        assertThat(access.copyAccessList(OLD, NEW)).isTrue();
        assertThat(calls).endsWith("acl_set_link_np[new, 256, 7]", "acl_free[7]");

        results.put("acl_set_link_np[new, 256, 7]", -1L);
        assertThat(access.copyAccessList(OLD, NEW)).isFalse();
    }

    @Test
    void an_inherited_list_is_emptied_if_the_replaced_file_has_none() throws IOException {
        assertThat(access.copyAccessList(OLD, NEW)).isTrue();
        assertThat(calls).hasSize(2).allMatch(call -> call.startsWith("acl_get"));

        results.putAll(Map.of("acl_get_link_np[new, 256]", 8L, "acl_init[0]", 9L));
        assertThat(access.copyAccessList(OLD, NEW)).isTrue();
        assertThat(calls).containsSubsequence("acl_free[8]", "acl_set_link_np[new, 256, 9]", "acl_free[9]");
    }

    @Test
    void a_list_that_denies_deletion_is_not_copied(@TempDir Path folder) throws IOException {
        Path locked = Files.createFile(folder.resolve("locked"));
        results.putAll(Map.of("acl_get_link_np[" + locked + ", 256]", 7L, "access[" + locked + ", 4096]", -1L));

        assertThatThrownBy(() -> access.copyAccessList(locked, NEW)).isInstanceOf(AccessDeniedException.class);
        assertThat(calls).endsWith("acl_free[7]").noneMatch(call -> call.startsWith("acl_set"));
    }

    @Test
    @Needs(Ability.POSIX_PROGRAMS)
    void paths_and_numbers_reach_a_real_c_library(@TempDir Path folder) throws IOException {
        LibSystem system = new LibSystem.Linked();
        Path file = Files.createFile(folder.resolve("日本"));

        assertThat((int) system.call("access", file, /* F_OK */ 0)).isZero();
        assertThat((int) system.call("access", file, /* X_OK */ 1)).isEqualTo(-1);
    }
}
