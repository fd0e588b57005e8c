package io.quorate.kv.grpc;

import io.grpc.Context;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.Overload;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Counts the memory of one gRPC call, from the first byte of its request until its reply is sent. If the memory runs
 * out while the request arrives, the call is refused without being executed.
 *
 * <p>For the stream that carries many calls, it counts only the batch that is arriving; {@link ServedCalls} counts the
 * calls in the batches.
 */
final class CallMemory extends ServerStreamTracer {

    static final ServerStreamTracer.Factory FACTORY = new ServerStreamTracer.Factory() {
        @Override
        public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
            return new CallMemory(headers);
        }
    };

    private static final Context.Key<CallMemory> KEY = Context.key("call-memory");

    /**
     * On a bidirectional stream, a message up to this size is read even if memory is short. It may be a batch of calls,
     * and refusing it would end all calls that share the stream.
     */
    private static final int BATCH_BYTES_MAX = 128 << 10;

    private record Counted(
            ServerCall<?, ?> call, MethodType type, BufferLimit limit, BufferLimit.Share share, GrpcApi api) {}

    private final Metadata headers;
    private @Nullable Counted counted;
    private long messageBytes;
    private boolean refused;
    private volatile boolean receiving;
    private volatile boolean replied;

    private CallMemory(Metadata headers) {
        this.headers = headers;
    }

    /** The memory counter of the call that is being intercepted. */
    static CallMemory current() {
        return KEY.get();
    }

    @Override
    public Context filterContext(Context context) {
        return context.withValue(KEY, this);
    }

    /** Starts to count this call's memory, and returns whether the node has enough memory for it. */
    boolean begin(ServerCall<?, ?> call, ServedConnection connection, GrpcApi api) {
        MethodType type = call.getMethodDescriptor().getType();
        receiving = type != MethodType.BIDI_STREAMING;
        BufferLimit limit = api.memoryOf(connection, headers).orElseGet(connection::buffers);
        BufferLimit.Share share = connection.openShare(limit, () -> receiving || (replied && type == MethodType.UNARY));
        counted = new Counted(call, type, limit, share, api);
        return share.tryAdd(BufferLimit.CALL_BYTES);
    }

    /** The memory that this call counts against, once it has begun. */
    BufferLimit limit() {
        return Objects.requireNonNull(counted).limit;
    }

    /**
     * Wraps a method's listener, so that the method never receives or executes a request that was refused for lack of
     * memory.
     */
    <Q> ServerCall.Listener<Q> guard(ServerCall.Listener<Q> method) {
        return new SimpleForwardingServerCallListener<>(method) {
            @Override
            public void onMessage(Q request) {
                if (!refused) {
                    super.onMessage(request);
                }
            }

            @Override
            public void onHalfClose() {
                receiving = false;
                if (!refused) {
                    super.onHalfClose();
                }
            }
        };
    }

    @Override
    public void inboundWireSize(long bytes) {
        if (counted == null || refused) {
            return;
        }
        if (messageBytes == 0) {
            counted.share.markProgress();
        }
        receiving = true;
        messageBytes += bytes;
        boolean isShared = counted.type == MethodType.BIDI_STREAMING;
        if (isShared && messageBytes <= BATCH_BYTES_MAX) {
            counted.share.add(bytes);
        } else if (!counted.share.tryAdd(bytes)) {
            refused = true;
            counted.share.close();
            StatusRuntimeException refusal = counted.api.refusal(Overload.MEMORY.detail());
            if (isShared) {
                // Throw to abort the stream instead of closing it here, because its handler (such
                // as ServedCalls) may still write replies to it.
                throw refusal;
            }
            CallContext.refuse(counted.call, refusal);
        }
    }

    @Override
    public void inboundMessageRead(int number, long wireBytes, long uncompressedBytes) {
        if (counted != null && counted.type == MethodType.BIDI_STREAMING) {
            counted.share.add(-messageBytes);
            messageBytes = 0;
            receiving = false;
        }
    }

    @Override
    public void outboundMessage(int number) {
        replied = true;
    }

    @Override
    public void streamClosed(Status status) {
        if (counted != null) {
            counted.share.close();
        }
    }
}
