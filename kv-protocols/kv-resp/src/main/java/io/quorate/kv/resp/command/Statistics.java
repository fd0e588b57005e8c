package io.quorate.kv.resp.command;

import static io.quorate.kv.resp.command.InfoCommand.lines;

import io.quorate.api.Bytes;
import io.quorate.kv.program.ProgramListener;
import io.quorate.kv.protocol.meter.CommandMeter;
import io.quorate.kv.protocol.meter.Distribution;
import io.quorate.kv.protocol.meter.RequestKind;
import io.quorate.kv.protocol.meter.RequestMeter;
import io.quorate.kv.protocol.meter.RequestOutcome;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.program.wire.Replies;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The counters of INFO since the node's start, or since CONFIG RESETSTAT. Thread-safe. */
public final class Statistics implements ProgramListener {

    private static final List<String> PERCENTILES = List.of("50", "99", "99.9");

    /**
     * What the meter of one command has counted.
     *
     * @param waited the requests that have blocked, whose times are left out
     */
    private record Counts(Distribution run, long waited, long rejected, long failed) {

        static final Counts NONE = new Counts(Distribution.EMPTY, 0, 0, 0);

        static Counts of(CommandMeter meter) {
            return new Counts(
                    meter.times((kind, outcome) -> !isRejection(outcome) && kind != RequestKind.WAIT),
                    meter.times((kind, outcome) -> !isRejection(outcome) && kind == RequestKind.WAIT)
                            .count(),
                    meter.times((kind, outcome) -> isRejection(outcome)).count(),
                    meter.count(RequestOutcome.INVALID)
                            + meter.count(RequestOutcome.UNKNOWN)
                            + meter.count(RequestOutcome.FAILED));
        }

        private static boolean isRejection(RequestOutcome outcome) {
            return outcome == RequestOutcome.REJECTED || outcome == RequestOutcome.REFUSED;
        }

        Counts minus(Counts earlier) {
            return new Counts(
                    run.minus(earlier.run),
                    waited - earlier.waited,
                    rejected - earlier.rejected,
                    failed - earlier.failed);
        }

        long calls() {
            return run.count() + waited;
        }
    }

    private final RequestMeter meter;
    private final LongAdder hits = new LongAdder();
    private final LongAdder misses = new LongAdder();
    private final LongAdder expired = new LongAdder();
    private final LongAdder inputBytes = new LongAdder();
    private final LongAdder outputBytes = new LongAdder();
    private final LongAdder rejectedConnections = new LongAdder();
    private volatile Map<String, Counts> atReset = Map.of();
    private volatile Map<String, Long> errorsAtReset = Map.of();

    Statistics(RequestMeter meter) {
        this.meter = meter;
    }

    public void countInput(int bytes) {
        inputBytes.add(bytes);
    }

    public void countOutput(int bytes) {
        outputBytes.add(bytes);
    }

    public void countRejectedConnection() {
        rejectedConnections.increment();
    }

    /** Counts hits and misses, for the commands whose reply shows whether a key exists. */
    void countLookups(String command, Bytes reply) {
        switch (command) {
            case "get", "getex", "getdel" -> (Replies.isNil(reply) ? misses : hits).increment();
            case "hgetall", "smembers" -> (reply.get(1) == '0' ? misses : hits).increment();
            case "mget" -> countStrings(reply);
            default -> {}
        }
    }

    private void countStrings(Bytes array) {
        int at = endOfLine(array, 0);
        while (at < array.size()) {
            int next = endOfLine(array, at);
            boolean isNil = array.get(at) == '_' || array.get(at + 1) == '-';
            (isNil ? misses : hits).increment();
            at = isNil ? next : next + (int) Replies.integer(array.slice(at, next)) + 2;
        }
    }

    private static int endOfLine(Bytes reply, int from) {
        int at = from;
        while (reply.get(at) != '\n') {
            at++;
        }
        return at + 1;
    }

    @Override
    public void onEvents(long version, List<Bytes> events) {
        for (Bytes event : events) {
            if (event.get(0) == Event.EXPIRED && Event.decode(event) instanceof Event.Expired removed) {
                expired.add(removed.keys());
            }
        }
    }

    @Override
    public void onGap(long version) {
        // The keys that expired before a snapshot were not removed by this node.
    }

    void reset() {
        Stream.of(hits, misses, expired, inputBytes, outputBytes, rejectedConnections)
                .forEach(LongAdder::reset);
        atReset = meter.commands().stream().collect(Collectors.toMap(CommandMeter::name, Counts::of));
        errorsAtReset = errorsSinceStart();
    }

    private Map<String, Counts> commands() {
        Map<String, Counts> earlier = atReset;
        Map<String, Counts> all = new TreeMap<>();
        for (CommandMeter each : meter.commands()) {
            all.put(each.name(), Counts.of(each).minus(earlier.getOrDefault(each.name(), Counts.NONE)));
        }
        return all;
    }

    private Map<String, Long> errors() {
        Map<String, Long> all = errorsSinceStart();
        errorsAtReset.forEach((code, count) -> all.merge(code, -count, Long::sum));
        all.values().removeIf(count -> count <= 0);
        return all;
    }

    private Map<String, Long> errorsSinceStart() {
        Map<String, Long> all = new TreeMap<>();
        meter.commands().forEach(each -> each.codes().forEach((code, count) -> all.merge(code, count, Long::sum)));
        return all;
    }

    /** Its lines in the section Stats. */
    String totals() {
        return lines(
                "total_net_input_bytes:" + inputBytes.sum(),
                "total_net_output_bytes:" + outputBytes.sum(),
                "rejected_connections:" + rejectedConnections.sum(),
                "expired_keys:" + expired.sum(),
                "keyspace_hits:" + hits.sum(),
                "keyspace_misses:" + misses.sum(),
                "total_error_replies:"
                        + errors().values().stream().mapToLong(Long::longValue).sum());
    }

    String errorStats() {
        StringBuilder text = new StringBuilder();
        errors().forEach((code, count) -> text.append(lines("errorstat_" + code + ":count=" + count)));
        return text.toString();
    }

    String commandStats() {
        StringBuilder text = new StringBuilder();
        commands().forEach((name, counts) -> {
            if (counts.calls() + counts.rejected() > 0 && !name.equals(Commands.UNKNOWN)) {
                long micros = counts.run().sumNanos() / 1_000;
                text.append(String.format(
                                Locale.ROOT,
                                "cmdstat_%s:calls=%d,usec=%d,usec_per_call=%.2f,rejected_calls=%d,failed_calls=%d",
                                name,
                                counts.calls(),
                                micros,
                                (double) micros / Math.max(1, counts.calls()),
                                counts.rejected(),
                                counts.failed()))
                        .append("\r\n");
            }
        });
        return text.toString();
    }

    String latencyStats() {
        StringBuilder text = new StringBuilder();
        commands().forEach((name, counts) -> {
            if (counts.run().count() > 0) {
                text.append(lines("latency_percentiles_usec_" + name + ":" + percentiles(counts.run())));
            }
        });
        return text.toString();
    }

    private static String percentiles(Distribution times) {
        return PERCENTILES.stream()
                .map(percent -> String.format(
                        Locale.ROOT, "p%s=%.3f", percent, times.percentileNanos(Double.parseDouble(percent)) / 1e3))
                .collect(Collectors.joining(","));
    }
}
