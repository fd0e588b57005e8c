package io.quorate.kv.resp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.ClientBudget;
import io.quorate.kv.protocol.Overload;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.batch.Pipeline;
import io.quorate.kv.resp.command.Client;
import io.quorate.kv.resp.program.wire.ProtocolException;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Buffers the bytes that a client has sent, and decodes them into {@link Job}s. */
final class RequestReader {

    /** The most input that is buffered while the pipeline is full, unless the client reads no replies. */
    private static final int AHEAD_BYTES_MAX = 64 << 10;

    /**
     * Commands that are never refused for lack of memory. They either free memory, or change the meaning of the
     * requests that are pipelined after them.
     */
    private static final Set<String> CONTROL =
            Set.of("multi", "exec", "discard", "unwatch", "reset", "quit", "select", "auth", "hello");

    /**
     * Commands that are never refused for lack of memory if a subscriber sends them. They either free memory, or check
     * that the connection is alive.
     */
    private static final Set<String> SUBSCRIBER_CONTROL = Set.of("ping", "unsubscribe", "punsubscribe", "sunsubscribe");

    private static final Set<String> LOGINS = Set.of("auth", "hello");

    private final Client client;
    private final ClientBudget budget;
    private final BufferLimit.Share memory;
    private final RequestDecoder decoder;
    private ByteBuf bytes = Unpooled.EMPTY_BUFFER;

    /** The input after {@link #bytes}, from a client that sends a long pipeline before it reads. */
    private final Deque<ByteBuf> queued = new ArrayDeque<>(0);

    private final BufferLimit.Share queuedMemory;
    private boolean discards;
    private boolean exhausted = true;
    private boolean authenticated;
    private boolean isCounted;

    RequestReader(Client client, ClientBudget budget, BufferLimit.Share memory, BufferLimit.Share queuedMemory) {
        this.budget = budget;
        this.queuedMemory = queuedMemory;
        this.memory = memory;
        this.client = client;
        this.decoder = new RequestDecoder(client.server().node().callLimits().bytesMax());
    }

    void add(ByteBuf more) {
        if (discards) {
            more.release();
        } else if (!queued.isEmpty() || (!exhausted && bytes.readableBytes() >= AHEAD_BYTES_MAX)) {
            queued.add(more);
            queuedMemory.add(more.capacity());
        } else {
            append(more);
        }
    }

    private void append(ByteBuf more) {
        bytes = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(client.channel().alloc(), bytes, more);
        exhausted = false;
    }

    /** Whether the buffer holds no complete request. */
    boolean isExhausted() {
        return exhausted;
    }

    /** Whether the client was authenticated at its last request. */
    boolean wasAuthenticated() {
        return authenticated;
    }

    /**
     * Whether to read from the socket.
     *
     * @param hasUnreadReplies whether the requests wait for the client to read, which it may do only when it has sent
     *     them all
     */
    boolean wantsMore(boolean hasUnreadReplies) {
        if (exhausted || (hasUnreadReplies && authenticated && !queuedMemory.isOverLimit())) {
            return true;
        }
        return queued.isEmpty() && bytes.readableBytes() < (memory.isOverLimit() ? 1 : AHEAD_BYTES_MAX);
    }

    /** Whether no more input can be kept. */
    boolean isFull() {
        return !queued.isEmpty() && queuedMemory.isOverLimit();
    }

    /** Drops the input, and all that follows it. */
    void discard() {
        discards = true;
        release();
    }

    long heldBytes() {
        return bytes.readableBytes() + decoder.heldBytes();
    }

    /**
     * Decodes requests and adds their jobs to the pipeline, until the pipeline is full. While the node is out of
     * memory, the pipeline takes only one job.
     */
    void fill(Pipeline pipeline) {
        if (exhausted) {
            return;
        }
        client.beginRequests();
        int count = 0;
        boolean lacksMemory = memory.isOverLimit();
        while (!exhausted && !client.isQuitting() && (lacksMemory ? pipeline.isEmpty() : pipeline.hasCapacity())) {
            Job job = next(lacksMemory);
            if (job != null) {
                pipeline.add(job);
                count++;
            }
            exhausted = job == null || !bytes.isReadable();
            if (exhausted && !queued.isEmpty()) {
                queuedMemory.add(-queued.getFirst().capacity());
                append(queued.removeFirst());
                discardRead();
            }
        }
        client.server().node().calls().add(count);
        if (bytes.isReadable() || !queued.isEmpty()) {
            discardRead();
        } else {
            release();
        }
    }

    private void discardRead() {
        if (bytes.refCnt() == 1) {
            bytes.discardSomeReadBytes();
        }
    }

    private @Nullable Job next(boolean lacksMemory) {
        try {
            authenticated = client.isAuthenticated();
            Request request = decoder.next(bytes, authenticated);
            if (!isCounted && request != null && !LOGINS.contains(request.word(0))) {
                isCounted = true;
                if (!AcceptedConnections.countFor(budget, client.channel())) {
                    client.server().statistics().countRejectedConnection();
                    client.quit();
                    return Job.answered(ClientHandler.TOO_MANY_CLIENTS);
                }
            }
            return lacksMemory ? handleWithoutMemory(request) : request == null ? null : client.handle(request);
        } catch (RespError e) {
            return decoder.skippedWatch() ? client.refuseWatch(e) : client.refuse(e);
        } catch (ProtocolException e) {
            client.quit();
            return Job.answered(e.reply());
        }
    }

    /**
     * Handles a request while the node is out of memory. It refuses a request that would hold memory: a large one, or a
     * part of a transaction.
     *
     * @param request null if the request has not arrived completely
     */
    private @Nullable Job handleWithoutMemory(@Nullable Request request) {
        boolean isLarge = decoder.requestBytes() >= BufferLimit.CALL_BYTES;
        if (request == null) {
            if (isLarge && decoder.isBuffering()) {
                decoder.refuse(outOfMemory());
                return next(false);
            }
            return null;
        }
        String command = request.word(0);
        boolean endsOrChecks =
                SUBSCRIBER_CONTROL.contains(command) && client.isSubscribed() && !client.isInTransaction();
        if (CONTROL.contains(command) || endsOrChecks || (!isLarge && client.heldBytes() == 0)) {
            return client.handle(request);
        }
        return command.equals("watch") ? client.refuseWatch(outOfMemory()) : client.refuse(outOfMemory());
    }

    private RespError outOfMemory() {
        memory.countRefusal();
        return new RespError("OOM " + Overload.MEMORY.detail().getMessage());
    }

    /** Gives away the input. No request may be decoded in part. */
    List<ByteBuf> take() {
        List<ByteBuf> all = Stream.concat(Stream.of(bytes), queued.stream())
                .map(ByteBuf::retain)
                .toList();
        release();
        return all;
    }

    void release() {
        for (ByteBuf next = queued.poll(); next != null; next = queued.poll()) {
            queuedMemory.add(-next.capacity());
            next.release();
        }
        bytes.release();
        bytes = Unpooled.EMPTY_BUFFER;
        exhausted = true;
    }
}
