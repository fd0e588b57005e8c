package io.quorate.server.observe;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.micronaut.context.annotation.Bean;
import io.micronaut.context.annotation.Factory;
import io.quorate.api.ConsensusEngine;
import io.quorate.api.Transport;
import io.quorate.server.backup.BackupValues;
import io.quorate.server.meter.Meters;
import jakarta.inject.Singleton;
import java.util.Optional;

/** Creates the registry of this node's metrics, and binds the node to it. */
@Factory
final class MetricsFactory {
    @Singleton
    PrometheusMeterRegistry registry() {
        return new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    }

    @Singleton
    @Bean(preDestroy = "close")
    Metrics metrics(
            PrometheusMeterRegistry registry,
            NodeView view,
            ConsensusEngine engine,
            Optional<Transport> transport,
            Meters meters,
            LearnerLag lag,
            BackupValues backups) {
        return new Metrics(
                registry, view, new EngineValues(engine, transport, backups), meters, lag, backups);
    }
}
