package io.quorate.kv.resp.program.wire;

import io.quorate.api.Bytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A growing sequence of bytes that is kept in pieces. So growing never copies what it has, and a large part joins it
 * without a copy.
 */
public final class Pieces {

    private static final int BUFFER_BYTES_MAX = 128 << 10;
    private static final int SHARED_BYTES_MIN = 32 << 10;

    /** The pieces before the bytes of {@link #buffer} from {@link #start} to {@link #end}. */
    private List<Bytes> closed = List.of();

    private int closedBytes;
    private byte[] buffer = new byte[24];
    private int start;
    private int end;

    public int size() {
        return closedBytes + end - start;
    }

    /** Appends the lowest eight bits. */
    public void add(int oneByte) {
        reserve(1);
        buffer[end++] = (byte) oneByte;
    }

    /** Appends a number in decimal digits. */
    void addDecimal(long number) {
        if (number < 0) {
            add('-');
        }
        int digits = Text.digits(number);
        reserve(digits);
        long rest = number;
        for (int at = end + digits - 1; at >= end; at--, rest /= 10) {
            buffer[at] = (byte) ('0' + Math.abs(rest % 10));
        }
        end += digits;
    }

    public void add(Bytes bytes) {
        if (bytes.size() >= SHARED_BYTES_MIN) {
            closeBuffer();
            addClosed(bytes);
        } else {
            reserve(bytes.size());
            bytes.copyTo(buffer, end);
            end += bytes.size();
        }
    }

    public void add(Pieces other) {
        other.toList().forEach(this::add);
    }

    public List<Bytes> toList() {
        if (closed.isEmpty()) {
            return List.of(open());
        }
        List<Bytes> all = new ArrayList<>(closed.size() + 1);
        all.addAll(closed);
        all.add(open());
        return all;
    }

    /** All bytes in one piece, which is a copy if there are several. */
    public Bytes join() {
        return closed.isEmpty() ? open() : join(toList());
    }

    public static Bytes join(List<Bytes> pieces) {
        if (pieces.size() == 1) {
            return pieces.get(0);
        }
        return Bytes.wrap(copy(pieces));
    }

    byte[] toByteArray() {
        return copy(toList());
    }

    private static byte[] copy(List<Bytes> pieces) {
        ByteBuffer out =
                ByteBuffer.allocate(pieces.stream().mapToInt(Bytes::size).sum());
        pieces.forEach(piece -> piece.copyTo(out));
        return out.array();
    }

    private Bytes open() {
        return Bytes.wrap(buffer, start, end - start);
    }

    private void reserve(int bytes) {
        if (end + bytes <= buffer.length) {
            return;
        }
        int capacity = Math.max(end + bytes + 2, 2 * buffer.length);
        if (capacity <= BUFFER_BYTES_MAX) {
            buffer = Arrays.copyOf(buffer, capacity);
        } else {
            closeBuffer();
            buffer = new byte[BUFFER_BYTES_MAX];
            start = 0;
            end = 0;
        }
    }

    private void closeBuffer() {
        if (start < end) {
            addClosed(open());
            start = end;
        }
    }

    private void addClosed(Bytes piece) {
        if (closed.isEmpty()) {
            closed = new ArrayList<>();
        }
        closed.add(piece);
        closedBytes = Math.addExact(closedBytes, piece.size());
    }
}
