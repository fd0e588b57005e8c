package io.quorate.transport.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.netty.channel.EventLoop;
import io.quorate.api.Envelope;
import io.quorate.transport.grpc.v1.Beat;
import io.quorate.transport.net.InboundSession;
import io.quorate.transport.net.Inflow;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One stream that a peer opened: delivers its batches, and sends keep-alives. gRPC calls it on an event loop, which
 * must not wait for listeners; a worker calls listeners that may block.
 */
final class InboundStream extends ServerCall.Listener<RawBatch> implements Inflow {

    private static final Logger LOG = LoggerFactory.getLogger(InboundStream.class);

    private final ServerCall<RawBatch, Beat> call;
    private final BatchReader reader;
    private final InboundSession session;
    private final Executor workers;

    /** Batches for a worker to deliver, in order. */
    private final Queue<List<Envelope>> handedOver = new ConcurrentLinkedQueue<>();

    /** The number of batches in {@link #handedOver}, plus the one that is being delivered. */
    private final AtomicInteger handedOverCount = new AtomicInteger();

    /**
     * The call and the workers that use the session. The last of them closes it: from then on, a new connection of the
     * peer no longer waits for the deliveries of this one.
     */
    private final AtomicInteger users = new AtomicInteger(1);

    /** Guards the sending half of the call, which gRPC does not synchronize. */
    private final Object writing = new Object();

    private boolean ended;
    private @Nullable AlignedTimer keepalives;

    InboundStream(ServerCall<RawBatch, Beat> call, BatchReader reader, InboundSession session, Executor workers) {
        this.call = call;
        this.reader = reader;
        this.session = session;
        this.workers = workers;
    }

    /**
     * Starts to accept batches and to send keep-alives.
     *
     * @param ahead how many batches to request from gRPC ahead of their delivery
     */
    void start(EventLoop loop, long keepaliveNanos, int ahead) {
        synchronized (writing) {
            if (!ended) {
                keepalives = AlignedTimer.start(loop, keepaliveNanos, this::sendKeepalive);
                loop.execute(this::sendKeepalive);
            }
        }
        call.request(ahead);
    }

    private void sendKeepalive() {
        send(Beat.getDefaultInstance());
    }

    private void send(Beat beat) {
        synchronized (writing) {
            if (!ended && call.isReady()) {
                call.sendMessage(beat);
            }
        }
    }

    @Override
    public void onMessage(RawBatch raw) {
        if (!raw.problem().isEmpty()) {
            malformed(raw.problem());
            return;
        }
        List<Envelope> batch;
        try {
            batch = reader.read(raw.bytes());
        } catch (InvalidProtocolBufferException e) {
            malformed(String.valueOf(e.getMessage()));
            return;
        }
        if (reader.ping() != 0) {
            send(Beat.newBuilder().setAsked(reader.ping()).build());
        }
        if (handedOverCount.get() == 0 && session.isPrompt(batch)) {
            deliver(batch);
        } else {
            handOver(batch);
        }
    }

    private void deliver(List<Envelope> batch) {
        session.deliver(batch);
        call.request(1);
    }

    /**
     * Queues a batch for a worker to deliver. The queue stays bounded, since another batch is requested from gRPC only
     * after one was delivered.
     */
    private void handOver(List<Envelope> batch) {
        handedOver.add(batch);
        if (handedOverCount.getAndIncrement() == 0) {
            users.incrementAndGet();
            workers.execute(this::deliverHandedOver);
        }
    }

    private void deliverHandedOver() {
        try {
            do {
                deliver(handedOver.remove());
            } while (handedOverCount.decrementAndGet() > 0);
        } catch (Throwable e) {
            // End the stream, or its keep-alives would continue although nothing is delivered any
            // more.
            end(Status.INTERNAL.withDescription("a batch could not be delivered"));
            throw e;
        } finally {
            leaveSession();
        }
    }

    private void leaveSession() {
        if (users.decrementAndGet() == 0) {
            session.close();
        }
    }

    private void malformed(String problem) {
        session.drop(1);
        LOG.warn("{} sent a batch that cannot be read: {}", reader, problem);
        end(Status.INVALID_ARGUMENT.withDescription("a batch cannot be read: " + problem));
    }

    @Override
    public void end(String why) {
        end(Status.ABORTED.withDescription(why));
    }

    private void end(Status status) {
        synchronized (writing) {
            if (!stop()) {
                return;
            }
            call.close(status, new io.grpc.Metadata());
        }
    }

    private boolean stop() {
        if (ended) {
            return false;
        }
        ended = true;
        if (keepalives != null) {
            keepalives.stop();
        }
        return true;
    }

    @Override
    public void onHalfClose() {
        end("the caller has no more to send");
    }

    @Override
    public void onCancel() {
        onFinished();
    }

    @Override
    public void onComplete() {
        onFinished();
    }

    private void onFinished() {
        synchronized (writing) {
            stop();
        }
        leaveSession();
    }
}
