package io.quorate.kv.protocol.meter;

import io.quorate.kv.protocol.access.Requester;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * The busiest commands, clients and keys of about the last minute. Thread-safe.
 *
 * <p>It takes every request while they are few, and otherwise a random sample of a few hundred a second, each of which
 * stands for many. The other requests take no lock.
 */
public final class RecentLoad {

    /**
     * The load of a span of time that ends now.
     *
     * @param isSampled whether the numbers are estimates
     */
    public record Report(
            long nanos,
            boolean isSampled,
            Map<String, Tally> commands,
            Map<Requester, Tally> clients,
            Map<KeyName, Tally> keys) {}

    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long SLICE_NANOS = 10 * SECOND_NANOS;
    private static final long SPAN_NANOS = 6 * SLICE_NANOS;
    private static final int SAMPLES_PER_SECOND_MAX = 2_048;

    /** A sample costs a tenth of a small request, and a minute of these suffices for a ranking. */
    private static final int SAMPLES_PER_BUSY_SECOND = 256;

    private static final class Slice {
        final long startNanos;
        final BusiestItems<String> commands = new BusiestItems<>();
        final BusiestItems<Requester> clients = new BusiestItems<>();
        final BusiestItems<KeyName> keys = new BusiestItems<>();
        boolean isSampled;

        Slice(long startNanos) {
            this.startNanos = startNanos;
        }
    }

    private final Deque<Slice> slices = new ArrayDeque<>();

    /** One in so many requests is taken, until {@link #secondEndNanos}. */
    private volatile int stride = 1;

    private volatile long secondEndNanos;
    private int samplesInSecond;
    private long requestsInSecond;

    RecentLoad(long nowNanos) {
        secondEndNanos = nowNanos;
    }

    void offer(String command, MeteredRequest request, RequestOutcome outcome, long nanos, long nowNanos) {
        if (nowNanos - secondEndNanos >= 0) {
            beginSecond(nowNanos);
        }
        int weight = stride;
        if (weight == 1 || ThreadLocalRandom.current().nextInt(weight) == 0) {
            Tally tally = new Tally(weight, outcome.isError() ? weight : 0, weight * nanos, weight * request.bytes());
            add(command, withoutPort(request.requester()), request.key(), tally, nowNanos);
        }
    }

    /** Many connections of one application count as one client. */
    private static Requester withoutPort(Requester client) {
        String address = client.address();
        int colon = address.lastIndexOf(':');
        boolean hasPort = colon > 0 && (address.indexOf(':') == colon || address.charAt(colon - 1) == ']');
        return hasPort
                ? new Requester(client.user(), address.substring(0, colon), client.protocol(), client.client())
                : client;
    }

    private synchronized void beginSecond(long nowNanos) {
        long lateNanos = nowNanos - secondEndNanos;
        if (lateNanos >= 0) {
            long expected = lateNanos < SECOND_NANOS ? requestsInSecond : 0;
            stride = expected < SAMPLES_PER_SECOND_MAX ? 1 : (int) (expected / SAMPLES_PER_BUSY_SECOND);
            samplesInSecond = 0;
            requestsInSecond = 0;
            secondEndNanos = nowNanos + SECOND_NANOS;
        }
    }

    private synchronized void add(String command, Requester client, KeyName key, Tally tally, long nowNanos) {
        if (slices.isEmpty() || nowNanos - slices.getLast().startNanos >= SLICE_NANOS) {
            forgetOld(nowNanos);
            slices.add(new Slice(nowNanos));
        }
        Slice slice = slices.getLast();
        slice.isSampled |= tally.requests() > 1;
        slice.commands.add(command, tally);
        slice.clients.add(client, tally);
        if (!key.key().isEmpty()) {
            slice.keys.add(key, tally);
        }
        requestsInSecond += tally.requests();
        if (++samplesInSecond % SAMPLES_PER_SECOND_MAX == 0) {
            stride = Math.min(8 * stride, 1 << 20);
        }
    }

    private void forgetOld(long nowNanos) {
        slices.removeIf(slice -> nowNanos - slice.startNanos > SPAN_NANOS);
    }

    synchronized Report report(long nowNanos) {
        forgetOld(nowNanos);
        Report report = new Report(
                slices.isEmpty() ? 0 : nowNanos - slices.getFirst().startNanos,
                slices.stream().anyMatch(slice -> slice.isSampled),
                new HashMap<>(),
                new HashMap<>(),
                new HashMap<>());
        for (Slice slice : slices) {
            slice.commands.addTo(report.commands());
            slice.clients.addTo(report.clients());
            slice.keys.addTo(report.keys());
        }
        return report;
    }
}
