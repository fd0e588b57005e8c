package io.quorate.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.junit.jupiter.api.Test;

class ProcessMetersTest {

    @Test
    void metricsThatJavaCannotReadAreLeftOut() {
        PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
        ProcessMeters.bindIfReadable(registry, "processors", () -> {
            throw new NullPointerException();
        });
        ProcessMeters.bindIfReadable(registry, "uptime", UptimeMetrics::new);
        assertThat(registry.scrape()).contains("process_uptime");
    }
}
