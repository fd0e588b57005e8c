package io.quorate.codec.records;

import com.google.protobuf.WireFormat;
import io.quorate.api.Bytes;
import java.io.IOException;
import java.io.InputStream;

/**
 * The reading of one value. It stands at a field whose tag has been read, and whose value has not.
 *
 * <p>Fields are asked for in the order of their numbers. So one that is unknown, repeated or out of order is never
 * asked for, and is refused where its group should end.
 */
final class FieldReader extends WireInput {

    /** The deepest nesting of groups. It is part of the format, so that no replica's stack decides what is valid. */
    static final int DEPTH_MAX = 200;

    private static final int TAG_TYPE_BITS = 3;

    /** Whether this is a result, in which the components of unknown versions are skipped. */
    final boolean skipsNewer;

    /** 0 at the end of the input. */
    private int tag;

    private int depth;

    FieldReader(Bytes bytes, boolean skipsNewer) throws IOException {
        super(InPlace.of(bytes), bytes.size());
        this.skipsNewer = skipsNewer;
        advance();
    }

    FieldReader(InputStream in) throws IOException {
        super(in);
        this.skipsNewer = false;
        advance();
    }

    static CodecException tooDeep() {
        return new CodecException("the value is nested more than " + DEPTH_MAX + " levels deep, or contains itself");
    }

    void advance() throws IOException {
        tag = readTag();
    }

    /** The number of the field; 0 at the end of a group or of the input. */
    int number() {
        return has(WireFormat.WIRETYPE_END_GROUP) ? 0 : WireFormat.getTagFieldNumber(tag);
    }

    boolean isAt(int number, int wireType) {
        return tag == ((number << TAG_TYPE_BITS) | wireType);
    }

    boolean has(int wireType) {
        return WireFormat.getTagWireType(tag) == wireType;
    }

    void expect(int wireType) {
        if (!has(wireType)) {
            throw wrongWireType(wireType);
        }
    }

    private CodecException wrongWireType(int expected) {
        return new CodecException(
                "field " + number() + " has the wire type " + WireFormat.getTagWireType(tag) + ", not " + expected);
    }

    /** Enters the group at which this stands, and returns what {@link #leave} needs. */
    int enter() throws IOException {
        expect(WireFormat.WIRETYPE_START_GROUP);
        if (++depth > DEPTH_MAX) {
            throw tooDeep();
        }
        int endTag = tag - WireFormat.WIRETYPE_START_GROUP + WireFormat.WIRETYPE_END_GROUP;
        advance();
        return endTag;
    }

    void leave(int endTag) throws IOException {
        if (tag != endTag) {
            skipToEnd(endTag);
        }
        depth--;
        advance();
    }

    private void skipToEnd(int endTag) throws IOException {
        skipNewerBelow(Integer.MAX_VALUE);
        if (tag != endTag) {
            throw unexpected();
        }
    }

    void expectEnd() {
        if (tag != 0) {
            throw new CodecException("more bytes follow the value");
        }
    }

    /** In a result, skips the unknown components with {@link Since} that precede this number. */
    void skipNewerBelow(int number) throws IOException {
        while (skipsNewer && number() >= FieldNumbers.FIRST_HASHED && number() < number) {
            skipField();
        }
    }

    private void skipField() throws IOException {
        switch (WireFormat.getTagWireType(tag)) {
            case WireFormat.WIRETYPE_VARINT -> readVarint();
            case WireFormat.WIRETYPE_FIXED32 -> readFixed(Integer.BYTES);
            case WireFormat.WIRETYPE_FIXED64 -> readFixed(Long.BYTES);
            case WireFormat.WIRETYPE_LENGTH_DELIMITED -> readBytes();
            default -> {
                int endTag = enter();
                while (number() != 0) {
                    skipField();
                }
                leave(endTag);
                return;
            }
        }
        advance();
    }

    private CodecException unexpected() {
        if (number() == 0) {
            return tag == 0 ? endsEarly() : new CodecException("a group ends that has not begun");
        }
        return new CodecException(
                number() >= FieldNumbers.FIRST_HASHED
                        ? "field " + number() + " is unknown" + CodecException.NEWER_VERSION_OR
                                + "a component with @Since has been removed, has another type, or was renamed without @StoredAs"
                        : "field " + number() + " is unknown, repeated or out of order");
    }
}
