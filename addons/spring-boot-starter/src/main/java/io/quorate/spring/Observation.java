package io.quorate.spring;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.opentelemetry.api.OpenTelemetry;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.client.RemoteClient;
import io.quorate.micrometer.RemoteClientMetrics;
import io.quorate.micrometer.ReplicaMetrics;
import io.quorate.micrometer.ReplicaNodeMetrics;
import io.quorate.opentelemetry.RemoteClientTraces;
import io.quorate.opentelemetry.ReplicaTraces;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/**
 * The beans for monitoring a replica or a client: metrics, traces, the Actuator endpoint and the health indicator. Each
 * exists only if the library that it needs is on the class path.
 */
final class Observation {

    private static final String HEALTH_ENABLED =
            "${management.health.quorate.enabled:${management.health.defaults.enabled:true}}";

    private static final String OPEN_TELEMETRY = "io.opentelemetry.api.OpenTelemetry";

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
    @ConditionalOnClass(name = "io.micrometer.core.instrument.MeterRegistry")
    static class ClientMetrics {
        @Bean
        @ConditionalOnMissingBean(RemoteClientMetrics.class)
        MeterBinder quorateClientMetrics(ObjectProvider<RemoteClient> clients) {
            // Several clients need tags, which only the application can choose.
            RemoteClient client = clients.getIfUnique();
            return client == null ? _ -> {} : new RemoteClientMetrics(client);
        }
    }

    /** Binds the application's {@link ReplicaTraces}, or else ones for its {@link OpenTelemetry}. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = {OPEN_TELEMETRY, "io.quorate.opentelemetry.ReplicaTraces"})
    static class Traces {
        @Lazy(false)
        @Bean
        @ConditionalOnMissingBean(GroupStateMachines.class)
        InitializingBean quorateTraceBinder(
                Replica replica, ObjectProvider<ReplicaTraces> own, ObjectProvider<OpenTelemetry> telemetry) {
            return () -> tracesOf(own, telemetry, ReplicaTraces::new).ifPresent(traces -> traces.bindTo(replica));
        }

        @Lazy(false)
        @Bean
        @ConditionalOnBean(GroupStateMachines.class)
        InitializingBean quorateNodeTraceBinder(
                ReplicaNode node, ObjectProvider<ReplicaTraces> own, ObjectProvider<OpenTelemetry> telemetry) {
            return () -> tracesOf(own, telemetry, ReplicaTraces::new).ifPresent(traces -> traces.bindTo(node));
        }
    }

    /** As {@link Traces}, for the remote client. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = {OPEN_TELEMETRY, "io.quorate.opentelemetry.RemoteClientTraces"})
    static class ClientTraces {
        @Lazy(false)
        @Bean
        InitializingBean quorateClientTraceBinder(
                ObjectProvider<RemoteClient> clients,
                ObjectProvider<RemoteClientTraces> own,
                ObjectProvider<OpenTelemetry> telemetry) {
            return () -> tracesOf(own, telemetry, RemoteClientTraces::new)
                    .ifPresent(traces -> clients.forEach(traces::bindTo));
        }
    }

    private static <T, O> Optional<T> tracesOf(
            ObjectProvider<T> own, ObjectProvider<O> telemetry, Function<O, T> create) {
        return Optional.ofNullable(own.getIfAvailable())
                .or(() -> Optional.ofNullable(telemetry.getIfUnique()).map(create));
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
