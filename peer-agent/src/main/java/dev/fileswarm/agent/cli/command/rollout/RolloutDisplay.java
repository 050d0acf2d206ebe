package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.base.text.Advice;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.access.Invocation;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.ProgressText;
import dev.fileswarm.agent.cli.output.RecordFields;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.fleet.subscription.SupervisorLease;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot;
import dev.fileswarm.agent.service.rollout.RolloutSnapshot.Standing;
import dev.fileswarm.agent.service.subscription.Attachment;
import dev.fileswarm.agent.tracker.artifact.Rollout;
import dev.fileswarm.agent.tracker.artifact.Subscriber;
import dev.fileswarm.protocol.name.PeerName;
import dev.fileswarm.protocol.rollout.Attachments;
import dev.fileswarm.protocol.rollout.Phase;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Shows a rollout: on a terminal as a table that is redrawn, elsewhere as a line for each change. Not thread-safe. */
final class RolloutDisplay {
    private final Output output;
    private final boolean quiet;

    /** What was last printed: a line of text, or the fields of a JSON line. */
    private final Map<PeerName, Object> printed = new HashMap<>();

    private final Set<String> explained = new HashSet<>();
    private @Nullable Object printedSummary;

    RolloutDisplay(Invocation invocation) {
        this(invocation.output(), invocation.options().quiet);
    }

    RolloutDisplay(Output output, boolean quiet) {
        this.output = output;
        this.quiet = quiet;
    }

    /** Shows the newest state of a rollout that is being followed. */
    void update(RolloutSnapshot snapshot) {
        if (output.isJson()) printJsonChanges(snapshot);
        else if (output.isForPerson())
            output.progress(cells -> RolloutTable.forTerminal(snapshot, RolloutTable.SCREEN_ROWS, cells));
        else if (!quiet) printChanges(snapshot);
        explainObstacles(snapshot);
    }

    /** Says once, outside stdout, what needs a person's attention. */
    void explainObstacles(RolloutSnapshot snapshot) {
        Rollout rollout = snapshot.rollout();
        if (rollout.paused()) once(output::note, RolloutFailures.promoteAdvice(snapshot));
        if (!rollout.halted() && !snapshot.stuck().isEmpty()) once(output::warn, RolloutFailures.stuckAdvice(snapshot));
        if (rollout.lost() > 0
                && (output.isJson() || !rollout.halted() || !snapshot.failures().isEmpty()))
            once(output::warn, Advice.of(snapshot.lossSentence()));
        if (rollout.soakUnchecked()) once(output::warn, RolloutFailures.UNCHECKED_SOAK);
        boolean needsNoCanary = rollout.previous() == null
                && !snapshot.subscribers().isEmpty()
                && snapshot.subscribers().stream()
                        .map(Subscriber::attachments)
                        .allMatch(attached -> attached != null && !attached.hasHook());
        if (rollout.noEligibleCanary()) once(output::warn, RolloutFailures.noCanaryAdvice(snapshot));
        else if (rollout.phase() == Phase.CANARY
                && !needsNoCanary
                && rollout.canaryGroup() != null
                && snapshot.subscribers().stream().noneMatch(Subscriber::canary))
            once(
                    output::warn,
                    Advice.of("no subscriber in " + rollout.canaries() + " is online; the rollout waits for one"));
    }

    private void once(Consumer<Advice> printer, Advice sentence) {
        if (explained.add(sentence.text())) printer.accept(sentence);
    }

    /** Replaces a terminal's redrawn table with one that stays, unless the command's result or the error of a halt says it all. */
    void finish(RolloutSnapshot snapshot) {
        if (output.isForPerson() && snapshot.rollout().halted()) return;
        if (output.isForPerson() && !snapshot.totals().isEmpty()) print(snapshot, /* allRows= */ false);
        else printDetails(snapshot, /* allRows= */ false);
    }

    /** Prints one state. A terminal gets one screen of subscribers unless {@code allRows} is set. */
    void print(RolloutSnapshot snapshot, boolean allRows) {
        if (output.isJson()) {
            snapshot.byUrgency().forEach(subscriber -> output.event("subscriber", RolloutJson.of(subscriber)));
        } else if (output.isForPerson()) {
            int maxRows = allRows ? Integer.MAX_VALUE : RolloutTable.SCREEN_ROWS;
            RolloutTable.forTerminal(snapshot, maxRows, output.columns() - 1).forEach(output::line);
        } else {
            RolloutTable.forPipe(snapshot).forEach(output::line);
        }
        printDetails(snapshot, allRows || !output.isForPerson());
    }

    private void printDetails(RolloutSnapshot snapshot, boolean allRows) {
        if (!output.isJson()) printAttachments(snapshot, allRows ? Integer.MAX_VALUE : RolloutTable.SCREEN_ROWS);
        for (SiteTotal site : SiteTotal.of(snapshot)) {
            if (output.isJson()) output.event("site", RecordFields.of(site));
            else printDetail(site.line(snapshot.rollout().size()));
        }
    }

    private void printAttachments(RolloutSnapshot snapshot, int maxRows) {
        for (Subscriber subscriber :
                snapshot.byUrgency().stream().limit(maxRows).toList()) {
            Attachments attached = subscriber.attachments();
            if (attached == null || (output.isForPerson() && isOnlyLiveServer(attached, subscriber))) continue;
            List<Attachment> listed =
                    attached.items().stream().map(Attachment::of).toList();
            // A machine with a server or a check reports their failure as that of a hook.
            String failed = subscriber.health() == null ? "hook failed" : "failed";
            printDetail(subscriber.peer() + ": " + Attachment.summary(listed, attached.count(), failed));
        }
    }

