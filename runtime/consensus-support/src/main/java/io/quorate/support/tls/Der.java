package io.quorate.support.tls;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * An element of DER, the binary form of keys and certificates. This class parses just enough to distinguish key formats
 * and to wrap one in another; the JDK parses the content.
 */
final class Der {

    static final int INTEGER = 0x02;
    static final int BITS = 0x03;
    static final int OCTETS = 0x04;
    static final int IDENTIFIER = 0x06;
    static final int SEQUENCE = 0x30;

    /**
     * Marks DER's long form of a length, in which the other bits of the first byte give the number of length bytes that
     * follow.
     */
    private static final int LONG_FORM = 0x80;

    private static final int LENGTH_BYTES_MAX = 3;

    private final int tag;
    private final byte[] content;

    Der(int tag, byte[] content) {
        this.tag = tag;
        this.content = content;
    }

    static Der integer(int small) {
        return new Der(INTEGER, new byte[] {(byte) small});
    }

    static Der sequence(Der... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (Der part : parts) {
            out.writeBytes(part.encoded());
        }
        return new Der(SEQUENCE, out.toByteArray());
    }

    /** Parses the consecutive elements in {@code bytes}, up to the first truncated one. */
    static List<Der> all(byte[] bytes) {
        List<Der> found = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        while (in.remaining() >= 2) {
            int tag = Byte.toUnsignedInt(in.get());
            int length = length(in);
            if (length > in.remaining()) {
                break;
            }
            byte[] content = new byte[length];
            in.get(content);
            found.add(new Der(tag, content));
        }
        return found;
    }

    /** Reads a length; {@link Integer#MAX_VALUE} if it is malformed. */
    private static int length(ByteBuffer in) {
        int first = Byte.toUnsignedInt(in.get());
        if (first < LONG_FORM) {
            return first;
        }
        int count = first - LONG_FORM;
        if (count == 0 || count > Math.min(LENGTH_BYTES_MAX, in.remaining())) {
            return Integer.MAX_VALUE;
        }
        int length = 0;
        for (int i = 0; i < count; i++) {
            length = (length << Byte.SIZE) | Byte.toUnsignedInt(in.get());
        }
        return length;
    }

    /** Parses the elements that are nested in this element. */
    List<Der> parts() {
        return all(content);
    }

    /** Whether this is a sequence whose first parts have these tags. */
    boolean beginsWith(Integer... tags) {
        List<Integer> first =
                parts().stream().limit(tags.length).map(part -> part.tag).toList();
        return tag == SEQUENCE && first.equals(List.of(tags));
    }

    byte[] encoded() {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        int count = 1;
        if (content.length >= LONG_FORM) {
            count = Integer.BYTES - Integer.numberOfLeadingZeros(content.length) / Byte.SIZE;
            out.write(LONG_FORM + count);
        }
        for (int i = count - 1; i >= 0; i--) {
            out.write(content.length >> (i * Byte.SIZE));
        }
        out.writeBytes(content);
        return out.toByteArray();
    }
}
