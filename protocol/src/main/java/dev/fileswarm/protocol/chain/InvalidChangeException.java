package dev.fileswarm.protocol.chain;

/** A change breaks a rule of its format. The message is a predicate, such as "ends too early". */
public final class InvalidChangeException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    InvalidChangeException(String problem) {
        super(problem);
    }
}
