package dev.fileswarm.agent.base.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class FatalErrorsTest {
    @Test
    void onlyErrorsThatNeedANewProcessAreFatal() {
        assertThat(FatalErrors.isFatal(new IllegalStateException(new OutOfMemoryError())))
                .isTrue();
        assertThat(FatalErrors.isFatal(new NoClassDefFoundError())).isTrue();
        assertThat(FatalErrors.isFatal(new StackOverflowError())).isFalse();
        assertThat(FatalErrors.isFatal(new InternalError("fault in a mapped file")))
                .isFalse();
    }

    @Test
    void inASharedJvmTheLoopIsRestartedInstead() {
        AtomicInteger runs = new AtomicInteger();
        Supervisor.Loop loop = () -> {
            if (runs.incrementAndGet() == 1) throw new OutOfMemoryError();
        };

        Supervisor.run(loop, new HandSetClock(), _ -> {});

        assertThat(runs).hasValue(2);
    }
}
