package io.quorate.server.observe;

import io.quorate.kv.protocol.meter.CommandMeter;
import io.quorate.kv.protocol.meter.Distribution;
import io.quorate.kv.protocol.meter.MetricsText;
import io.quorate.kv.protocol.meter.RequestKind;
import io.quorate.kv.protocol.meter.RequestMeter;
import io.quorate.kv.protocol.meter.RequestOutcome;
import io.quorate.kv.v1.StatusReply;
import io.quorate.server.meter.Meters;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;

/**
 * Writes the metrics of requests and of the node's own writing. They bypass the registry, since the meters already have
 * the counts. Guarded by {@link Metrics}.
 */
final class RequestMetrics {

    private static final List<Long> FINE = micros(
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
            10_000_000);

    /** There are hundreds of commands. */
    private static final List<Long> COARSE = micros(1_000, 5_000, 25_000, 100_000, 500_000, 2_500_000);

    private static final String CALLS_HELP = "Reads and writes of clients of all protocols, by kind and outcome.";
    private static final long MAX_PERIOD_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final Meters meters;

    /** Two readings of the calls, at least a minute apart. The maxima are those since the older. */
    private Map<Map<String, String>, Distribution> older = Map.of();

    private Map<Map<String, String>, Distribution> newer = Map.of();
    private long newerNanos = System.nanoTime();

    RequestMetrics(Meters meters) {
        this.meters = meters;
    }

    private static List<Long> micros(long... bounds) {
        return LongStream.of(bounds).map(TimeUnit.MICROSECONDS::toNanos).boxed().toList();
    }

    String text(StatusReply status) {
        MetricsText text = new MetricsText();
        addCalls(text);
        addCommands(text);
        text.family("quorate_keys", "gauge", "The keys of a protocol; for native, an estimate.");
        text.value(Map.of("protocol", Meters.NATIVE), status.hasKeys() ? (double) status.getKeys() : Double.NaN);
        status.getProtocolKeysMap()
                .forEach((protocol, keys) -> text.value(Map.of("protocol", protocol), keys.doubleValue()));
        text.family("quorate_log_sync_seconds", "histogram", "Writes of the log, each with its sync.")
                .histogram(Map.of(), meters.logSyncs(), FINE);
        text.family(
                        "quorate_kv_apply_seconds",
                        "histogram",
                        "Rounds of applying commands, each with its write to the store.")
                .histogram(Map.of(), meters.applies(), FINE);
        return text.toString();
    }

    private void addCalls(MetricsText text) {
        Map<Map<String, String>, Distribution> calls = calls();
        if (System.nanoTime() - newerNanos >= MAX_PERIOD_NANOS) {
            older = newer;
            newer = calls;
            newerNanos = System.nanoTime();
        }
        text.family("quorate_kv_calls_seconds", "histogram", CALLS_HELP);
        calls.forEach((labels, times) -> text.histogram(labels, times, FINE));
        text.family("quorate_kv_calls_seconds_max", "gauge", CALLS_HELP);
        calls.forEach((labels, times) -> text.value(
                labels,
                times.minus(older.getOrDefault(labels, Distribution.EMPTY)).percentileNanos(100) / 1e9));
    }

    private Map<Map<String, String>, Distribution> calls() {
        Map<Map<String, String>, Distribution> calls = new LinkedHashMap<>();
        for (RequestKind call : List.of(RequestKind.READ, RequestKind.WRITE)) {
            for (RequestOutcome each : RequestOutcome.values()) {
                calls.merge(
                        Map.of(
                                "call",
                                call.name().toLowerCase(Locale.ROOT),
                                "outcome",
                                (each == RequestOutcome.REJECTED ? RequestOutcome.INVALID : each).word()),
                        meters.times((kind, outcome) -> kind == call && outcome == each),
                        Distribution::plus);
            }
        }
        return calls;
    }

    private void addCommands(MetricsText text) {
        text.family("quorate_requests_total", "counter", "Requests of clients, by command and outcome.");
        forEachCommand((protocol, command) -> {
            for (RequestOutcome outcome : RequestOutcome.values()) {
                long count = command.count(outcome);
                if (count > 0) {
                    text.value(
                            Map.of("protocol", protocol, "command", command.name(), "outcome", outcome.word()),
                            (double) count);
                }
            }
        });
        text.family(
                "quorate_request_seconds",
                "histogram",
                "The times that clients saw, without watches and blocked commands.");
        forEachCommand((protocol, command) -> {
            Distribution times = command.times((kind, outcome) -> kind != RequestKind.WAIT);
            if (times.count() > 0) {
                text.histogram(Map.of("protocol", protocol, "command", command.name()), times, COARSE);
            }
        });
    }

    private void forEachCommand(BiConsumer<String, CommandMeter> action) {
        for (RequestMeter meter : meters.all()) {
            meter.commands().forEach(command -> action.accept(meter.protocol(), command));
        }
    }
}
