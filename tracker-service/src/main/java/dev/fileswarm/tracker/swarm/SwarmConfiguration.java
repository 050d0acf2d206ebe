package dev.fileswarm.tracker.swarm;

import dev.fileswarm.tracker.store.StoreGauges;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class SwarmConfiguration {
    @Bean
    MeterBinder swarmMetrics(HoldingStore holdings, StoreGauges store) {
        return (MeterRegistry registry) -> store.gauge("fileswarm.holdings", holdings::estimatedCount)
                .description("Holdings, one per peer and content, including those of offline peers")
                .register(registry);
    }
}
