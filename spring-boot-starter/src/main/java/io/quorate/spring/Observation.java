package io.quorate.spring;

import io.quorate.api.Replica;
import io.quorate.micrometer.ReplicaMetrics;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * The beans for monitoring a replica: metrics, the Actuator endpoint and the health indicator. Each
 * exists only if the library that it needs is on the class path.
 */
final class Observation {

    private static final String HEALTH_ENABLED =
            "${management.health.quorate.enabled:${management.health.defaults.enabled:true}}";

    private Observation() {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "io.micrometer.core.instrument.MeterRegistry")
    static class Metrics {
        @Bean
        @ConditionalOnMissingBean
        ReplicaMetrics quorateMetrics(Replica replica) {
            return new ReplicaMetrics(replica);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.endpoint.annotation.Endpoint")
    static class Endpoint {
        @Bean
        ReplicaEndpoint quorateEndpoint(Replica replica) {
            return new ReplicaEndpoint(replica.engine());
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
    @ConditionalOnExpression(HEALTH_ENABLED)
    static class HealthOfBoot3 {
        @Bean
        @ConditionalOnMissingBean(name = "quorateHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator quorateHealthIndicator(
                Replica replica) {
            return () -> {
                ReplicaHealth health = ReplicaHealth.of(replica);
                return org.springframework.boot.actuate.health.Health.status(health.status())
                        .withDetails(health.details())
                        .build();
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
    @ConditionalOnExpression(HEALTH_ENABLED)
    static class HealthOfBoot4 {
        @Bean
        @ConditionalOnMissingBean(name = "quorateHealthIndicator")
        org.springframework.boot.health.contributor.HealthIndicator quorateHealthIndicator(
                Replica replica) {
            return () -> {
                ReplicaHealth health = ReplicaHealth.of(replica);
                return org.springframework.boot.health.contributor.Health.status(health.status())
                        .withDetails(health.details())
                        .build();
            };
        }
    }
}
