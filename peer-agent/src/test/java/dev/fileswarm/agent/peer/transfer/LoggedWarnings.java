package dev.fileswarm.agent.peer.transfer;

import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.slf4j.LoggerFactory;

/** What one class warns of in the log, until this is closed. */
public final class LoggedWarnings implements AutoCloseable {
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final Logger logger;

    public LoggedWarnings(Class<?> source) {
        await().until(() ->
                LoggerFactory.getILoggerFactory() instanceof LoggerContext); // other tests may be about to make it
        logger = ((LoggerContext) LoggerFactory.getILoggerFactory()).getLogger(source);
        log.start();
        logger.addAppender(log);
    }

    /** Those that have this in them: other tests run beside the one that asks. */
    public List<String> about(String text) {
        return List.copyOf(log.list).stream()
                .filter(event -> event.getLevel().isGreaterOrEqual(Level.WARN))
                .map(ILoggingEvent::getFormattedMessage)
                .filter(message -> message.contains(text))
                .toList();
    }

    @Override
    public void close() {
        logger.detachAppender(log);
    }
}
