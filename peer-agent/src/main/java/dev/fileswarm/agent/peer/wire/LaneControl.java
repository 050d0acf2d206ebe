package dev.fileswarm.agent.peer.wire;

import org.jspecify.annotations.NullMarked;

/** A step in opening or ending a TCP lane. */
@NullMarked
public record LaneControl(Step step, Route lane) implements Frame {
    /** The TCP lanes that a link may have in each direction. */
    public static final int MAX_LANES = 8;

    public enum Step {
        /** The sender wants to receive answers on a new lane. */
        OPEN(0),
        /** The sender agrees, and waits for the other side to dial. */
        ACCEPT(1),
        /** The first frame on the lane's own connection. */
        JOIN(2),
        /** The sender declines or ends the lane. */
        END(3);

        final int code;

        Step(int code) {
            this.code = code;
        }

        static Step ofCode(int code) {
            for (Step step : values()) {
                if (step.code == code) return step;
            }
            throw Check.unexpected("step", "0 to 3", code);
        }
    }
}
