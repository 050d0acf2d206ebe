package dev.fileswarm.tracker;

import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import org.slf4j.LoggerFactory;

/** Gives tests the Logback loggers, to which they can attach appenders. */
public final class TestLogs {
    private TestLogs() {}

    /** Waits for Logback, because SLF4J returns substitutes while another test's thread is initializing it. */
    public static Logger logger(String name) {
        return ((LoggerContext) await().pollInSameThread()
                        .until(LoggerFactory::getILoggerFactory, LoggerContext.class::isInstance))
                .getLogger(name);
    }
}
