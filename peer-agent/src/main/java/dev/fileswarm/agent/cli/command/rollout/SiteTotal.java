package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot.Standing;
import dev.fileswarm.agent.tracker.artifact.Subscriber;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * The subscribers of one site, and the bytes that they received from outside it.
 *
 * @param uncounted subscribers that have downloaded without reporting their imports, as a REST client may
 */
@NullMarked
public record SiteTotal(String site, int subscribers, long live, long bytesImported, long uncounted) {
    /** By name; empty if no subscriber has a site. */
    static List<SiteTotal> of(RolloutSnapshot snapshot) {
        Map<String, List<Subscriber>> bySite = new TreeMap<>();
        for (Subscriber subscriber : snapshot.subscribers()) {
            if (subscriber.site() != null)
                bySite.computeIfAbsent(subscriber.site(), _ -> new ArrayList<>())
                        .add(subscriber);
        }
        return bySite.entrySet().stream()
                .map(entry -> of(entry.getKey(), entry.getValue()))
                .toList();
    }

    private static SiteTotal of(String site, List<Subscriber> all) {
        return new SiteTotal(
                site,
                all.size(),
                all.stream().filter(one -> Standing.of(one) == Standing.LIVE).count(),
                all.stream()
                        .mapToLong(one -> Objects.requireNonNullElse(one.bytesImported(), 0L))
                        .sum(),
                all.stream()
                        .filter(one ->
                                one.bytesImported() == null && Objects.requireNonNullElse(one.bytesDone(), 0L) > 0)
                        .count());
    }

    /** Such as {@code site berlin: 4 of 4 live, 1.0 GiB entered (1.02 copies)}. */
    String line(long versionBytes) {
        double copies = (double) bytesImported / Math.max(1, versionBytes);
        // The index outweighs the files of a tiny version, and a small update is no copy to speak of.
        boolean showsCopies = versionBytes >= 1 << 20 && copies >= 0.01;
        return "site " + Printable.of(site) + ": " + live + " of " + subscribers + " live, " + Sizes.of(bytesImported)
                + " entered"
                + (showsCopies ? String.format(Locale.ROOT, " (%.2f copies)", copies) : "")
                + (uncounted > 0 ? ", " + Count.of(uncounted, "machine") + " not counted" : "");
    }
}
