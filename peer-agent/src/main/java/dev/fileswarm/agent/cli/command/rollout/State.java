package dev.fileswarm.agent.cli.command.rollout;

import dev.fileswarm.agent.cli.output.Style;
import dev.fileswarm.agent.tracker.Subscriber;
import java.util.Locale;
import java.util.stream.Stream;

/** A subscriber's state, in the order in which a table shows them: what needs attention comes first. */
enum State {
    FAILED(Style.ERROR),
    DOWNLOADING(Style.PLAIN),
    WAITING(Style.PLAIN),
    OFFLINE(Style.WARNING),
    STAGED(Style.PLAIN),
    LIVE(Style.SUCCESS);

    private final Style style;

    State(Style style) {
        this.style = style;
    }

    /** A state of a later release counts as waiting. */
    static State of(Subscriber subscriber) {
        return Stream.of(values())
                .filter(state -> state.name().equalsIgnoreCase(subscriber.state()))
                .findFirst()
                .orElse(WAITING);
    }

    Style style() {
        return style;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
