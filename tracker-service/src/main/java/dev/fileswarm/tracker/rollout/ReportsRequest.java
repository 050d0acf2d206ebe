package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.tracker.artifact.TagId;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A subscriber's states. */
record ReportsRequest(
        @NotNull @Size(max = Report.MAX_PER_REQUEST) List<@NotNull @Valid Report> items) {
    /** Of two items about one tag, the later wins. */
    Map<TagId, Report> reports() {
        return items.stream()
                .collect(Collectors.toMap(
                        item -> TagId.of(new PeerName(item.owner()), item.name(), item.tag()),
                        item -> item,
                        (earlier, later) -> later));
    }
}
