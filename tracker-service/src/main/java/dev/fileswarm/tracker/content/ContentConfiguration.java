package dev.fileswarm.tracker.content;

import dev.fileswarm.tracker.store.StoreGauges;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

@Configuration(proxyBeanMethods = false)
class ContentConfiguration {
    @Bean
    MeterBinder contentMetrics(ContentStore contents, StoreGauges store) {
        return (MeterRegistry registry) -> store.gauge("fileswarm.contents", contents::estimatedCount)
                .description("Contents that at least one peer offers or holds")
                .register(registry);
    }
}
