package io.quorate.micrometer;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.quorate.support.library.Library;
import io.quorate.support.library.LibraryCheck;
import java.time.Duration;
import java.util.List;
import java.util.function.DoubleSupplier;
import java.util.stream.LongStream;

/** Registers meters whose names begin with one prefix, and that share tags. */
record MeterFactory(MeterRegistry registry, String prefix, Tags tags) {

    /** The bounds of the buckets of each timer, which are also those of the server's calls. */
    static final List<Duration> BUCKETS = LongStream.of(
                    100,
                    250,
                    500,
                    1_000,
                    2_500,
                    5_000,
                    10_000,
                    25_000,
                    50_000,
                    100_000,
                    250_000,
                    500_000,
                    1_000_000,
                    2_500_000,
                    5_000_000,
                    10_000_000)
            .mapToObj(micros -> Duration.ofNanos(1_000 * micros))
            .toList();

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

    // Micrometer 1.1, which an application may bring, lacks the replacement.
    @SuppressWarnings("deprecation")
    Timer timer(String name, String description) {
        return Timer.builder(prefix + name)
                .description(description)
                .tags(tags)
                .sla(BUCKETS.toArray(Duration[]::new))
                .register(registry);
    }
}
