package io.quorate.kv.etcd.meter;

import com.google.common.base.CaseFormat;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.EtcdException.Code;
import io.quorate.kv.protocol.access.Requester;
import io.quorate.kv.protocol.meter.CommandMeter;
import io.quorate.kv.protocol.meter.Distribution;
import io.quorate.kv.protocol.meter.MeteredRequest;
import io.quorate.kv.protocol.meter.RequestKind;
import io.quorate.kv.protocol.meter.RequestMeter;
import io.quorate.kv.protocol.meter.RequestOutcome;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Meters the calls of one method, over gRPC and JSON alike. Thread-safe. */
public final class MethodMeter {

    /** The type of a method with one request and one reply. */
    public static final String UNARY = "unary";

    private record Unopened(Requester requester) implements MeteredRequest {}

    private final RequestMeter protocol;
    private final String service;
    private final String name;
    private final String type;
    private final LongAdder ofAllMethods;
    private final LongAdder started = new LongAdder();

    /** Subtracting the errors from all calls would give a counter that can fall. */
    private final LongAdder succeeded = new LongAdder();

    /**
     * Creates a meter.
     *
     * @param type {@link #UNARY}, {@code server_stream} or {@code bidi_stream}
     * @param ofAllMethods counts the calls too
     */
    public MethodMeter(RequestMeter protocol, String service, String name, String type, LongAdder ofAllMethods) {
        this.protocol = protocol;
        this.service = service;
        this.name = name;
        this.type = type;
        this.ofAllMethods = ofAllMethods;
    }

    public String name() {
        return name;
    }

    /** Counts a call's arrival, and returns its time. */
    public long start() {
        ofAllMethods.increment();
        started.increment();
        return protocol.nanoTime();
    }

    /** Records a call's end; the error is null if there is none. */
    public void record(MeteredRequest request, RequestKind kind, @Nullable EtcdException error, long startNanos) {
        if (error == null) {
            succeeded.increment();
        }
        command()
                .record(
                        request,
                        kind,
                        error == null ? RequestOutcome.OK : outcome(kind, error),
                        error == null ? "" : word(error.code()),
                        startNanos);
    }

    public void recordRefusal(Requester who, EtcdException error) {
        record(new Unopened(who), RequestKind.OTHER, error, start());
    }

    private static RequestOutcome outcome(RequestKind kind, EtcdException error) {
        if (error.isOutcomeUnknown()) {
            return RequestOutcome.UNKNOWN;
        }
        return switch (error.code()) {
            case CANCELLED, DEADLINE_EXCEEDED -> givenUp(kind);
            case INVALID_ARGUMENT, UNAUTHENTICATED, PERMISSION_DENIED, UNIMPLEMENTED -> RequestOutcome.REJECTED;
            case OUT_OF_RANGE -> error.isCompacted() ? RequestOutcome.CONFLICT : RequestOutcome.INVALID;
            case UNKNOWN, NOT_FOUND, FAILED_PRECONDITION -> RequestOutcome.INVALID;
            case UNAVAILABLE, RESOURCE_EXHAUSTED -> RequestOutcome.REFUSED;
            case INTERNAL, DATA_LOSS -> RequestOutcome.FAILED;
        };
    }

    /** A client normally ends a stream or a wait by cancelling it. */
    private static RequestOutcome givenUp(RequestKind kind) {
        return switch (kind) {
            case WAIT -> RequestOutcome.OK;
            case WRITE -> RequestOutcome.UNKNOWN;
            case READ, OTHER -> RequestOutcome.REFUSED;
        };
    }

    /** The code as gRPC for Go spells it, since etcd's alerts match that. */
    private static String word(Code code) {
        return code == Code.CANCELLED
                ? "Canceled"
                : CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, code.name());
    }

    Map<String, Long> codes() {
        Map<String, Long> codes = new TreeMap<>(command().codes());
        codes.put("OK", succeeded.sum());
        return codes;
    }

    Distribution times() {
        return command().times((kind, outcome) -> kind != RequestKind.WAIT);
    }

    private CommandMeter command() {
        return protocol.command(name);
    }

    long started() {
        return started.sum();
    }

    Map<String, String> labels() {
        return Map.of("grpc_service", service, "grpc_method", name, "grpc_type", type);
    }
}
