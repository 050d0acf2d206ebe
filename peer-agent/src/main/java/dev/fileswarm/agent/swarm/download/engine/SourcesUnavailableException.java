package dev.fileswarm.agent.swarm.download.engine;

/** No sources of a content can be listed right now. The message says why, for people: "the tracker does not answer". */
public sealed class SourcesUnavailableException extends Exception {
    private static final long serialVersionUID = 1L;

    public SourcesUnavailableException(String message) {
        super(message);
    }

    /** The tracker has answered, and knows why the content has no source. */
    public static final class NotServed extends SourcesUnavailableException {
        private static final long serialVersionUID = 1L;

        public NotServed(String message) {
            super(message);
        }
    }
}
