package dev.fileswarm.agent.cli.output;

import dev.fileswarm.agent.base.model.Count;
import dev.fileswarm.agent.base.text.Printable;
import dev.fileswarm.agent.cli.values.Sizes;
import dev.fileswarm.protocol.rollout.StepProgress;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The figures of a step as text. Each is empty while it is unknown. */
@NullMarked
public final class ProgressText {
    private ProgressText() {}

    /** Such as {@code copying, 40%, 1.2 GB/s, 4:10 left}. */
    public static String of(StepProgress step) {
        return String.join(", ", known(Printable.of(step.name()), percent(step), rate(step), timeLeft(step)));
    }

    public static String percent(StepProgress step) {
        return step.bytesTotal() <= 0 ? "" : step.percent() + "%";
    }

    public static String rate(StepProgress step) {
        return step.bytesPerSecond() <= 0 ? "" : Count.rate((double) step.bytesPerSecond());
    }

    public static String time(StepProgress step) {
        OptionalLong seconds = step.secondsLeft();
        return seconds.isEmpty() ? "" : Sizes.time(seconds.getAsLong());
    }

    static ProgressBar bar(String label, StepProgress step) {
        String amount = ProgressBar.amount(step.bytesDone(), step.bytesTotal());
        return new ProgressBar(label, step.bytesDone(), step.bytesTotal(), known(rate(step), timeLeft(step), amount));
    }

    private static String timeLeft(StepProgress step) {
        return step.secondsLeft().isEmpty() ? "" : time(step) + " left";
    }

    private static List<String> known(String... figures) {
        return Stream.of(figures).filter(figure -> !figure.isEmpty()).toList();
    }
}
