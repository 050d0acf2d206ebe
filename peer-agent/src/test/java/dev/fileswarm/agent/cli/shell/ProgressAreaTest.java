package dev.fileswarm.agent.cli.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jline.terminal.Size;
import org.jline.terminal.impl.LineDisciplineTerminal;
import org.jline.utils.InfoCmp.Capability;
import org.jline.utils.ScreenTerminal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The progress area shares one cursor with the prompt and with the output of commands. The screen is an emulated terminal. */
class ProgressAreaTest {
    private static final int COLUMNS = 20;
    private static final int ROWS = 10;

    /** How long the cursor stays in the progress area, so that another thread would write there if it could. */
    private static final Duration PAUSE = Duration.ofMillis(150);

    private final ScreenTerminal screen = new ScreenTerminal(COLUMNS, ROWS);
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicReference<Callable<?>> whenCursorLeaves = new AtomicReference<>();
    private LineDisciplineTerminal terminal;
    private TerminalConsole console;

    @BeforeEach
    void showProgress(@TempDir Path folder) throws IOException {
        OutputStream toScreen = new OutputStream() {
            @Override
            public void write(int character) {
                screen.write(Character.toString(character));
            }
        };
        terminal = new LineDisciplineTerminal("test", "screen", toScreen, UTF_8) {
            @Override
            public boolean puts(Capability capability, Object... parameters) {
                boolean isSupported = super.puts(capability, parameters);
                Callable<?> action = capability == Capability.cursor_address ? whenCursorLeaves.getAndSet(null) : null;
                if (action != null) {
                    flush();
                    var _ = threads.submit(action);
                    LockSupport.parkNanos(PAUSE.toNanos());
                }
                return isSupported;
            }
        };
        terminal.setSize(Size.of(COLUMNS, ROWS));
        console = TerminalConsole.on(terminal, Files.createFile(folder.resolve("history")), (_, _) -> List.of());
        console.showProgress(List.of("film 50 %"));
    }

    @AfterEach
    void close() {
        threads.shutdownNow();
        console.close();
    }

    @Test
    void keys_typed_while_the_area_disappears_are_shown_at_the_prompt() throws Exception {
        Future<Typed> line = prompt();
        whenCursorLeaves.set(() -> type("wh"));

        console.showProgress(List.of());

        awaitScreen("ben> wh");
        type("o\r");
        assertThat(line.get()).isEqualTo(new Typed.Line("who"));
        awaitScreen("ben> who");
    }

    @Test
    void output_of_a_command_stays_out_of_the_area() throws Exception {
        whenCursorLeaves.set(() -> console.out().append("anna online\n"));

        console.showProgress(List.of("film 60 %"));

        awaitScreen("anna online", "film 60 %");
    }

    @Test
    void a_notice_between_two_prompts_stays_out_of_the_area() throws Exception {
        whenCursorLeaves.set(Executors.callable(() -> console.printAbove("anna: hello")));

        console.showProgress(List.of("film 60 %"));

        awaitScreen("anna: hello", "film 60 %");
    }

    @Test
    void a_wrapped_line_is_shown_once_when_the_area_changes_its_height() throws Exception {
        var _ = prompt();
        type("message anna a-long-text");
        awaitScreen("ben> message anna a-", "long-text", "film 50 %");

        console.showProgress(List.of());
        type("!");
        awaitScreen("ben> message anna a-", "long-text!");

        console.showProgress(List.of("one 1 %", "two 2 %"));
        awaitScreen("ben> message anna a-", "long-text!", "one 1 %", "two 2 %");

        console.showProgress(List.of("two 3 %"));
        awaitScreen("ben> message anna a-", "long-text!", "two 3 %");
    }

    private Future<Typed> prompt() throws InterruptedException {
        Future<Typed> line = threads.submit(() -> console.readCommand("ben> "));
        awaitScreen("ben>", "film 50 %");
        return line;
    }

    private Void type(String keys) throws IOException {
        terminal.processInputBytes(keys.getBytes(UTF_8));
        return null;
    }

    private void awaitScreen(String... expected) throws InterruptedException {
        long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        while (!rowsWithText().equals(List.of(expected))) {
            if (System.nanoTime() > deadline) assertThat(rowsWithText()).containsExactly(expected);
            screen.waitDirty(100);
        }
    }

    private List<String> rowsWithText() {
        synchronized (screen) {
            return screen.toString()
                    .lines()
                    .map(String::stripTrailing)
                    .filter(row -> !row.isEmpty())
                    .toList();
        }
    }
}
