package dev.fileswarm.protocol.listing;

/** A listing breaks the format or its limits. The message continues "the listing". */
public final class InvalidListingException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final boolean isTooLarge;

    InvalidListingException(String message, boolean isTooLarge) {
        super(message);
        this.isTooLarge = isTooLarge;
    }

    public boolean isTooLarge() {
        return isTooLarge;
    }
}
