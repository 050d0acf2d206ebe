package dev.fileswarm.agent.cli.access;

import dev.fileswarm.agent.service.LookupService;
import dev.fileswarm.agent.tracker.OfferFilter;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Reads the tracker's offers, up to a limit. */
@NullMarked
public final class OfferPages {
    private OfferPages() {}

    public static LookupService.Offers read(Member member, OfferFilter filter, int limit) throws IOException {
        return member.lookups().run(lookups -> lookups.offers(filter, limit));
    }
}
