package io.quorate.kv.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.quorate.api.Bytes;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.resp.program.LargeUnit;
import io.quorate.kv.resp.program.wire.InlineRequest;
import io.quorate.kv.resp.program.wire.ProtocolException;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the requests of one connection, however their bytes are split into reads. It allocates memory only for bytes
 * that have arrived, never for a length that is merely announced.
 */
final class RequestDecoder {

    private static final int LINE_BYTES_MAX = 64 << 10;

    /**
     * The longest bulk string that is skipped in order to refuse an oversized request with an error. If a string is
     * even longer, the connection is closed instead.
     */
    private static final int SKIPPED_BYTES_MAX = 512 << 20;

    private static final int ANONYMOUS_PARTS_MAX = 10;
    private static final int ANONYMOUS_BYTES_MAX = 16 << 10;
    private static final int LONG_PART_BYTES = 64 << 10;
    private static final int NONE = -1;

    private final int requestBytesMax;
    private List<Bytes> parts = new ArrayList<>();
    private int partsLeft;
    private int partsBegun;
    private long requestBytes;
    private boolean skippedWatch;

    /** The error for the request that is arriving, if it was refused. */
    private @Nullable RespError refusal;

    /** The remaining bytes of the current string and its CRLF; {@link #NONE} until its length has been read. */
    private int bytesLeft = NONE;

    /** What has arrived of a long string, which would be copied again and again in the input buffer. */
    private byte @Nullable [] longPart;

    private int longPartBytes;

    RequestDecoder(int requestBytesMax) {
        this.requestBytesMax = requestBytesMax;
    }

    /** The memory that the parts of an incomplete request take. */
    long heldBytes() {
        return parts.isEmpty() && longPart == null ? 0 : heapBytes() - Math.max(0, bytesLeft);
    }

    private long heapBytes() {
        return requestBytes + (long) LargeUnit.PART_BYTES * partsBegun;
    }

    /** Whether the request that was just skipped was a WATCH. */
    boolean skippedWatch() {
        return skippedWatch;
    }

    /** The announced size of the request that is arriving, or that {@link #next} has just returned. */
    long requestBytes() {
        return requestBytes;
    }

    /** Whether a request is incomplete, and its bytes are being kept. */
    boolean isBuffering() {
        return partsLeft > 0 && !isSkipping();
    }

    /** Skips the rest of the incomplete request. At its end, {@link #next} throws the error. */
    void refuse(RespError error) {
        refusal = error;
    }

    private boolean isSkipping() {
        return refusal != null || heapBytes() > requestBytesMax;
    }

    /**
     * Reads the next request; null if it is incomplete.
     *
     * @param authenticated if false, only small requests are accepted
     * @throws RespError if a request was too large or refused, and has been skipped
     * @throws ProtocolException if the input is malformed
     */
    @Nullable
    Request next(ByteBuf in, boolean authenticated) {
        while (partsLeft == 0) {
            boolean isArray = in.isReadable() && in.getByte(in.readerIndex()) == '*';
            int end = lineEnd(in, isArray ? "mbulk count string" : "inline request");
            if (end == NONE) {
                return null;
            }
            if (isArray) {
                beginArray(number(in, end), authenticated);
            } else {
                int lineBytes = end + 1 - in.readerIndex();
                Request inline = InlineRequest.parse(
                        in.readCharSequence(lineBytes, ISO_8859_1).toString());
                if (inline.size() > 0) {
                    requestBytes = lineBytes;
                    return inline;
                }
            }
        }
        for (; partsLeft > 0; partsLeft--) {
            if ((bytesLeft == NONE && !beginPart(in, authenticated)) || !readPart(in)) {
                return null;
            }
            bytesLeft = NONE;
        }
        return finish();
    }

    private void beginArray(long count, boolean authenticated) {
        if (count > Integer.MAX_VALUE) {
            throw new ProtocolException("invalid multibulk length");
        }
        if (!authenticated && count > ANONYMOUS_PARTS_MAX) {
            throw new ProtocolException("unauthenticated multibulk length");
        }
        partsLeft = (int) Math.max(0, count);
        requestBytes = 0;
        partsBegun = 0;
        skippedWatch = false;
        refusal = null;
    }

