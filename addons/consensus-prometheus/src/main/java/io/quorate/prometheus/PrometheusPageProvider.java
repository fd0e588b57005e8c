package io.quorate.prometheus;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorate.api.Replica;
import io.quorate.api.ReplicaNode;
import io.quorate.micrometer.ReplicaMetrics;
import io.quorate.micrometer.ReplicaNodeMetrics;
import io.quorate.support.OpenParts;
import io.quorate.support.observe.MetricsPageProvider;

/** Gives each admin port a registry of its own, which an application's registries know nothing of. */
public final class PrometheusPageProvider implements MetricsPageProvider {

    /** For {@link java.util.ServiceLoader}. */
    public PrometheusPageProvider() {}

    @Override
    public Page open(Replica replica) {
        ReplicaMetrics metrics = new ReplicaMetrics(replica);
        return pageOf(metrics, metrics::close);
    }

    @Override
    public Page open(ReplicaNode node) {
        ReplicaNodeMetrics metrics = new ReplicaNodeMetrics(node);
        return pageOf(metrics, metrics::close);
    }

    private static Page pageOf(MeterBinder metrics, Runnable unbind) {
        return OpenParts.open(parts -> {
            PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
            parts.add(registry::close);
            parts.add(new ProcessMeters()).bindTo(registry);
            parts.add(unbind::run);
            metrics.bindTo(registry);
            return new RegistryPage(registry, parts);
        });
    }

    private record RegistryPage(PrometheusMeterRegistry registry, OpenParts parts) implements Page {
        @Override
        public String scrape() {
            return registry.scrape();
        }

        @Override
        public void close() {
            parts.close();
        }
    }
}
