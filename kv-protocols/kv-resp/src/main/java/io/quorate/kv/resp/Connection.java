package io.quorate.kv.resp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.quorate.api.Bytes;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.Overload;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.batch.Pipeline;
import io.quorate.kv.resp.command.Client;
import io.quorate.kv.resp.command.Server;
import io.quorate.kv.resp.command.UnreadInput;
import io.quorate.kv.resp.program.data.Event;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.RespError;
import io.quorate.kv.resp.subscriber.SharedBytes;
import io.quorate.kv.resp.subscriber.Subscriber;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Netty handler of one client: it feeds requests into the client's {@link Pipeline}, and writes the replies and the
 * messages of its subscriptions. It stops reading while the pipeline is full. While too many replies are unread, it
 * only queues the requests.
 */
final class Connection extends ClientHandler implements Client.Link {

    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);

    /** How long a client may neither read nor be able to send, before the rest of its pipeline is refused. */
    private static final long DEADLOCK_SECONDS = 3;

    /** The minimum memory that a queued write is charged, however short it is. */
    private static final int WRITE_BYTES_MIN = 256;

    /** A stricter limit on unread reply bytes. It applies before a client authenticates, and while memory is short. */
    private static final int FEW_UNREAD_BYTES = 64 << 10;

    /** The most bytes that are copied at a time from {@link #backlog} into the connection's buffers. */
    private static final int PIECE_BYTES = 32 << 10;

    /** Like {@link Event#DRAIN}, if the connection is still in the namespace of this server. */
    record Drain(Server server) {}

    private final Client client;
    private final Channel channel;
    private final long unreadBytesMax;
    private final BufferLimit.Share memory;
    private final BufferLimit.Share largeReplies;
    private final BufferLimit.Share queuedRequests;
    private final RequestReader input;
    private final Pipeline pipeline;
    private final Backlog backlog = new Backlog();
    private long unreadBytes;
    private long countedBytes;

    /** Whether requests wait until the client has read more replies. */
    private boolean heldBack;

    /** Whether authorized requests have waited for the client, which may take as long as it likes. */
    private boolean hasHeldJobs;

    /** Gets the connection once its replies are sent; null unless it is to leave the namespace. */
    private @Nullable Consumer<UnreadInput> successor;

    private boolean flushing;
    private boolean inputEnded;
    private boolean ended;

    Connection(Client client, Connections.Loop loop, ClientBudget budget, Memory shared) {
        this.client = client;
        this.channel = client.channel();
        this.unreadBytesMax = budget.limits().unreadBytesMax();
        Runnable evict = () -> channel.eventLoop().execute(this::evictIfIdle);
        this.memory = shared.buffers().open(evict);
        this.largeReplies = shared.largeReplies().open(evict);
        this.queuedRequests = shared.pipelines().open(evict);
        this.input = new RequestReader(client, budget, memory, queuedRequests);
        this.pipeline = new Pipeline(loop.batchers(), this);
        client.attach(this, new Subscriber(loop.subscriptions(), this), loop.tracked());
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        client.server().statistics().countInput(((ByteBuf) message).readableBytes());
        input.add((ByteBuf) message);
        if (heldBack) {
            client.markActive();
            memory.markProgress();
        }
        if (ended) {
            input.release();
        }
        advance();
    }

    @Override
    public void append(Supplier<Job> job) {
        if (!ended) {
            pipeline.add(job.get());
            advance();
        }
    }

    @Override
    public void advance() {
        long unreadBefore = unreadBytes;
        do {
            countMemory();
            if (!holdsBack()) {
                input.fill(pipeline);
            }
        } while (!ended && sendReplies());
        flush();
        if (ended) {
            return;
        }
        countMemory();
        if (unreadBytes > unreadBefore && memory.isFarOverLimit() && client.isEvictable()) {
            evict();
        } else if (isFinished()) {
            client.release();
            if (backlog.isEmpty()) {
                abandon();
            }
        } else {
            schedule();
            if (client.isQuitting()) {
                client.dismissIfBlocked();
            }
            channel.config().setAutoRead(input.wantsMore(heldBack));
            if (successor != null && !heldBack) {
                channel.eventLoop().execute(this::leaveIfSent);
            }
        }
    }

    private void schedule() {
        if (heldBack && !pipeline.isEmpty()) {
            hasHeldJobs = true;
        } else if (hasHeldJobs && !pipeline.hasSameRights()) {
            disconnect("its user's rights have changed while it did not read its replies");
        } else {
            hasHeldJobs = false;
            pipeline.schedule();
        }
    }

    /**
     * Whether the connection has nothing left to do. A blocking command is not run after the client has closed its
     * output, since the client may be dead.
     */
    private boolean isFinished() {
        return pipeline.isEmpty()
                ? client.isQuitting() || (inputEnded && input.isExhausted())
                : inputEnded && pipeline.isBlocked();
    }

    /** Decides whether the requests must wait for the client to read its replies. */
    private boolean holdsBack() {
        long bytesMax = input.wasAuthenticated() && !memory.isOverLimit()
                ? unreadBytesMax
                : Math.min(unreadBytesMax, FEW_UNREAD_BYTES);
        heldBack = unreadBytes + backlog.bytes() >= (successor == null ? bytesMax : 1);
        return heldBack;
    }

    /**
     * Closes a connection that has stalled while holding memory. It stays open if the delay is not the client's fault:
     * the client has read all replies, and is waiting for the node.
     */
    private void evictIfIdle() {
        if (channel.isOpen() && client.isEvictable() && (unreadBytes > 0 || !isWaitingForNode())) {
            evict();
        }
    }

    private boolean isWaitingForNode() {
        return !pipeline.isEmpty() || client.isListening();
    }

    private void evict() {
        LOG.warn(
                "closing the RESP connection of {}, which holds {} bytes: {}",
                channel.remoteAddress(),
                countedBytes,
                Overload.MEMORY.detail().getMessage());
        close();
    }

    /** Sends all replies that are ready in one write, and returns whether there were any. */
    private boolean sendReplies() {
        List<Bytes> pieces = pipeline.peekLargeReply();
        Bytes reply = pipeline.nextReply();
        if (reply == null) {
            return false;
        }
        if (pieces != null) {
            Stream.concat(pieces.stream(), Stream.of(reply))
                    .filter(piece -> !piece.isEmpty())
                    .forEach(piece -> backlog.addOfLargeReply(new SharedBytes(piece, largeReplies)));
            return true;
        }
        if (!backlog.isEmpty()) {
            if (reply.size() > 0) {
                backlog.add(new SharedBytes(Bytes.wrap(reply.toByteArray()), memory));
            }
            return true;
        }
        return write(reply.size(), out -> {
            for (Bytes next = reply;
                    next != null;
                    next = pipeline.peekLargeReply() == null ? pipeline.nextReply() : null) {
                out.writeBytes(next.toByteArray());
            }
        });
    }

    @Override
    public boolean isResp3() {
        return client.isResp3();
    }

    @Override
    public boolean mayReceive(Bytes name, Bytes payload) {
        return client.mayReceive(name, payload);
    }

    @Override
    public void push(SharedBytes message) {
        if (!ended) {
            backlog.add(message);
        }
    }

    @Override
    public void flush() {
        if (backlog.isEmpty() || flushing) {
            return;
        }
        if (unreadBytes == 0) {
            client.markActive();
        }
        flushing = true;
        while (!backlog.isEmpty() && unreadBytes < PIECE_BYTES) {
            int size = (int) Math.min(PIECE_BYTES, backlog.bytes());
            write(size, out -> backlog.moveTo(out, size));
        }
        flushing = false;
        countMemory();
        if (backlog.isEmpty() && !ended && isFinished()) {
            channel.eventLoop().execute(this::advance);
        }
    }

    @Override
    public long backlogBytes() {
        return Math.max(0, backlog.bytes() - backlog.largeReplyBytes());
    }

    @Override
    public void disconnect(String reason) {
        if (!ended) {
            LOG.warn("closing the RESP connection of {}, since {}", channel.remoteAddress(), reason);
            close();
        }
    }

    @Override
    public boolean isGone() {
        return ended || inputEnded || !channel.isActive();
    }

    /** Sends what {@code content} writes. Returns false if the attempt has closed the connection. */
    private boolean write(int expectedBytes, Consumer<ByteBuf> content) {
        ByteBuf out = Unpooled.EMPTY_BUFFER;
        try {
            out = channel.alloc().ioBuffer(Math.max(WRITE_BYTES_MIN, expectedBytes));
            content.accept(out);
        } catch (OutOfMemoryError e) {
            // Do not rethrow: the caller may be completing a batch, and must still send the replies
            // of the batch's other connections.
            out.release();
            LOG.error("closing the RESP connection of {}", channel.remoteAddress(), e);
            close();
            return false;
        }
        client.server().statistics().countOutput(out.readableBytes());
        int size = Math.max(WRITE_BYTES_MIN, out.readableBytes());
        unreadBytes += size;
        channel.writeAndFlush(out).addListener(written -> sent(size));
        return true;
    }

    private void sent(int size) {
        boolean waited = heldBack;
        unreadBytes -= size;
        if (waited || ended || unreadBytes > 0 || !backlog.isEmpty()) {
            client.markActive();
        }
        flush();
        if (heldBytes() < countedBytes) {
            countMemory();
        }
        if (waited && !holdsBack()) {
            channel.eventLoop().execute(this::advance);
        }
    }

    private long heldBytes() {
        return unreadBytes
                + backlog.heldBytes()
                + (ended ? 0 : input.heldBytes() + pipeline.bytes() + client.heldBytes());
    }

    private void countMemory() {
        long held = heldBytes();
        if (held != countedBytes) {
            memory.add(held - countedBytes);
            countedBytes = held;
        }
    }

    /** Drops the pending requests, and closes the connection once the replies written so far are flushed. */
    @Override
    public void abandon() {
        boolean stillSends = !input.isExhausted();
        end();
        closeAfterReplies(channel, stillSends);
    }

    @Override
    public void leave(Consumer<UnreadInput> next) {
        successor = next;
    }

    private void leaveIfSent() {
        if (ended || successor == null) {
            return;
        }
        if (holdsBack()) {
            advance();
        } else if (client.isQuitting()) {
            abandon();
        } else {
            UnreadInput unread = new UnreadInput(input.take(), inputEnded);
            detach();
            channel.pipeline().remove(this);
            successor.accept(unread);
        }
    }

    private void close() {
        end();
        channel.close();
    }

    private void end() {
        ended = true;
        pipeline.onClose();
        input.release();
        pipeline.clear();
        backlog.clear();
        client.release();
        countMemory();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            inputEnded = true;
            pipeline.onClose();
            advance();
        } else if (event == Event.DRAIN || (event instanceof Drain drain && drain.server() == client.server())) {
            client.quit();
            advance();
        } else if (event == Event.CHECK_IDLE) {
            if (isOverdue()) {
                close();
            } else if (heldBack && input.isFull() && client.idleSeconds() >= DEADLOCK_SECONDS) {
                refuseRestOfPipeline();
            } else {
                if (heldBack && !channel.config().isAutoRead()) { // Another connection may have freed the memory for
                    // queued requests.
                    advance();
                }
                client.checkWhileWaiting();
            }
        }
    }

    /** Lets a client finish sending, so that it gets to read its replies, and then an error. */
    private void refuseRestOfPipeline() {
        input.discard();
        pipeline.add(Job.answered(Reply.of(new RespError(
                "ERR too many requests wait behind unread replies, so this one and all later ones did not run; read replies while sending, or raise "
                        + CallLimits.BYTES_SETTING))));
        client.quit();
        advance();
    }

    private boolean isOverdue() {
        long idle = client.idleSeconds();
        int idleMax = client.server().idleSecondsMax();
        if (idleMax > 0 && idle > idleMax && !isWaitingForNode() && unreadBytes == 0) {
            return true;
        }
        return idle > STALL_SECONDS
                && (unreadBytes > 0 || ended || !(input.wasAuthenticated() || client.isAuthenticated()));
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        detach();
    }

    private void detach() {
        end();
        memory.close();
        largeReplies.close();
        queuedRequests.close();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        end();
        super.exceptionCaught(context, failure);
    }
}
