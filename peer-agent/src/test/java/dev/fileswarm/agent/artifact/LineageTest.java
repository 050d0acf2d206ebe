package dev.fileswarm.agent.artifact;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LineageTest {
    @Test
    void a_version_includes_itself_and_its_bases() {
        assertThat(Lineage.of(8, "1-4,7").toAttribute()).hasValue("1-4,7-8");
        assertThat(Lineage.of(3, null).toAttribute()).hasValue("3");
    }

    @Test
    void malformed_ranges_and_later_versions_are_ignored() {
        assertThat(Lineage.of(9, "x,,2,5-3,-1,8-99,12," + "9".repeat(30)).toAttribute())
                .hasValue("2,8-9");
    }

    @Test
    void two_branches_have_their_start_in_common() {
        Lineage one = Lineage.of(5, "1-3");
        Lineage other = Lineage.of(4, "1-2");

        assertThat(one.intersection(other).toAttribute()).hasValue("1-2");
        assertThat(one.union(other).toAttribute()).hasValue("1-5");
        assertThat(one.intersection(Lineage.of(9, null)).toAttribute()).isEmpty();
    }

    @Test
    void a_long_lineage_keeps_its_newest_numbers_whole() {
        Lineage odd = Lineage.NONE;
        for (int number = 1001; number < 2000; number += 2) odd = odd.union(Lineage.of(number, null));

        assertThat(odd.toAttribute().orElseThrow()).hasSizeBetween(250, 256).matches("([0-9]{4},)+1999");
    }
}
