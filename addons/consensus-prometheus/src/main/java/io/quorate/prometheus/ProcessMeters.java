package io.quorate.prometheus;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Micrometer's usual meters of the JVM and its process, in one registry. */
public final class ProcessMeters implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ProcessMeters.class);

    private final JvmGcMetrics collections = new JvmGcMetrics();

    public void bindTo(MeterRegistry registry) {
        new JvmMemoryMetrics().bindTo(registry);
        new JvmThreadMetrics().bindTo(registry);
        collections.bindTo(registry);
        bindIfReadable(registry, "processors", ProcessorMetrics::new);
        new UptimeMetrics().bindTo(registry);
        bindIfReadable(registry, "open files", FileDescriptorMetrics::new);
    }

    /**
     * Binds optional metrics of the system. Java cannot read them under some cgroup layouts, and the process then runs
     * without them.
     */
    static void bindIfReadable(MeterRegistry registry, String subject, Supplier<MeterBinder> metrics) {
        try {
            metrics.get().bindTo(registry);
        } catch (RuntimeException | InternalError e) {
            LOG.warn("there are no metrics of {}, since Java cannot read them here: {}", subject, e.toString());
        }
    }

    /** Stops listening to the garbage collector. */
    @Override
    public void close() {
        collections.close();
    }
}