    /** {@code subscribe --run} attaches its server to a running agent. The machine's row already says how that server stands. */
    private static boolean isOnlyLiveServer(Attachments attached, Subscriber machine) {
        var server = new Attachments.Item(
                SupervisorLease.CONSUMER_NAME, machine.liveVersion(), /* hasHook= */ true, /* hasFailed= */ false);
        return attached.items().equals(List.of(server));
    }

    /** Piped output ends with one row for each subscriber, so there the details go to stderr. */
    private void printDetail(String line) {
        if (output.isForPerson()) output.line(line);
        else output.note(line);
    }

    /** Says how to subscribe. */
    void explainNoSubscribers(RolloutSnapshot snapshot) {
        String problem = "nobody subscribes to " + withTag(snapshot.rollout());
        output.warn(
                output.isJson()
                        ? Advice.of(problem + "; on each machine: ").and(snapshot.subscribeCommand())
                        : Advice.of(problem));
        output.line(
                "to subscribe, on each machine: " + snapshot.subscribeCommand().text());
    }

    /** Shows, outside stdout, where the artifact's other subscribers are. */
    void showOtherTags(List<Rollout> others) {
        for (Rollout other : others) {
            String state = (other.halted() || other.paused() ? other.phase() : other.status()).toString();
            Advice line = Advice.of((output.isJson()
                                    ? withTag(other) + " v" + other.version()
                                    : RolloutId.of(other).text().toString())
                            + ": " + state + ", " + other.counts().live() + " of " + other.subscribers()
                            + " live; see: ")
                    .command("rollout status " + ShellWord.of(other.reference()));
            if (other.failed()) output.warn(line);
            else output.note(line);
        }
    }

    /** A reference leaves {@code latest} out. */
    static String withTag(Rollout rollout) {
        return rollout.owner() + "/" + rollout.name() + ":" + rollout.tag();
    }

    private void printJsonChanges(RolloutSnapshot snapshot) {
        for (Subscriber subscriber : snapshot.subscribers()) {
            Map<String, @Nullable Object> fields = RolloutJson.of(subscriber);
            if (isNew(subscriber, fields)) output.event("subscriber", fields);
        }
        Map<String, @Nullable Object> summary = RolloutJson.of(snapshot);
        // A soak's countdown gets a line for each minute, not for each second.
        Map<String, @Nullable Object> compared = new HashMap<>(summary);
        Long soakSeconds = snapshot.rollout().soakRemainingSeconds();
        if (soakSeconds != null) compared.put("soakRemainingSeconds", Math.ceilDiv(soakSeconds, 60));
        if (!compared.equals(printedSummary)) output.event("rollout", summary);
        printedSummary = compared;
    }

    private void printChanges(RolloutSnapshot snapshot) {
        for (Subscriber subscriber : snapshot.subscribers()) {
            String line = line(subscriber);
            if (isNew(subscriber, line)) output.line(line);
        }
        boolean isSoaking = snapshot.rollout().soaking();
        String phase = isSoaking ? "soaking" : snapshot.rollout().phase().toString();
        if (!phase.equals(printedSummary)) output.line(RolloutTable.headline(snapshot));
        printedSummary = phase;
        if (isSoaking) output.logProgress(RolloutTable.headline(snapshot));
        else logSlowest(snapshot);
    }

    /** One line stands for a fleet of any size. */
    private void logSlowest(RolloutSnapshot snapshot) {
        record Busy(PeerName peer, StepProgress step) {}
        List<Busy> busy = snapshot.subscribers().stream()
                .filter(Subscriber::online)
                .flatMap(one -> one.activity().map(step -> new Busy(one.peer(), step)).stream())
                .toList();
        if (busy.isEmpty()) return;
        Busy slowest = Collections.max(
                busy, Comparator.comparingLong(one -> one.step().secondsLeft().orElse(0)));
        String among = busy.size() == 1 ? "" : " (the slowest of " + busy.size() + ")";
        output.logProgress(slowest.peer() + ": " + ProgressText.of(slowest.step()) + among);
    }

    private boolean isNew(Subscriber subscriber, Object shown) {
        return !shown.equals(printed.put(subscriber.peer(), shown));
    }

    /** Progress counts in quarters, so that a log shows movement and stays short. */
    private static String line(Subscriber subscriber) {
        Standing state = Standing.of(subscriber);
        Long done = subscriber.bytesDone();
        Long total = subscriber.bytesTotal();
        Long received = subscriber.bytesReceived();
        StringBuilder line = new StringBuilder(subscriber.peer() + ": " + state);
        if (state == Standing.DOWNLOADING && done != null && total != null && total > 0) {
            long quarters = Math.clamp((long) (4.0 * done / total), 0, 3);
            if (quarters > 0) line.append(", ").append(25 * quarters).append('%');
        }
        if (state == Standing.LIVE && received != null)
            line.append(", ").append(Sizes.of(received)).append(" received");
        String reason = RolloutTable.reason(subscriber);
        if (!reason.isEmpty()) line.append(subscriber.canary() ? " " : ": ").append(reason);
        return line.toString();
    }
}
