package dev.fileswarm.tracker.peer.address;

import dev.fileswarm.tracker.limit.BoundedHttp;
import dev.fileswarm.tracker.limit.Limits;
import dev.fileswarm.tracker.limit.Quota;
import java.time.Duration;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.stereotype.Component;

/** Has connections counted for the address that they come from, before anything is read from them, and heads of requests timed. */
@Component
class ConnectionLimit implements WebServerFactoryCustomizer<TomcatServletWebServerFactory> {
    private final CallerAddress addresses;
    private final Limits limits;
    private final Duration headTime;

    ConnectionLimit(CallerAddress addresses, Limits limits, @Value("${fileswarm.limits.head-time}") Duration headTime) {
        this.addresses = addresses;
        this.limits = limits;
        this.headTime = headTime;
    }

    @Override
    public void customize(TomcatServletWebServerFactory server) {
        server.setProtocol(BoundedHttp.class.getName());
        server.addConnectorCustomizers(connector -> ((BoundedHttp) connector.getProtocolHandler())
                .bound(headTime, limits.most(Quota.CONNECTIONS_PER_ADDRESS), addresses::callerAt));
    }
}
