package io.quorate.kv.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.netty.buffer.ByteBuf;
import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.InlineRequest;
import io.quorate.kv.resp.program.wire.ProtocolException;
import io.quorate.kv.resp.program.wire.Request;
import io.quorate.kv.resp.program.wire.RespError;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the requests of one connection, however their bytes are split into reads. It allocates
 * memory only for bytes that have arrived, never for a length that is merely announced.
 */
final class RequestDecoder {

    private static final int LINE_BYTES_MAX = 64 << 10;

    /**
     * The longest bulk string that is skipped in order to refuse an oversized request with an
     * error. If a string is even longer, the connection is closed instead.
     */
    private static final int SKIPPED_BYTES_MAX = 512 << 20;

    private static final int ANONYMOUS_PARTS_MAX = 10;
    private static final int ANONYMOUS_BYTES_MAX = 16 << 10;
    private static final int NONE = -1;

    private final int requestBytesMax;
    private List<Bytes> parts = new ArrayList<>();
    private int partsLeft;
    private long requestBytes;
    private boolean skippedWatch;

    /** The error for the request that is arriving, if it was refused. */
    private @Nullable RespError refusal;

    /**
     * The remaining bytes of the current string and its CRLF; {@link #NONE} until its length has
     * been read.
     */
    private int bytesLeft = NONE;

    RequestDecoder(int requestBytesMax) {
        this.requestBytesMax = requestBytesMax;
    }

    /** The number of buffered parts of an incomplete request. */
    int heldParts() {
        return parts.size();
    }

    /** An upper bound on the size of the buffered parts. */
    long heldBytes() {
        return parts.isEmpty() ? 0 : requestBytes - Math.max(0, bytesLeft);
    }

    /** Whether the request that was just skipped was a WATCH. */
    boolean skippedWatch() {
        return skippedWatch;
    }

    /**
     * The announced size of the request that is arriving, or that {@link #next} has just returned.
     */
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
        return refusal != null || requestBytes > requestBytesMax;
    }

    /**
     * Reads the next request; null if it is incomplete.
     *
     * @param authenticated if false, only small requests are accepted
     * @throws RespError if a request was too large or refused, and has been skipped
     * @throws ProtocolException if the input is malformed
     */
    @Nullable Request next(ByteBuf in, boolean authenticated) {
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
                Request inline =
                        InlineRequest.parse(in.readCharSequence(lineBytes, ISO_8859_1).toString());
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
        return true;
    }

    private boolean readPart(ByteBuf in) {
        if (isSkipping()) {
            skippedWatch |= !parts.isEmpty() && new Request(parts).word(0).equals("watch");
            parts.clear();
            int skipped = Math.min(bytesLeft, in.readableBytes());
            in.skipBytes(skipped);
            bytesLeft -= skipped;
            return bytesLeft == 0;
        }
        if (in.readableBytes() < bytesLeft) {
            return false;
        }
        byte[] part = new byte[bytesLeft - 2];
        if (in.readBytes(part).readShort() != ('\r' << 8 | '\n')) {
            throw new ProtocolException("invalid CRLF in request");
        }
        parts.add(Bytes.wrap(part));
        return true;
    }

    private Request finish() {
        Request request = new Request(parts);
        parts = new ArrayList<>(4);
        if (requestBytes > requestBytesMax) {
            throw RespError.tooLarge("request", requestBytesMax, "consensus.command_bytes_max");
        }
        if (refusal != null) {
            throw refusal;
        }
        return request;
    }

    private static int lineEnd(ByteBuf in, String what) {
        int end =
                in.indexOf(
                        in.readerIndex(),
                        in.readerIndex() + Math.min(in.readableBytes(), LINE_BYTES_MAX),
                        (byte) '\n');
        if (end == NONE && in.readableBytes() >= LINE_BYTES_MAX) {
            throw new ProtocolException("too big " + what);
        }
        return end;
    }

    /**
     * Reads the number in a header line such as {@code *3} or {@code $5}. Returns {@link
     * Long#MAX_VALUE} if the number is malformed.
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
