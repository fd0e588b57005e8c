package io.quorate.runtime.generation;

import io.quorate.api.Channel;
import io.quorate.api.EngineContext;
import io.quorate.api.Envelope;
import io.quorate.api.NodeId;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends and receives the {@link ControlMessage}s of one group. */
final class ControlLink {

    private static final Logger LOG = LoggerFactory.getLogger(ControlLink.class);

    /**
     * The maximum number of incoming messages that may be queued since the loop lane last processed one. Further
     * messages are dropped, and their senders retry.
     */
    private static final int UNREAD_MAX = 1_000;

    private static final int CHUNK_BYTES_MAX = 1 << 20;
    private static final int CHUNK_OVERHEAD_BYTES = 1 << 10;

    private final EngineContext context;
    private final Executor loop;
    private final BiConsumer<NodeId, ControlMessage> receiver;

    /** The number of messages that have arrived since one was last processed. */
    private final AtomicInteger unread = new AtomicInteger();

    /** @param receiver receives each valid message and its sender, on {@code loop} */
    ControlLink(EngineContext context, Executor loop, BiConsumer<NodeId, ControlMessage> receiver) {
        this.context = context;
        this.loop = loop;
        this.receiver = receiver;
    }

    NodeId self() {
        return context.self();
    }

    /** The maximum size of a snapshot chunk in one message. */
    int chunkBytes() {
        long pending = context.limits().pendingBytesMax() / 64;
        int payload = context.transport().payloadBytesMax() - CHUNK_OVERHEAD_BYTES;
        return (int) Math.max(1, Math.min(CHUNK_BYTES_MAX, Math.min(pending, payload)));
    }

    void send(NodeId to, ControlMessage message) {
        context.transport()
                .send(
                        message instanceof ControlMessage.Chunk ? Channel.BULK : Channel.MESSAGES,
                        new Envelope(
                                context.cluster(),
                                context.group(),
                                GenerationRouter.CONTROL,
                                context.self(),
                                to,
                                message.kind(),
                                message.encode()));
    }

    /** Queues an incoming envelope. Called on a thread of the transport, so it does not block. */
    void onEnvelope(Envelope envelope) {
        boolean isForThisNode = envelope.cluster().equals(context.cluster())
                && envelope.to().equals(context.self())
                && !envelope.from().equals(context.self());
        if (isForThisNode && unread.incrementAndGet() <= UNREAD_MAX) {
            loop.execute(() -> deliver(envelope));
        }
    }

    private void deliver(Envelope envelope) {
        unread.set(0);
        ControlMessage message;
        try {
            message = ControlMessage.decode(envelope.kind(), envelope.payload());
        } catch (IllegalArgumentException e) {
            LOG.warn("node {} sent an invalid message: {}", envelope.from(), e.getMessage());
            return;
        }
        receiver.accept(envelope.from(), message);
    }
}
