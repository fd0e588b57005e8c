package io.quorate.server.observe;

import com.google.protobuf.Message;
import io.micrometer.core.instrument.MeterRegistry;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.protocol.KvSink;
import io.quorate.kv.protocol.KvStream;
import io.quorate.server.config.NodeConfig;
import jakarta.inject.Singleton;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Counts and times the reads and writes of clients, with the outcome that the client sees. */
@Singleton
public final class CallMeters {
    private static final Set<KvMethod<?, ?>> READS =
            Set.of(
                    KvMethod.GET,
                    KvMethod.RANGE,
                    KvMethod.QUERY,
                    KvMethod.READ_VERSION,
                    KvMethod.LIST_COLUMN_FAMILIES);

    private final boolean enabled;
    private final CallMeter writes;
    private final CallMeter reads;

    CallMeters(NodeConfig config, MeterRegistry registry) {
        enabled = !config.httpAddress().isEmpty();
        writes = new CallMeter(registry, "write");
        reads = new CallMeter(registry, "read");
    }

    /**
     * Wraps a service.
     *
     * @param forwardsWrites whether the service passes writes to another node right now
     */
    public KvService metered(KvService service, BooleanSupplier forwardsWrites) {
        if (!enabled) {
            return service;
        }
        return new KvService() {
            @Override
            public <Q extends Message, A extends Message> CompletionStage<A> call(
                    KvMethod<Q, A> method, Q request) {
                boolean isWrite = method == KvMethod.WRITE;
                if (!isWrite && !READS.contains(method)) {
                    return service.call(method, request);
                }
                CallMeter meter = isWrite ? writes : reads;
                boolean isForwarded = isWrite && forwardsWrites.getAsBoolean();
                long startNanos = System.nanoTime();
                return service.call(method, request)
                        .whenComplete(
                                (reply, failure) -> meter.record(startNanos, failure, isForwarded));
            }

            @Override
            public <Q extends Message, A extends Message> KvStream open(
                    KvMethod<Q, A> method, Q request, KvSink<A> sink) {
                return service.open(
                        method,
                        request,
                        method == KvMethod.RANGE_STREAM ? new ScanSink<>(sink, reads) : sink);
            }
        };
    }

    /** Whether calls are metered. A node without an HTTP address collects no metrics. */
    boolean isEnabled() {
        return enabled;
    }

    CallMeter writes() {
        return writes;
    }

    CallMeter reads() {
        return reads;
    }

    /** Meters a scan as one read, up to its first reply: the client sets the pace of the rest. */
    private static final class ScanSink<A> implements KvSink<A> {
        private final KvSink<A> sink;
        private final CallMeter meter;
        private final long startNanos = System.nanoTime();
        private final AtomicBoolean recorded = new AtomicBoolean();

        ScanSink(KvSink<A> sink, CallMeter meter) {
            this.sink = sink;
            this.meter = meter;
        }

        private void recordOnce(@Nullable KvFailure failure) {
            if (!recorded.getAndSet(true)) {
                meter.record(startNanos, failure, false);
            }
        }

        @Override
        public boolean hasRoom() {
            return sink.hasRoom();
        }

        @Override
        public void send(A reply) {
            recordOnce(null);
            sink.send(reply);
        }

        @Override
        public void end() {
            sink.end();
        }

        @Override
        public void fail(KvFailure failure) {
            recordOnce(failure);
            sink.fail(failure);
        }
    }
}
