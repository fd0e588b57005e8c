package io.quorate.kv.etcd.json;

import com.google.protobuf.Message;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quorate.kv.etcd.service.Call;
import io.quorate.kv.etcd.service.CallListener;
import io.quorate.kv.etcd.service.Destination;
import io.quorate.kv.etcd.service.EtcdMethod;
import io.quorate.kv.etcd.store.EtcdException;
import io.quorate.kv.etcd.store.SpooledReply;
import io.quorate.kv.grpc.ServedConnection;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.KvCaller;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A call that arrived at the JSON gateway. The HTTP body contains all its requests. Replies are formatted and written
 * on the event loop; a streaming call writes one line per reply.
 */
final class JsonCall implements Call {

    /** The call is ready for more replies while fewer bytes than this wait to be written. */
    private static final long UNWRITTEN_BYTES_MAX = BufferLimit.CALL_BYTES;

    /** The approximate ratio of a message's size in JSON to its size in protobuf. */
    private static final int JSON_FACTOR = 2;

    private final EtcdMethod method;
    private final Exchange exchange;
    private final KvCaller caller;
    private final boolean requiresLeader;
    private final ServedConnection.UnreadBytes unread;
    private final AtomicLong unwrittenBytes = new AtomicLong();

    private volatile boolean hasEnded;

    // Event loop only.
    private final Queue<Message> requests;
    private CallListener listener = request -> {};
    private boolean hasMoreRequests = true;
    private boolean isStreaming;

    /** The writes in their order. Only a spooled reply stays here after it has begun. */
    private final Queue<Runnable> writes = new ArrayDeque<>(1);

    private JsonCall(EtcdMethod method, Exchange exchange, List<Message> requests) {
        HttpRequest head = exchange.request();
        this.method = method;
        this.exchange = exchange;
        this.requests = new ArrayDeque<>(requests);
        this.caller = exchange.caller();
        this.requiresLeader = "true".equals(head.headers().get("grpc-metadata-hasleader"));
        this.unread = exchange.connection().new UnreadBytes(exchange.budget().buffers());
    }

    static void start(Destination destination, EtcdMethod method, Exchange exchange, String body, int valuesMax) {
        List<Message> requests;
        try {
            requests = JsonMessages.parse(body, method.request(), valuesMax);
            if (requests.size() > 1 && !method.takesManyRequests()) {
                throw new EtcdException(EtcdException.Code.INVALID_ARGUMENT, "this method takes one JSON object");
            }
        } catch (EtcdException e) {
            destination.onRefused(method, exchange.caller(), e);
            exchange.respond(Responses.error(e));
            return;
        }
        new JsonCall(method, exchange, requests).open(destination);
    }

    private void open(Destination destination) {
        listener = destination.open(method, this);
        exchange.whenEnded(() -> {
            hasEnded = true;
            unread.close();
            listener.onEnd();
        });
        if (!method.takesManyRequests()) {
            listener.onRequest(requests.isEmpty() ? method.request() : requests.remove());
        }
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
        return hasEnded;
    }

    @Override
    public void request(int count) {
        onEventLoop(() -> deliver(count));
    }

    private void deliver(int count) {
        for (int i = 0; i < count && !requests.isEmpty(); i++) {
            listener.onRequest(requests.remove());
        }
        if (requests.isEmpty() && hasMoreRequests) {
            hasMoreRequests = false;
            listener.onLastRequest();
        }
    }

    @Override
    public boolean isReady() {
        return unwrittenBytes.get() < UNWRITTEN_BYTES_MAX;
    }

    @Override
    public boolean send(Message reply) {
        int size = (int) Math.min(Integer.MAX_VALUE, (long) JSON_FACTOR * reply.getSerializedSize());
        if (unread.reserveAnySize(size).isPresent()) {
            return false;
        }
        unwrittenBytes.addAndGet(size);
        inTurn(() -> write(JsonMessages.print(reply), size));
        return true;
    }

    @Override
    public boolean sendSpooled(Message reply, SpooledReply spooled) {
        if (unread.reserveAnySize(reply.getSerializedSize()).isPresent()) {
            return false;
        }
        LongJson json = method.sendsManyReplies()
                ? new LongJson("{\"result\":", reply, spooled, "}\n")
                : new LongJson("", reply, spooled, "");
        unwrittenBytes.addAndGet(UNWRITTEN_BYTES_MAX);
        enqueue(() -> writeRest(json, spooled));
        return true;
    }

    /** Writes the next piece of a reply, and the one after it when the socket has taken that. */
    private void writeRest(LongJson json, SpooledReply spooled) {
        if (hasEnded || !json.hasNext()) {
            spooled.close();
            onWritten(UNWRITTEN_BYTES_MAX);
            if (!hasEnded && !method.sendsManyReplies()) {
                exchange.endStream();
            }
            nextWrite();
            return;
        }
        spooled.thread().execute(() -> {
            Optional<String> piece = nextPiece(json);
            onEventLoop(() -> writePiece(piece, () -> writeRest(json, spooled)));
        });
    }

    /** Empty if the spool has dropped the reply. */
    private static Optional<String> nextPiece(LongJson json) {
        try {
            return Optional.of(json.next());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private void writePiece(Optional<String> piece, Runnable next) {
        if (hasEnded
                || piece.isEmpty()
                || unread.reserveAnySize(piece.get().length()).isPresent()) {
            exchange.abort();
            next.run();
            return;
        }
        stream(piece.get()).addListener(written -> {
            unread.releaseAll();
            if (!written.isSuccess()) {
                exchange.abort();
            }
            onEventLoop(next);
        });
    }

    private void inTurn(Runnable write) {
        enqueue(() -> {
            write.run();
            nextWrite();
        });
    }

    /** Queues a write, which must end with {@link #nextWrite}. */
    private void enqueue(Runnable write) {
        onEventLoop(() -> {
            writes.add(write);
            if (writes.size() == 1) {
                write.run();
            }
        });
    }

    private void nextWrite() {
        writes.remove();
        if (!writes.isEmpty()) {
            onEventLoop(writes.element());
        }
    }

    private void write(String json, int size) {
        if (method.sendsManyReplies()) {
            stream("{\"result\":" + json + "}\n").addListener(written -> onWritten(size));
        } else {
            exchange.respond(Responses.json(HttpResponseStatus.OK, json));
        }
    }

    private ChannelFuture stream(String line) {
        startStream();
        return exchange.stream(line);
    }

    private void startStream() {
        if (!isStreaming) {
            isStreaming = true;
            exchange.startStream();
        }
    }

    private void onWritten(long size) {
        long left = unwrittenBytes.addAndGet(-size);
        if (left < UNWRITTEN_BYTES_MAX && left + size >= UNWRITTEN_BYTES_MAX) {
            listener.onReady();
        }
        if (isReady()) {
            unread.releaseAll();
        }
    }

    @Override
    public void complete() {
        if (method.sendsManyReplies()) {
            inTurn(() -> {
                startStream();
                exchange.endStream();
            });
        }
    }

    @Override
    public void fail(EtcdException error) {
        inTurn(() -> {
            if (isStreaming) {
                stream(Responses.streamError(error));
                exchange.endStream();
            } else if (method.sendsManyReplies()) {
                exchange.respond(Responses.json(Responses.status(error), Responses.streamError(error)));
            } else {
                exchange.respond(Responses.error(error));
            }
        });
    }

    private void onEventLoop(Runnable task) {
        try {
            exchange.eventLoop().execute(task);
        } catch (RejectedExecutionException stopped) {
            // The front end has stopped, and has closed the connection.
        }
    }
}
