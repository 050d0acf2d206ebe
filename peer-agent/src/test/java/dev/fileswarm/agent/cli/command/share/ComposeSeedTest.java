package dev.fileswarm.agent.cli.command.share;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.cli.CommandLineRunner.Ran;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A finding of the review would end the seed of docker-compose.yml at each start. */
@Tag("slow")
@Tag("offers")
class ComposeSeedTest extends TwoWritersFixture {
    @Test
    void the_default_folder_can_be_offered() throws Exception {
        Path root = Path.of("..").toRealPath();
        String seeded = Pattern.compile("FILESWARM_SEED:-([^}]+)")
                .matcher(Files.readString(root.resolve("docker-compose.yml")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);

        Ran offer = anna.run("offer", root.resolve(seeded).toString());

        assertThat(offer.status()).as(offer.err()).isZero();
    }
}
