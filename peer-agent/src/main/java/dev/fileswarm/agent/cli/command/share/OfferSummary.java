package dev.fileswarm.agent.cli.command.share;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.base.text.ShellWord;
import dev.fileswarm.agent.cli.output.AgentReporter;
import dev.fileswarm.agent.cli.output.Output;
import dev.fileswarm.agent.cli.output.Style;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.agent.service.event.AgentEvent;
import dev.fileswarm.agent.service.event.AgentListener;
import dev.fileswarm.agent.service.offer.Share;
import dev.fileswarm.protocol.content.ContentId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Shows an offer on a terminal: the first few files, the totals, and the command that receivers run. */
@NullMarked
final class OfferSummary implements AgentListener {
    private static final int MAX_LISTED = 5;

    private final Output output;
    private final AgentReporter details;
    private final boolean verbose;
    private final List<Share> listed = new ArrayList<>();
    private long files;
    private long totalBytes;
    private long unchanged;
    private long replaced;
    private boolean isPending;

    /** With {@code verbose}, every file is listed with its id. */
    OfferSummary(Output output, boolean verbose) {
        this.output = output;
        this.details = new AgentReporter(output);
        this.verbose = verbose;
    }

    @Override
    public void on(AgentEvent event) {
        if (verbose || !(event instanceof AgentEvent.Offered)) details.on(event);
        if (!(event instanceof AgentEvent.Offered offered)) return;
        files++;
        totalBytes += offered.share().size();
        if (offered.alreadyOffered()) unchanged++;
        if (offered.replaced() != null) replaced++;
        isPending |= offered.pending();
        if (listed.size() == MAX_LISTED) return;
        listed.add(offered.share());
        if (verbose) return;
        output.line(
                Style.SUCCESS.of(offered.alreadyOffered() ? "already offered " : "offered "),
                Style.STRONG.of(Printable.escaped(offered.share().name())),
                Style.PLAIN.of("  " + Sizes.of(offered.share().size())));
    }

    /** Prints what follows the list of files. */
    void finish() {
        output.progress("");
        if (files == 0) return;
        if (!verbose) printTotals();
        output.line("every machine can read " + (files == 1 ? "it" : "them"));
        String names = listed.stream().map(OfferSummary::operand).distinct().collect(Collectors.joining(" "));
        if (files > MAX_LISTED) names = operand(listed.getFirst());
        // Not through done(), which would add the options of this home to a command that is meant for another.
        output.line(
                Style.PLAIN.of(files > MAX_LISTED ? "on other machines, for example: " : "on other machines: "),
                Style.COMMAND.of("fileswarm get " + names));
    }

    private void printTotals() {
        if (files > MAX_LISTED) {
            output.line("... and " + (files - MAX_LISTED) + " more: " + Count.of(files, "file") + ", "
                    + Sizes.of(totalBytes) + (unchanged == 0 ? "" : " (" + unchanged + " already offered)"));
        }
        if (replaced > 0) output.note("replaced " + Count.of(replaced, "earlier offer"));
        if (isPending) details.notePending("the offer");
    }

    /** A name that would be read as an option, or that a terminal cannot show, is replaced by the id. */
    private static String operand(Share share) {
        boolean isTypable =
                !share.name().startsWith("-") && Printable.escaped(share.name()).equals(share.name());
        return isTypable
                ? ShellWord.of(share.name())
                : ContentId.parse(share.content()).shortForm();
    }
}
