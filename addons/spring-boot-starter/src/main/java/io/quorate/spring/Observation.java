package io.quorate.spring;

import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.micrometer.ReplicaMetrics;
import io.quorate.micrometer.ReplicaNodeMetrics;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * The beans for monitoring a replica: metrics, the Actuator endpoint and the health indicator. Each exists only if the
 * library that it needs is on the class path.
 */
final class Observation {

    private static final String HEALTH_ENABLED =
            "${management.health.quorate.enabled:${management.health.defaults.enabled:true}}";

    private Observation() {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "io.micrometer.core.instrument.MeterRegistry")
    static class Metrics {
        @Bean
        @ConditionalOnMissingBean({ReplicaMetrics.class, GroupStateMachines.class})
        ReplicaMetrics quorateMetrics(Replica replica) {
            return new ReplicaMetrics(replica);
        }

        @Bean
        @ConditionalOnBean(GroupStateMachines.class)
        @ConditionalOnMissingBean
        ReplicaNodeMetrics quorateNodeMetrics(ReplicaNode node) {
            return new ReplicaNodeMetrics(node);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.endpoint.annotation.Endpoint")
    static class Endpoint {
        @Bean
        @ConditionalOnMissingBean(GroupStateMachines.class)
        ReplicaEndpoint quorateEndpoint(Replica replica) {
            return new ReplicaEndpoint(replica);
        }

        @Bean
        @ConditionalOnBean(GroupStateMachines.class)
        ReplicaNodeEndpoint quorateNodeEndpoint(ReplicaNode node) {
            return new ReplicaNodeEndpoint(node);
        }

        @Bean
        BackupEndpoint quorateBackupEndpoint(Replicas replicas) {
            return new BackupEndpoint(replicas::group);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
    @ConditionalOnExpression(HEALTH_ENABLED)
    static class HealthOfBoot3 {
        @Bean
        @ConditionalOnMissingBean(name = "quorateHealthIndicator")
        org.springframework.boot.actuate.health.HealthIndicator quorateHealthIndicator(Replicas replicas) {
            return () -> {
                ReplicaHealth health = replicas.health();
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
        org.springframework.boot.health.contributor.HealthIndicator quorateHealthIndicator(Replicas replicas) {
            return () -> {
                ReplicaHealth health = replicas.health();
                return org.springframework.boot.health.contributor.Health.status(health.status())
                        .withDetails(health.details())
                        .build();
            };
        }
    }
}
