package dev.fileswarm.tracker.rollout;

import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.Report;
import dev.fileswarm.protocol.rollout.State;
import dev.fileswarm.tracker.artifact.TagId;
import dev.fileswarm.tracker.problem.ProblemException;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A subscriber's states. */
record ReportsRequest(
        @NotNull @Size(max = Report.MAX_PER_REQUEST) List<@NotNull @Valid Report> items) {
    /** Of two items about one tag, the later wins. */
    Map<TagId, Report> reports() {
        Map<TagId, Report> reports = new HashMap<>();
        for (int i = 0; i < items.size(); i++) {
            Report item = items.get(i);
            if (!State.REPORTED.contains(item.state()))
                throw ProblemException.invalid("items[" + i + "].state", Report.STATE_RULE);
            reports.put(TagId.of(new PeerName(item.owner()), item.name(), item.tag()), item);
        }
        return reports;
    }
}
