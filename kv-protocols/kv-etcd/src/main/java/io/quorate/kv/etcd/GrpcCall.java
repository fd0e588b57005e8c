package io.quorate.kv.etcd;

import com.google.protobuf.Message;
import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.quorate.kv.etcd.service.Call;
import io.quorate.kv.etcd.service.CallListener;
import io.quorate.kv.etcd.service.EtcdMethod;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.SpooledReply;
import io.quorate.kv.grpc.CallContext;
import io.quorate.kv.grpc.LongMessages;
import io.quorate.kv.grpc.ServedConnection;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.KvCaller;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A call that arrived over gRPC. */
final class GrpcCall implements Call {

    private static final Metadata.Key<String> TOKEN = header("token");
    private static final Metadata.Key<String> AUTHORIZATION = header("authorization");
    private static final Metadata.Key<String> HAS_LEADER = header("hasleader");

    private final ServerCall<Message, Message> call;
    private final ServedConnection connection;
    private final KvCaller caller;
    private final ClientBudget budget;
    private final boolean requiresLeader;
    private final ServedConnection.UnreadBytes unread;
    private final LongMessages longMessages;
    private final Runnable wake;
    private final Context context = Context.current();
    private volatile CallListener listener = request -> {};
    private volatile boolean hasEnded;
    private boolean hasSentHeaders;

    private GrpcCall(PortRouting routing, ServerCall<Message, Message> call, Metadata headers, Executor eventLoops) {
        this.call = call;
        this.connection = CallContext.connection();
        this.wake = () -> eventLoops.execute(() -> listener.onReady());
        this.caller = callerOf(connection, headers);
        this.budget = routing.budgetOf(caller);
        this.requiresLeader = "true".equals(headers.get(HAS_LEADER));
        this.unread = connection.new UnreadBytes(budget.buffers());
        this.longMessages = LongMessages.of(call);
    }

    static KvCaller callerOf(ServedConnection connection, Metadata headers) {
        return Call.withToken(connection.peer(), headers.get(TOKEN), headers.get(AUTHORIZATION));
    }

    private static Metadata.Key<String> header(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    static ServerCall.Listener<Message> start(
            PortRouting routing,
            EtcdMethod method,
            ServerCall<Message, Message> call,
            Metadata headers,
            Executor eventLoops) {
        if (method.sendsManyReplies()) {
            // gRPC reports a stream as ready while its unsent bytes are below this threshold. Those
            // bytes must fit into the fixed amount of memory that is charged for each call.
            call.setOnReadyThreshold(BufferLimit.CALL_BYTES);
        }
        GrpcCall started = new GrpcCall(routing, call, headers, eventLoops);
        if (!method.isLogin() && !started.connection.admitTo(started.budget)) {
            return started.refuseConnection();
        }
        started.listener = routing.open(method, started);
        if (method.takesManyRequests()) {
            return started.new Requests();
        }
        // Request two messages, so that a client that wrongly sends a second request gets an error.
        call.request(2);
        return started.new SingleRequest();
    }

    /** The namespace has its share of the connections, so this one ends after the error. */
    private ServerCall.Listener<Message> refuseConnection() {
        listener = listener.andOnEnd(connection::disconnect);
        fail(EtcdException.tooManyRequests());
        return new Requests();
    }

    static Status status(EtcdException error) {
        return Status.fromCodeValue(error.code().number()).withDescription(error.getMessage());
    }

    @Override
    public KvCaller caller() {
        return caller;
    }

    @Override
    public boolean requiresLeader() {
        return requiresLeader;
    }

    @Override
    public boolean hasGivenUp() {
        // After a pause of the process, the deadline's timer may fire later than a retry's.
        Deadline deadline = context.getDeadline();
        return context.isCancelled() || (deadline != null && deadline.isExpired());
    }

    @Override
    public Optional<Duration> timeLeft() {
        return Optional.ofNullable(context.getDeadline())
                .map(deadline -> Duration.ofNanos(deadline.timeRemaining(TimeUnit.NANOSECONDS)));
    }

    @Override
    public void request(int count) {
        call.request(count);
    }

    @Override
    public boolean isReady() {
        return call.isReady() && connection.hasRoomForStream(wake);
    }

    @Override
    public boolean send(Message reply) {
        if (unread.reserveAnySize(reply.getSerializedSize()).isPresent()) {
            return false;
        }
        write(reply);
        return true;
    }

    @Override
    public boolean sendSpooled(Message reply, SpooledReply spooled) {
        SpooledReply.Encoded whole = spooled.encode(reply);
        if (whole.size() > LongMessages.BYTES_MAX
                || unread.reserveAnySize(reply.getSerializedSize()).isPresent()) {
            return false;
        }
        write(longMessages.standIn(whole.bytes(), (int) whole.size(), spooled.thread(), spooled::close));
        if (hasEnded) {
            longMessages.onCallEnded();
        }
        return true;
    }

    private void write(Message reply) {
        if (!hasSentHeaders) {
            hasSentHeaders = true;
            call.sendHeaders(new Metadata());
        }
        call.sendMessage(reply);
        releaseIfRead();
    }

    /**
     * Releases the memory charged for a stream's replies once gRPC reports the stream as ready. The memory of a call
     * with a single reply is released only when the call ends.
     */
    private void releaseIfRead() {
        if (!call.getMethodDescriptor().getType().serverSendsOneMessage() && call.isReady()) {
            unread.releaseAll();
        }
    }

    @Override
    public void complete() {
        call.close(Status.OK, new Metadata());
    }

    @Override
    public void fail(EtcdException error) {
        call.close(status(error), new Metadata());
    }

    private class Requests extends ServerCall.Listener<Message> {
        @Override
        public void onMessage(Message request) {
            listener.onRequest(request);
        }

        @Override
        public void onHalfClose() {
            listener.onLastRequest();
        }

        @Override
        public void onReady() {
            releaseIfRead();
            listener.onReady();
        }

        @Override
        public void onCancel() {
            onComplete();
        }

        @Override
        public void onComplete() {
            hasEnded = true;
            longMessages.onCallEnded();
            unread.close();
            listener.onEnd();
        }
    }

    /** Holds the single request of a call, and passes it on when the client half-closes. */
    private final class SingleRequest extends Requests {
        private @Nullable Message request;
        private int count;

        @Override
        public void onMessage(Message received) {
            request = received;
            count++;
            if (count == 2) {
                refuse();
            }
        }

        @Override
        public void onHalfClose() {
            if (request == null) {
                refuse();
            } else if (count == 1) {
                listener.onRequest(request);
            }
        }

        private void refuse() {
            fail(new EtcdException(EtcdException.Code.INTERNAL, "this method takes one request"));
        }
    }
}
