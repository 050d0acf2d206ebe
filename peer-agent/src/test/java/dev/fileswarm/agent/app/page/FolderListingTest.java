package dev.fileswarm.agent.app.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.app.page.FolderListing.Entry;
import dev.fileswarm.agent.service.error.AgentException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderListingTest {
    @TempDir
    Path folder;

    @Test
    void lists_a_folder_and_leaves_out_what_is_never_offered() throws IOException, AgentException {
        Files.writeString(folder.resolve("a.txt"), "abc");
        Files.writeString(folder.resolve(".hidden"), "x");
        Files.createDirectory(folder.resolve("z"));
        Files.createSymbolicLink(folder.resolve("nowhere"), Path.of("gone"));

        FolderListing listing = FolderListing.of(folder + "/z/..");

        assertThat(listing.path()).isEqualTo(folder.toString());
        assertThat(listing.parent()).isEqualTo(folder.getParent().toString());
        assertThat(listing.entries()).containsExactlyInAnyOrder(new Entry("z", true, 0), new Entry("a.txt", false, 3));
    }

    @Test
    void says_why_a_folder_cannot_be_shown() {
        assertThatThrownBy(() -> FolderListing.of(folder + "/gone"))
                .isInstanceOf(AgentException.class)
                .hasMessageContaining("no such folder");
        assertThatThrownBy(() -> FolderListing.of("gone"))
                .isInstanceOf(AgentException.class)
                .hasMessageContaining("is not an absolute path");
    }
}
