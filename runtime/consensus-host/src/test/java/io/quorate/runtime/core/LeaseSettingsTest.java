package io.quorate.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Provider;
import io.quorate.api.Setting;
import io.quorate.api.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaseSettingsTest {

    private static final class Leases implements Provider {
        @Override
        public String name() {
            return "leases";
        }

        @Override
        public String description() {
            return "leases alone";
        }

        @Override
        public List<Setting> settings() {
            return List.of(LeaseSettings.leaseReads("all need it"), LeaseSettings.clockError());
        }
    }

    private static Settings on(int clockErrorPercent) {
        return Settings.of(
                new Leases(),
                Map.of("lease_reads", "true", "clock_error_percent_max", Integer.toString(clockErrorPercent)));
    }

    @Test
    void leasesAreOffUnlessTheyAreTurnedOn() {
        Settings defaults = Settings.defaults(new Leases());
        assertThat(LeaseSettings.areOn(defaults)).isFalse();
        assertThat(LeaseSettings.percent(defaults)).isZero();
        assertThat(LeaseSettings.areOn(on(5))).isTrue();
        assertThat(LeaseSettings.percent(on(5))).isEqualTo(90);
    }

    /** With the slowest clock on the leader and the fastest on a voter. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5, 10, 33, 50})
    void aLeaseIsOverBeforeThePromisesItReliesOn(int clockError) {
        int percent = LeaseSettings.percent(on(clockError));
        LeasePromise promise = new LeasePromise(Duration.ofMillis(10), 50, percent);
        double leaseEnds = promise.leaseNanos() / (1 - clockError / 100.0);
        double promiseEnds = promise.millis() * 1e6 / (1 + clockError / 100.0);
        assertThat(leaseEnds).isPositive().isLessThanOrEqualTo(promiseEnds);
    }
}
