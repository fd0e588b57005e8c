package io.quorate.bench.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.util.Arrays;
import java.util.List;

/** Copies each payload out of a stream of frames. A frame is four bytes of length and a payload. */
abstract class PayloadDecoder extends ByteToMessageDecoder {

    static final int HEADER_BYTES = 4;

    private byte[][] payloads = new byte[64][];

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        int count = 0;
        while (in.readableBytes() >= HEADER_BYTES && in.readableBytes() >= HEADER_BYTES + in.getInt(in.readerIndex())) {
            byte[] payload = new byte[in.readInt()];
            in.readBytes(payload);
            if (count == payloads.length) {
                payloads = Arrays.copyOf(payloads, 2 * count);
            }
            payloads[count++] = payload;
        }
        if (count > 0) {
            received(context, payloads, count);
        }
    }

    /** Receives the payloads of one read. The outer array is reused; the payloads are not. */
    abstract void received(ChannelHandlerContext context, byte[][] payloads, int count);
}
