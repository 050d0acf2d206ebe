package dev.fileswarm.agent.simulate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fileswarm.agent.simulate.Scenario.Fault;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How many copies enter a site, in virtual time. */
@NullMarked
@Tag("slow")
@Tag("transfers")
class SiteSimulationTest {
    private static final long MAX_SECONDS = 600;

    @Test
    void one_copy_crosses_each_thin_line_and_the_sites_feed_each_other() {
        Result result = Simulation.run(Simulate.offices(), MAX_SECONDS);

        assertThat(result.siteCopies()).isBetween(1.0, 1.1);
        assertThat(result.seedCopies()).isLessThan(1.1);
        assertThat(result.ratio()).isLessThan(1.25);
    }

    @Test
    void a_patch_enters_each_site_once() {
        assertThat(Simulation.run(twoZones().asPatch(), MAX_SECONDS).siteCopies())
                .isBetween(1.0, 1.1);
    }

    @Test
    void site_names_make_the_difference() {
        assertThat(Simulation.run(twoZones(), MAX_SECONDS).siteCopies()).isBetween(1.0, 1.1);
        assertThat(Simulation.run(twoZones().withoutSiteNames(), MAX_SECONDS).siteCopies())
                .isGreaterThan(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"KILLED", "PAUSED", "SLOW", "SLOW_UPLOAD"})
    void the_share_of_a_faulty_importer_is_taken_over(Fault fault) {
        Result result = Simulation.run(twoZones().fault(fault, 1), MAX_SECONDS);

        assertThat(result.siteCopies()).isLessThan(1.3);
        // A slow machine would need eight times the bound to pass its share on.
        assertThat(result.ratio()).isLessThan(2.5);
    }

    @ParameterizedTest
    @EnumSource(names = {"KILLED", "PAUSED"})
    void a_site_that_loses_all_importers_still_finishes(Fault fault) {
        Result result = Simulation.run(twoZones().fault(fault, 4), MAX_SECONDS);

        assertThat(result.ratio()).isLessThan(2.5);
    }

    @Test
    void one_copy_enters_sites_whose_machines_are_not_all_linked() {
        int mib = Boolean.getBoolean("fileswarm.test.long") ? 64 : 32;
        Result result = Simulation.run(Scenario.of(120, mib).sites(2, 16).coarse(20, 1), MAX_SECONDS);

        assertThat(result.siteCopies()).isLessThan(1.15);
    }

    /** Each has four importers and two other machines. */
    private static Scenario twoZones() {
        return Scenario.of(12, 32).rates(16, 32).sites(2, 1_000).coarse(20, 1);
    }
}
