package io.quorate.kv.resp.program.dump;

import static io.quorate.kv.resp.program.dump.RdbInput.digits;
import static io.quorate.kv.resp.program.dump.RdbInput.require;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Text;

/**
 * Reads the entries of a listpack, or of its predecessor, the ziplist. An entry is a string, or an integer that stands
 * for its digits.
 */
final class PackedList {

    static final int END = 0xff;
    static final int LISTPACK_STRING_32 = 0xf0;
    static final int LISTPACK_INT_64 = 0xf4;

    /** The largest entry count that a header can hold. It means "this many entries or more". */
    static final int MANY = 0xffff;

    private static final int ZIPLIST_LONG_PREVIOUS = 0xfe;

    private final RdbInput in;
    private final boolean isZiplist;
    private final int declared;
    private int entries;

    PackedList(Bytes packed, boolean isZiplist) {
        this.in = new RdbInput(packed);
        this.isZiplist = isZiplist;
        require(in.littleEndian(Integer.BYTES) == packed.size());
        require(Byte.toUnsignedInt(packed.get(packed.size() - 1)) == END);
        if (isZiplist) {
            // Skip the offset of the last entry.
            in.littleEndian(Integer.BYTES);
        }
        this.declared = (int) in.littleEndian(Short.BYTES) & MANY;
    }

    boolean hasNext() {
        require(in.remaining() > 1 || (in.remaining() == 1 && (declared == MANY || declared == entries)));
        return in.remaining() > 1;
    }

    Bytes next() {
        require(hasNext());
        entries++;
        if (isZiplist) {
            if (in.unsignedByte() == ZIPLIST_LONG_PREVIOUS) {
                in.littleEndian(Integer.BYTES);
            }
            return ziplistEntry(in.unsignedByte());
        }
        int before = in.remaining();
        Bytes entry = listpackEntry(in.unsignedByte());
        skipBackLength(before - in.remaining());
        return entry;
    }

    long nextInteger() {
        return Text.integer(next()).orElseThrow(RdbInput::malformed);
    }

    private Bytes listpackEntry(int first) {
        return switch (first >>> 4) {
            case 0x8, 0x9, 0xa, 0xb -> in.bytes(first & 0x3f);
            case 0xc, 0xd -> digits((first << Byte.SIZE | in.unsignedByte()) << 19 >> 19);
            case 0xe -> in.bytes((first & 0xf) << Byte.SIZE | in.unsignedByte());
            case 0xf ->
                switch (first) {
                    case LISTPACK_STRING_32 -> in.bytes(in.littleEndian(Integer.BYTES));
                    case 0xf1, 0xf2, 0xf3 -> digits(in.littleEndian(first - 0xef));
                    case LISTPACK_INT_64 -> digits(in.littleEndian(Long.BYTES));
                    default -> throw RdbInput.malformed();
                };
            default -> digits(first);
        };
    }

    private Bytes ziplistEntry(int first) {
        return switch (first) {
            case 0xfe -> digits(in.littleEndian(Byte.BYTES));
            case 0xc0 -> digits(in.littleEndian(Short.BYTES));
            case 0xf0 -> digits(in.littleEndian(3));
            case 0xd0 -> digits(in.littleEndian(Integer.BYTES));
            case 0xe0 -> digits(in.littleEndian(Long.BYTES));
            default -> first > 0xf0 && first < END ? digits(first - 0xf1) : in.bytes(in.number(first));
        };
    }

    /**
     * Skips the back-length field, which repeats an entry's size in groups of seven bits. If all bits of the size are
     * 1, older versions of Redis put a zero byte before the field.
     */
    private void skipBackLength(int size) {
        int groups = (Integer.SIZE - Integer.numberOfLeadingZeros(size) + 6) / 7;
        in.bigEndian(in.unsignedByte() == 0 ? groups : groups - 1);
    }
}
