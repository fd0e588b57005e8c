package io.quorate.kv.protocol.meter;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiPredicate;

/** Counts and times the requests of one command, since the node's start. Thread-safe. */
public final class CommandMeter {

    private static final RequestKind[] KINDS = RequestKind.values();
    private static final RequestOutcome[] OUTCOMES = RequestOutcome.values();

    /** Scripts can invent error codes. Those beyond this number count as {@code OTHER}. */
    private static final int CODES_MAX = 32;

    private static final int CODE_LENGTH_MAX = 40;

    private final RequestMeter protocol;
    private final String name;
    private final AtomicReferenceArray<Durations> series = new AtomicReferenceArray<>(KINDS.length * OUTCOMES.length);
    private final Map<String, LongAdder> codes = new ConcurrentHashMap<>();

    CommandMeter(RequestMeter protocol, String name) {
        this.protocol = protocol;
        this.name = name;
    }

    public String name() {
        return name;
    }

    /**
     * Records a request whose reply is being sent. Call it exactly once for each.
     *
     * @param code the protocol's word for the error that the client gets; empty if there is none
     * @param startNanos the request's arrival, by {@link RequestMeter#nanoTime}
     */
    @SuppressWarnings("EnumOrdinal") // It indexes an array that never leaves this object.
    public void record(MeteredRequest request, RequestKind kind, RequestOutcome outcome, String code, long startNanos) {
        long endNanos = protocol.nanoTime();
        long nanos = Math.max(0, endNanos - startNanos);
        durations(kind.ordinal() * OUTCOMES.length + outcome.ordinal()).record(nanos);
        if (!code.isEmpty()) {
            count(code);
        }
        protocol.onRecorded(name, request, kind, outcome, nanos, endNanos);
    }

    private Durations durations(int index) {
        if (series.get(index) == null) {
            series.compareAndSet(index, null, new Durations());
        }
        return series.get(index);
    }

    private void count(String code) {
        boolean fits = codes.containsKey(code) || (codes.size() < CODES_MAX && code.length() <= CODE_LENGTH_MAX);
        codes.computeIfAbsent(fits ? code : "OTHER", absent -> new LongAdder()).increment();
    }

    /** The times of all requests. */
    public Distribution times() {
        return times((kind, outcome) -> true);
    }

    /** The times of some requests. */
    public Distribution times(BiPredicate<RequestKind, RequestOutcome> filter) {
        Distribution sum = Distribution.EMPTY;
        for (int i = 0; i < series.length(); i++) {
            Durations each = series.get(i);
            if (each != null && filter.test(KINDS[i / OUTCOMES.length], OUTCOMES[i % OUTCOMES.length])) {
                sum = sum.plus(each.read());
            }
        }
        return sum;
    }

    public long count(RequestOutcome wanted) {
        return times((kind, outcome) -> outcome == wanted).count();
    }

    /** The number of requests that ended with each error code, ordered by code. */
    public Map<String, Long> codes() {
        Map<String, Long> counts = new TreeMap<>();
        codes.forEach((code, count) -> counts.put(code, count.sum()));
        return counts;
    }
}
