package dev.fileswarm.agent.offer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.fileswarm.agent.content.hash.FileStamp;
import dev.fileswarm.agent.content.store.SharedEntry;
import dev.fileswarm.agent.platform.Ability;
import dev.fileswarm.agent.platform.Needs;
import dev.fileswarm.protocol.content.ContentId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OfferWordsTest {
    private static final SharedEntry FILM = entry("/films/new/film.mkv", "aaaaaaaa", true);
    private static final SharedEntry COPY = entry("/old/film.mkv", "bbbbbbbb", true);
    private static final SharedEntry CUT = entry("/films/cut.mkv", "cccccccc", true);
    private static final SharedEntry FETCHED = entry("/films/fetched.mkv", "dddddddd", false);

    private final OfferWords offers = new OfferWords(List.of(FILM, COPY, CUT, FETCHED));

    private static SharedEntry entry(String path, String root, boolean isOffered) {
        ContentId content = ContentId.parse(root.repeat(8) + "-300000");
        Path file = Path.of(path);
        return new SharedEntry(
                file, file.getFileName().toString(), content, new FileStamp(1, 2), Optional.empty(), isOffered);
    }

    @Test
    @Needs(Ability.POSIX_NAMES)
    void finds_a_file_and_what_a_folder_holds_by_their_paths() throws Exception {
        assertThat(offers.find(List.of("/old/film.mkv"))).containsExactly(COPY);
        assertThat(offers.find(List.of("/films"))).containsExactly(FILM, CUT, FETCHED);
    }

    @Test
    void finds_all_of_a_name_and_all_of_a_content() throws Exception {
        assertThat(offers.find(List.of("film.mkv"))).containsExactly(FILM, COPY);
        assertThat(offers.find(List.of("cccccccc"))).containsExactly(CUT);
    }

    @Test
    @Needs(Ability.POSIX_NAMES)
    void finds_an_offer_once_that_several_words_mean() throws Exception {
        assertThat(offers.find(List.of("cut.mkv", "/films", "film.mkv"))).containsExactly(CUT, FILM, FETCHED, COPY);
    }

    @Test
    @Needs(Ability.POSIX_NAMES)
    void finds_a_name_and_a_path_however_their_accents_are_written() throws Exception {
        SharedEntry composed = entry("/data/\u00dcbung.iso", "eeeeeeee", true);
        SharedEntry decomposed = entry("/data/U\u0308bersicht.pdf", "ffffffff", true);
        OfferWords accented = new OfferWords(List.of(composed, decomposed));

        assertThat(accented.find(List.of("U\u0308bung.iso"))).containsExactly(composed);
        assertThat(accented.find(List.of("\u00dcbersicht.pdf"))).containsExactly(decomposed);
        assertThat(accented.find(List.of("/data/\u00dcbersicht.pdf"))).containsExactly(decomposed);
    }

    @Test
    void refuses_a_word_that_means_no_offer() {
        for (String word : List.of("/film", "film", "eeeeeeee"))
            assertThatThrownBy(() -> offers.find(List.of("cut.mkv", word)))
                    .hasMessage("\"" + word + "\" is not shared from this machine");
    }
}
