package io.quorate.admin.port;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.quorate.admin.access.Caller;
import io.quorate.admin.access.Guard;
import io.quorate.admin.wire.BatchCodec;
import io.quorate.admin.wire.CallFailure;
import io.quorate.admin.wire.ErrorCode;
import io.quorate.admin.wire.GroupMessages;
import io.quorate.admin.wire.Headers;
import io.quorate.admin.wire.Role;
import io.quorate.api.EncodedResult;
import io.quorate.group.v1.Answer;
import io.quorate.group.v1.Failure;
import io.quorate.runtime.caller.Asker;
import io.quorate.support.observe.CallOutcome;
import io.quorate.support.observe.TraceHeaders;
import io.quorate.support.session.CallerFailure;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One gRPC call at a client port, with its caller's rights and the memory of its replies. Only the event loop uses it,
 * except that requests end on any thread.
 */
abstract class ServedCall extends ServerCall.Listener<byte[]> {

    private static final Metadata.Key<byte[]> ERROR = Metadata.Key.of(Headers.ERROR, Metadata.BINARY_BYTE_MARSHALLER);

    /** What a running request takes beside its bytes. */
    private static final int REQUEST_BYTES = 1 << 10;

    /** A reply up to this size costs no more than the refusal that would replace it. */
    private static final int SMALL_REPLY_BYTES = 256;

    /**
     * What the calls of one port share.
     *
     * @param loop runs tasks on the event loop, and drops them once that has stopped
     */
    record Port(GroupCalls calls, Guard guard, RefusalLog log, PortMemory memory, Executor loop) {}

    /**
     * A reply or a {@link Failure}, as an {@code Answer} of a batch.
     *
     * @param isAnswer as {@link CallerFailure#isAnswer}
     */
    record Reply(long id, Message body, boolean isAnswer) implements BatchCodec.Item {

        private static final int OVERHEAD_BYTES = 200;

        Reply(long id, Message body) {
            this(id, body, false);
        }

        private int field() {
            return body instanceof Failure ? Answer.FAILURE_FIELD_NUMBER : Answer.REPLY_FIELD_NUMBER;
        }

        long heapBytes() {
            return (long) OVERHEAD_BYTES + body.getSerializedSize();
        }

        @Override
        public int bytes() {
            return CodedOutputStream.computeUInt64Size(Answer.ID_FIELD_NUMBER, id)
                    + CodedOutputStream.computeMessageSize(field(), body);
        }

        @Override
        public void writeTo(CodedOutputStream out) throws IOException {
            out.writeUInt64(Answer.ID_FIELD_NUMBER, id);
            out.writeMessage(field(), body);
        }
    }

    final Port port;
    final ServerCall<byte[], byte[]> call;

    /** The replies that the caller has yet to take. */
    final PortMemory.Hold unread;

    /** The requests that run, with their answers. They may outlast their caller. */
    private final PortMemory.Hold running;

    /** The queries that are not answered yet, by their IDs. Any thread removes them. */
    private final Map<Long, Running> queries = new ConcurrentHashMap<>();

    private final Caller caller;
    private boolean hasEnded;

    ServedCall(Port port, ServerCall<byte[], byte[]> call, Metadata headers) {
        this.port = port;
        this.call = call;
        this.unread = port.memory.hold(call.getAttributes());
        this.running = port.memory.hold(call.getAttributes());
        this.caller = PortCall.of(call, headers).caller();
    }

    /** Asks for the request. The caller has passed the guard. */
    abstract void begin();

    /**
     * The caller's name. Its user may have changed or expired since the call began.
     *
     * @throws CallerFailure if it lacks the role
     */
    final String user(Role needed, String method) {
        try {
            return port.guard.admit(caller, needed, method);
        } catch (CallFailure refusal) {
            port.log.warn(method, caller, refusal.getMessage());
            throw CallerFailure.refused(
                    refusal.is(ErrorCode.UNAUTHENTICATED)
                            ? CallerFailure.Code.UNAUTHENTICATED
                            : CallerFailure.Code.PERMISSION_DENIED,
                    refusal.detail().getMessage());
        }
    }

    /**
     * Runs a request with one reply.
     *
     * @param users returns the caller's name, if it has a role
     * @param receiver gets the reply on any thread, once it is counted as {@link #unread}
     */
    final void run(long id, String method, ByteString request, Function<Role, String> users, Consumer<Reply> receiver) {
        Consumer<Reply> timed = port.calls.observers().isTimed() ? timing(method, receiver) : receiver;
        long bytes = (long) REQUEST_BYTES + request.size();
        if (!running.tryAdd(bytes)) {
            timed.accept(failed(id, port.memory.overloaded()));
            return;
        }
        Running started = new Running(id, method, bytes, timed);
        if (started.isQuery) {
            queries.put(id, started);
        }
        try {
            port.calls
                    .call(
                            method,
                            users.apply(port.calls.roleOf(method)),
                            request,
                            new Asker(started.departure, started::keep, null),
                            traceHeaders())
                    .whenComplete(started::end);
        } catch (RuntimeException e) {
            started.end(null, e);
        }
    }