    private boolean beginPart(ByteBuf in, boolean authenticated) {
        int end = lineEnd(in, "bulk count string");
        if (end == NONE) {
            return false;
        }
        char type = (char) in.getUnsignedByte(in.readerIndex());
        if (type != '$') {
            throw new ProtocolException("expected '$', got '" + type + "'");
        }
        long length = number(in, end);
        if (length < 0 || length > SKIPPED_BYTES_MAX) {
            throw new ProtocolException("invalid bulk length");
        }
        if (!authenticated && length > ANONYMOUS_BYTES_MAX) {
            throw new ProtocolException("unauthenticated bulk length");
        }
        bytesLeft = (int) length + 2;
        requestBytes += Integer.BYTES + length;
        partsBegun++;
        return true;
    }

    private boolean readPart(ByteBuf in) {
        if (isSkipping()) {
            skippedWatch |= !parts.isEmpty() && new Request(parts).word(0).equals("watch");
            parts.clear();
            longPart = null;
            int skipped = Math.min(bytesLeft, in.readableBytes());
            in.skipBytes(skipped);
            bytesLeft -= skipped;
            return bytesLeft == 0;
        }
        if (longPart != null || bytesLeft > LONG_PART_BYTES) {
            readLongPart(in);
        }
        if (in.readableBytes() < bytesLeft) {
            return false;
        }
        byte[] part = longPart == null ? new byte[bytesLeft - 2] : longPart;
        longPart = null;
        if (in.readBytes(part, 0, bytesLeft - 2).readShort() != ('\r' << 8 | '\n')) {
            throw new ProtocolException("invalid CRLF in request");
        }
        parts.add(Bytes.wrap(part));
        return true;
    }

    /** Takes what has arrived of a long string. Its array grows fourfold, and last to the exact size. */
    private void readLongPart(ByteBuf in) {
        int more = Math.min(bytesLeft - 2, in.readableBytes());
        if (longPart == null) {
            longPart = new byte[0];
            longPartBytes = 0;
        }
        if (longPartBytes + more > longPart.length) {
            int capacity = longPartBytes + bytesLeft - 2;
            while (capacity / 4 >= Math.max(LONG_PART_BYTES, longPartBytes + more)) {
                capacity /= 4;
            }
            longPart = Arrays.copyOf(longPart, capacity);
        }
        in.readBytes(longPart, longPartBytes, more);
        longPartBytes += more;
        bytesLeft -= more;
    }

    private Request finish() {
        Request request = new Request(parts);
        parts = new ArrayList<>(4);
        if (heapBytes() > requestBytesMax) {
            throw RespError.tooLarge("request", requestBytesMax, CallLimits.BYTES_SETTING);
        }
        if (refusal != null) {
            throw refusal;
        }
        return request;
    }

    private static int lineEnd(ByteBuf in, String what) {
        int end = in.indexOf(
                in.readerIndex(), in.readerIndex() + Math.min(in.readableBytes(), LINE_BYTES_MAX), (byte) '\n');
        if (end == NONE && in.readableBytes() >= LINE_BYTES_MAX) {
            throw new ProtocolException("too big " + what);
        }
        return end;
    }

    /**
     * Reads the number in a header line such as {@code *3} or {@code $5}. Returns {@link Long#MAX_VALUE} if the number
     * is malformed.
     */
    private static long number(ByteBuf in, int end) {
        boolean negative = in.getByte(in.readerIndex() + 1) == '-';
        int first = in.readerIndex() + (negative ? 2 : 1);
        in.readerIndex(end + 1);
        if (first >= end - 1 || in.getByte(end - 1) != '\r') {
            return Long.MAX_VALUE;
        }
        long value = 0;
        for (int at = first; at < end - 1; at++) {
            int digit = in.getByte(at) - '0';
            if (digit < 0 || digit > 9 || value > Integer.MAX_VALUE) {
                return Long.MAX_VALUE;
            }
            value = 10 * value + digit;
        }
        return negative ? -value : value;
    }
}
