package io.quorate.kv.resp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.Overload;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.batch.Pipeline;
import io.quorate.kv.resp.command.Client;
import io.quorate.kv.resp.program.wire.ProtocolException;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Buffers the bytes that a client has sent, and decodes them into {@link Job}s. */
final class RequestReader {

    /**
     * The approximate object overhead of one part of a request: its command name or an argument.
     */
    private static final int PART_BYTES = 48;

    /** The most input that is buffered while the pipeline is full. */
    private static final int AHEAD_BYTES_MAX = 64 << 10;

    /**
     * Commands that are never refused for lack of memory. They either free memory, or change the
     * meaning of the requests that are pipelined after them.
     */
    private static final Set<String> CONTROL =
            Set.of(
                    "multi", "exec", "discard", "unwatch", "reset", "quit", "select", "auth",
                    "hello");

    /**
     * Commands that are never refused for lack of memory if a subscriber sends them. They either
     * free memory, or check that the connection is alive.
     */
    private static final Set<String> SUBSCRIBER_CONTROL =
            Set.of("ping", "unsubscribe", "punsubscribe", "sunsubscribe");

    private final Client client;
    private final BufferLimit.Share memory;
    private final RequestDecoder decoder;
    private ByteBuf bytes = Unpooled.EMPTY_BUFFER;
    private boolean exhausted = true;
    private boolean authenticated;

    RequestReader(Client client, BufferLimit.Share memory) {
        this.memory = memory;
        this.client = client;
        this.decoder = new RequestDecoder(client.server().node().limits().commandBytesMax());
    }

    void add(ByteBuf more) {
        bytes =
                ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(
                        client.channel().alloc(), bytes, more);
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

    boolean wantsMore() {
        return exhausted || bytes.readableBytes() < (memory.isOverLimit() ? 1 : AHEAD_BYTES_MAX);
    }

    long heldBytes() {
        return bytes.readableBytes()
                + decoder.heldBytes()
                + (long) PART_BYTES * decoder.heldParts();
    }

    /**
     * Decodes requests and adds their jobs to the pipeline, until the pipeline is full. While the
     * node is out of memory, the pipeline takes only one job.
     */
    void fill(Pipeline pipeline) {
        if (exhausted) {
            return;
        }
        client.beginRequests();
        int count = 0;
        boolean lacksMemory = memory.isOverLimit();
        while (!exhausted
                && !client.isQuitting()
                && (lacksMemory ? pipeline.isEmpty() : pipeline.hasCapacity())) {
            Job job = next(lacksMemory);
            if (job != null) {
                pipeline.add(job);
                count++;
            }
            exhausted = job == null || !bytes.isReadable();
        }
        client.server().node().calls().add(count);
        if (!bytes.isReadable()) {
            release();
        } else if (bytes.refCnt() == 1) {
            bytes.discardSomeReadBytes();
        }
    }

    private @Nullable Job next(boolean lacksMemory) {
        try {
            authenticated = client.isAuthenticated();
            Request request = decoder.next(bytes, authenticated);
            return lacksMemory
                    ? handleWithoutMemory(request)
                    : request == null ? null : client.handle(request);
        } catch (RespError e) {
            return decoder.skippedWatch() ? client.refuseWatch(e) : client.refuse(e);
        } catch (ProtocolException e) {
            client.quit();
            return Job.answered(e.reply());
        }
    }

    /**
     * Handles a request while the node is out of memory. It refuses a request that would hold
     * memory: a large one, or a part of a transaction.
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
                SUBSCRIBER_CONTROL.contains(command)
                        && client.isSubscribed()
                        && !client.isInTransaction();
        if (CONTROL.contains(command) || endsOrChecks || (!isLarge && client.heldBytes() == 0)) {
            return client.handle(request);
        }
        return command.equals("watch")
                ? client.refuseWatch(outOfMemory())
                : client.refuse(outOfMemory());
    }

    private RespError outOfMemory() {
        memory.countRefusal();
        return new RespError("OOM " + Overload.MEMORY.detail().getMessage());
    }

    void release() {
        bytes.release();
        bytes = Unpooled.EMPTY_BUFFER;
        exhausted = true;
    }
}
