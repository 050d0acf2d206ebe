package dev.fileswarm.protocol;

/** Input that breaks the rule of its type. The message is for the person who sent it. Each subclass has an error code in the REST API. */
public sealed class InvalidValue extends IllegalArgumentException {
    public InvalidValue(String message) {
        super(message);
    }

    /** Quotes rejected input for a message, without characters that would act on a terminal. */
    public static String quote(String text) {
        return '"' + text.replaceAll("[\\p{C}\\u2028\\u2029]", "\uFFFD") + '"';
    }

    /** The message as the REST API words its details. */
    public String sentence() {
        String text = String.valueOf(getMessage());
        return Character.toUpperCase(text.charAt(0)) + text.substring(1) + (text.endsWith(".") ? "" : ".");
    }

    public static final class OfPeerName extends InvalidValue {
        public OfPeerName(String message) {
            super(message);
        }
    }

    public static final class OfContentId extends InvalidValue {
        public OfContentId(String message) {
            super(message);
        }
    }

    public static final class OfChunk extends InvalidValue {
        public OfChunk(String message) {
            super(message);
        }
    }
}
