package io.quorate.micrometer;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.api.BackupStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackupMetersTest {
    private final MockClock clock = new MockClock();
    private final MeterRegistry registry = new SimpleMeterRegistry(SimpleConfig.DEFAULT, clock);

    @Test
    void gaugesShowTheWorstGroupAndNothingWithoutBackups() {
        List<BackupStatus> groups = new ArrayList<>();
        new BackupMeters(new MeterFactory(registry, "", Tags.empty()), () -> groups).bind();
        assertThat(values()).containsOnly(Double.NaN);

        groups.add(group(9, Optional.empty(), Optional.of("away")));
        assertThat(values()).containsExactly(9.0, Double.NaN, 1.0, 100.0);

        Instant now = Instant.ofEpochMilli(clock.wallTime());
        groups.add(group(2, Optional.of(now.minusSeconds(60)), Optional.empty()));
        groups.add(group(0, Optional.of(now), Optional.of("away")));
        assertThat(values()).containsExactly(9.0, 60.0, 2.0, 300.0);
    }

    private static BackupStatus group(int ageSeconds, Optional<Instant> snapshot, Optional<String> problem) {
        return new BackupStatus(
                "folder", Duration.ofDays(7), List.of(), 1, Duration.ofSeconds(ageSeconds), snapshot, 100, problem);
    }

    private List<Double> values() {
        return Stream.of("age.seconds", "snapshot.age.seconds", "failing", "spool.bytes")
                .map(name -> registry.get("backup." + name).gauge().value())
                .toList();
    }
}
