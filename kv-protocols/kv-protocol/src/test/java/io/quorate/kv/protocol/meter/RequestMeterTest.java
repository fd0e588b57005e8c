package io.quorate.kv.protocol.meter;

import static io.quorate.kv.protocol.meter.ManualHost.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.access.Requester;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RequestMeterTest {

    private static final long MILLI = 1_000_000;

    private final ManualHost node = new ManualHost();
    private final RequestMeter meter = node.meter;

    @Test
    void countsTimesByOutcomeAndErrorsByCode() {
        CommandMeter get = meter.command("get");
        for (int millis = 1; millis <= 100; millis++) {
            get.record(request("", "k", 0), RequestKind.READ, RequestOutcome.OK, "", -millis * MILLI);
        }
        Distribution before = get.times();
        get.record(request("", "k", 0), RequestKind.READ, RequestOutcome.INVALID, "WRONGTYPE", -1_000_000 * MILLI);

        assertThat(before.sumNanos()).isEqualTo(5_050 * MILLI);
        assertThat(before.countAtMost(25 * MILLI)).isEqualTo(25);
        assertThat(before.percentileNanos(50)).isEqualTo(50 * MILLI);
        assertThat(before.percentileNanos(99)).isEqualTo(100 * MILLI);
        assertThat(get.times().minus(before).count()).isEqualTo(1);
        assertThat(get.count(RequestOutcome.OK)).isEqualTo(100);
        assertThat(get.codes()).containsExactly(Map.entry("WRONGTYPE", 1L));
        assertThat(new MetricsText()
                        .family("t", "histogram", "Times.")
                        .histogram(Map.of("c", "a\"b"), get.times(), List.of(MILLI))
                        .toString()
                        .lines())
                .contains(
                        "t_bucket{c=\"a\\\"b\",le=\"0.001\"} 1",
                        "t_bucket{c=\"a\\\"b\",le=\"+Inf\"} 101",
                        "t_count{c=\"a\\\"b\"} 101");
    }

    @Test
    void inventedNamesDoNotGrowTheMeters() {
        CommandMeter eval = meter.command("eval");
        for (int i = 0; i < 2_000; i++) {
            eval.record(request("", "k", 0), RequestKind.WRITE, RequestOutcome.INVALID, "E" + i, 0);
            meter.command("c" + i);
        }

        assertThat(eval.codes()).hasSize(33).containsEntry("OTHER", 2_000L - 32);
        assertThat(meter.commands()).hasSize(1_025);
    }

    @Test
    void monitorSeesRequestsUntilItIsRemoved() {
        List<String> seen = new ArrayList<>();
        Runnable remove = meter.monitor(request -> seen.add(request.key().key().toUtf8()));
        node.write("set", request("", "a", 0), 1);
        remove.run();
        node.write("set", request("", "b", 0), 1);

        assertThat(seen).containsExactly("a");
        assertThat(meter.isMonitored()).isFalse();
    }

    @Test
    void lightLoadIsExactAndIsForgottenAfterAMinute() {
        for (int i = 0; i < 2_000; i++) {
            node.write("set", request("shop", "k" + i % 4, 0), 1);
        }
        node.nowMillis = 30_000;

        RecentLoad.Report load = meter.recentLoad();
        assertThat(load.isSampled()).isFalse();
        assertThat(load.keys().values()).extracting(Tally::requests).containsExactly(500L, 500L, 500L, 500L);
        assertThat(load.clients())
                .containsExactly(Map.entry(
                        new Requester("app", "10.0.0.1", "resp", "shop"), new Tally(2_000, 0, 2_000 * MILLI, 0)));
        node.nowMillis = 61_000;
        assertThat(meter.recentLoad().commands()).isEmpty();
    }

    @Test
    void manyKeysDoNotGrowTheRanking() {
        for (int i = 0; i < 2_000; i++) {
            node.write("set", request("", "k" + i, 0), 1);
        }

        assertThat(meter.recentLoad().keys()).hasSizeBetween(1, 256);
    }

    /** The bounds are more than ten standard deviations from the true counts. */
    @Test
    void heavyLoadIsSampledAndItsHotKeyStandsOut() {
        AtomicInteger looks = new AtomicInteger();
        Requester client = request("", "", 0).requester();
        for (int i = 0; i < 500_000; i++) {
            int number = i % 5 == 0 ? -1 : i;
            node.nowMillis = i / 20;
            node.write(
                    "set",
                    new MeteredRequest() {
                        @Override
                        public Requester requester() {
                            looks.incrementAndGet();
                            return client;
                        }

                        @Override
                        public KeyName key() {
                            return new KeyName("", Bytes.utf8("k" + number));
                        }
                    },
                    1);
        }

        RecentLoad.Report load = meter.recentLoad();
        assertThat(load.isSampled()).isTrue();
        assertThat(looks.get()).isLessThan(12_000);
        assertThat(load.keys()).as("of three slices").hasSizeLessThanOrEqualTo(3 * 256);
        assertThat(load.commands().values())
                .singleElement()
                .satisfies(set -> assertThat(set.requests()).isBetween(400_000L, 600_000L));
        assertThat(load.keys())
                .hasEntrySatisfying(
                        new KeyName("", Bytes.utf8("k-1")),
                        hot -> assertThat(hot.requests()).isBetween(60_000L, 140_000L));
    }
}
