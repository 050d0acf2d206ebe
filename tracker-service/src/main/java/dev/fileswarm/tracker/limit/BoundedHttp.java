package dev.fileswarm.tracker.limit;

import java.net.InetAddress;
import java.time.Duration;
import java.util.function.Function;
import org.apache.coyote.Adapter;
import org.apache.coyote.Processor;
import org.apache.coyote.http11.Http11NioProtocol;

/**
 * HTTP for callers of whom each has so many connections at a time, and so much time for what it sends. Public with a public constructor because Tomcat makes it by
 * its class name.
 */
public final class BoundedHttp extends Http11NioProtocol {
    public BoundedHttp() {
        super(new BoundedEndpoint());
    }

    /**
     * @param headTime how long the head of a request may take, from its first byte to its last
     * @param callerAt whose the connections from an address are; null for one that may have as many as there are
     */
    public void bound(Duration headTime, long connectionsOfEach, Function<InetAddress, String> callerAt) {
        ((BoundedEndpoint) getEndpoint()).bound(headTime, connectionsOfEach, callerAt);
    }

    @Override
    public void setAdapter(Adapter adapter) {
        super.setAdapter(new WatchedRequests(adapter));
    }

    @Override
    protected Processor createProcessor() {
        return new UnderscoreHostProcessor(this, getAdapter());
    }
}
