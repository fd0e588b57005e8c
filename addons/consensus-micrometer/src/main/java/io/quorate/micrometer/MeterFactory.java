package io.quorate.micrometer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.quorate.support.library.Library;
import io.quorate.support.library.LibraryCheck;
import java.util.function.DoubleSupplier;

/** Registers meters whose names begin with one prefix, and that share tags. */
record MeterFactory(MeterRegistry registry, String prefix, Tags tags) {

    /** Refuses a Micrometer that cannot remove meters. */
    static void checkLibrary() {
        LibraryCheck.of("the metrics", MeterFactory.class)
                .needs(Library.MICROMETER, () -> MeterRegistry.class.getMethod("remove", Meter.class))
                .enforce();
    }

    MeterFactory tagged(String key, String value) {
        return tagged(Tags.of(key, value));
    }

    MeterFactory tagged(Tags more) {
        return new MeterFactory(registry, prefix, tags.and(more));
    }

    Meter gauge(String name, String description, DoubleSupplier value) {
        return Gauge.builder(prefix + name, value::getAsDouble)
                .description(description)
                .tags(tags)
                .register(registry);
    }

    Meter counter(String name, String description, DoubleSupplier value) {
        // A counter holds only a weak reference to the object that it samples. So let it sample
        // the registry, which outlives it, instead of the supplier.
        return FunctionCounter.builder(prefix + name, registry, _ -> value.getAsDouble())
                .description(description)
                .tags(tags)
                .register(registry);
    }
}