    private Consumer<Reply> timing(String method, Consumer<Reply> receiver) {
        long startNanos = System.nanoTime();
        return reply -> {
            port.calls
                    .observers()
                    .onCall(
                            GroupCalls.kindOf(method),
                            reply.isAnswer ? CallOutcome.OK : GroupCalls.outcomeOf(reply.body),
                            System.nanoTime() - startNanos);
            receiver.accept(reply);
        };
    }

    /** The trace in gRPC's headers, if that belongs to the request. */
    TraceHeaders traceHeaders() {
        return TraceHeaders.NONE;
    }

    /** Drops a query, unless it has begun. It is answered in either case. */
    final void cancel(long id) {
        Running query = queries.get(id);
        if (query != null) {
            query.departure.complete(true);
        }
    }

    /** A request from its arrival to its reply. */
    private final class Running {
        private final long id;
        private final String method;
        private final boolean isQuery;
        private final Consumer<Reply> receiver;
        private final CompletableFuture<Boolean> departure = new CompletableFuture<>();

        /** Its part of {@link #running}. The threads that use it follow each other. */
        private long bytes;

        Running(long id, String method, long bytes, Consumer<Reply> receiver) {
            this.id = id;
            this.method = method;
            this.isQuery = method.equals(GroupCalls.QUERY);
            this.bytes = bytes;
            this.receiver = receiver;
        }

        /** Many queries may run in a row, before the first of their answers becomes a reply. */
        EncodedResult keep(EncodedResult answer) {
            EncodedResult kept = port.calls.limited(answer);
            int size = kept.body().size();
            if (size > SMALL_REPLY_BYTES) {
                if (!running.tryAdd(size)) {
                    throw port.memory.overloaded();
                }
                bytes += size;
            }
            return kept;
        }

        void end(@Nullable Message reply, @Nullable Throwable failure) {
            if (isQuery) {
                queries.remove(id, this);
            }
            running.add(-bytes);
            receiver.accept(
                    reply == null
                            ? failed(id, CallerFailure.of(Objects.requireNonNull(failure)))
                            : counted(new Reply(id, reply), method));
        }
    }

    final Reply counted(Reply reply, String method) {
        if (reply.body.getSerializedSize() <= SMALL_REPLY_BYTES) {
            unread.add(reply.heapBytes());
            return reply;
        }
        if (unread.tryAdd(reply.heapBytes())) {
            return reply;
        }
        CallerFailure full = port.memory.overloaded();
        return failed(
                reply.id,
                method.equals(GroupCalls.SUBMIT)
                        ? new CallerFailure(
                                CallerFailure.Code.OVERLOADED,
                                "the command has run, but its result does not fit; " + full.getMessage(),
                                full.error(),
                                true)
                        : full);
    }

    final Reply failed(long id, CallerFailure failure) {
        countIfRefusal(failure);
        Reply reply = new Reply(id, GroupMessages.toMessage(failure), failure.isAnswer());
        unread.add(reply.heapBytes());
        return reply;
    }

    final boolean hasEnded() {
        return hasEnded;
    }

    final void end() {
        end(Status.OK, new Metadata());
    }

    private void countIfRefusal(CallerFailure failure) {
        if (!failure.isOutcomeUnknown() && !failure.isAnswer()) {
            port.calls.observers().onRefusal(failure.code());
        }
    }

    final void fail(CallerFailure failure) {
        if (!hasEnded) {
            countIfRefusal(failure);
        }
        fail(GroupMessages.toMessage(failure));
    }

    final void fail(Failure failure) {
        Metadata trailers = new Metadata();
        trailers.put(ERROR, failure.toByteArray());
        end(
                statusOf(CallerFailure.Code.valueOf(failure.getCode()))
                        .withDescription(failure.getCode() + ": " + failure.getMessage()),
                trailers);
    }

    private static Status statusOf(CallerFailure.Code code) {
        return switch (code) {
            case UNAVAILABLE, TIMEOUT -> Status.UNAVAILABLE;
            case OVERLOADED, TOO_MANY_KEYS -> Status.RESOURCE_EXHAUSTED;
            case OUT_OF_ORDER -> Status.ABORTED;
            case VERSION_LACKING, SESSION_EXPIRED, OTHER_CLUSTER -> Status.FAILED_PRECONDITION;
            case INVALID, TOO_LARGE, KEY_REUSED -> Status.INVALID_ARGUMENT;
            case UNAUTHENTICATED -> Status.UNAUTHENTICATED;
            case PERMISSION_DENIED -> Status.PERMISSION_DENIED;
            case PLACE_GONE -> Status.OUT_OF_RANGE;
            case INTERNAL -> Status.INTERNAL;
        };
    }

    private void end(Status status, Metadata trailers) {
        if (!hasEnded) {
            hasEnded = true;
            call.close(status, trailers);
        }
    }

    @Override
    public final void onCancel() {
        onComplete();
    }

    /** The last reply has left, or never will. */
    @Override
    public void onComplete() {
        hasEnded = true;
        unread.close();
        queries.keySet().forEach(this::cancel);
    }
}
