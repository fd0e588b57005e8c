package io.quorate.kv.resp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.quorate.kv.resp.batch.Job;
import io.quorate.kv.resp.batch.Pipeline;
import io.quorate.kv.resp.command.Client;
import io.quorate.kv.resp.wire.ProtocolException;
import io.quorate.kv.resp.wire.Request;
import io.quorate.kv.resp.wire.RequestDecoder;
import io.quorate.kv.resp.wire.RespError;
import org.jspecify.annotations.Nullable;

/** Buffers the bytes that a client has sent, and decodes them into {@link Job}s. */
final class RequestReader {

    /** The approximate object overhead of one part of a request. */
    private static final int PART_BYTES = 48;

    private final Client client;
    private final RequestDecoder decoder;
    private ByteBuf bytes = Unpooled.EMPTY_BUFFER;
    private boolean exhausted = true;
    private boolean authenticated;

    RequestReader(Client client) {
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
        return exhausted || bytes.readableBytes() < BufferLimits.SMALL_BYTES;
    }

    long heldBytes() {
        return bytes.readableBytes()
                + decoder.heldBytes()
                + (long) PART_BYTES * decoder.heldParts();
    }

    /** Decodes requests and adds their jobs to the pipeline, until it is full. */
    void fill(Pipeline pipeline) {
        if (exhausted) {
            return;
        }
        client.beginRequests();
        int count = 0;
        while (!exhausted && !client.isQuitting() && pipeline.hasCapacity()) {
            Job job = next();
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

    private @Nullable Job next() {
        try {
            authenticated = client.isAuthenticated();
            Request request = decoder.next(bytes, authenticated);
            return request == null ? null : client.handle(request);
        } catch (RespError e) {
            return decoder.skippedWatch() ? client.refuseWatch(e) : client.refuse(e);
        } catch (ProtocolException e) {
            client.quit();
            return Job.answered(e.reply());
        }
    }

    void release() {
        bytes.release();
        bytes = Unpooled.EMPTY_BUFFER;
        exhausted = true;
    }
}
