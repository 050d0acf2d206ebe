package dev.fileswarm.agent.service.error;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.content.store.StoreException;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class DiskProblemsTest {
    @Test
    void a_semicolon_in_a_path_is_not_taken_for_the_start_of_advice() {
        Path path = Path.of("/data/draft; final/film.mkv");

        AgentException failure = DiskProblems.of(StoreException.of(new NoSuchFileException("film.mkv"), "open", path));

        assertThat(failure).hasMessage("cannot open " + path + ": no such file or folder");
        assertThat(failure.advice().text()).isEmpty();
    }

    @Test
    @Needs(Ability.POSIX_NAMES)
    void the_advice_of_the_store_stays_apart_from_the_message() {
        Path path = Path.of("/data/film.mkv");

        AgentException failure =
                DiskProblems.of(StoreException.of(new AccessDeniedException("film.mkv"), "open", path));

        assertThat(failure.is(ErrorCode.NO_PERMISSION)).isTrue();
        assertThat(failure).hasMessage("cannot open /data/film.mkv: permission denied");
        assertThat(failure.advice().text()).isEqualTo("check its owner and permissions, or choose another folder");
    }
}
