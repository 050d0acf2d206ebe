package dev.fileswarm.tracker.peer;

import dev.fileswarm.tracker.peer.address.AccessSettings;
import dev.fileswarm.tracker.store.StoreGauges;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Clock;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(AccessSettings.class)
class PeerConfiguration {
    /** Counted in the store when somebody asks: every tracker of a cluster says the same. */
    @Bean
    MeterBinder peersOnline(PeerStore peers, Clock clock, StoreGauges store) {
        return (MeterRegistry registry) -> store.gauge(
                        "fileswarm.peers.online", () -> peers.countOnline(clock.instant()))
                .description("Peers whose lease has not ended")
                .register(registry);
    }
}
