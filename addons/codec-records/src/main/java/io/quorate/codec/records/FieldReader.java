package io.quorate.codec.records;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.WireFormat;
import io.quorate.api.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * The reading of one value. It stands at a field whose tag has been read, and whose value has not.
 *
 * <p>Fields are asked for in the order of their numbers. So one that is unknown, repeated or out of order is never
 * asked for, and is refused where its group should end.
 */
final class FieldReader {

    /** The deepest nesting of groups. It is part of the format, so that no replica's stack decides what is valid. */
    static final int DEPTH_MAX = 200;

    final CodedInputStream wire;

    /** Whether this is a result, in which the components of unknown versions are skipped. */
    final boolean skipsNewer;

    /** 0 at the end of the input. */
    private int tag;

    private int depth;

    private FieldReader(CodedInputStream wire, boolean skipsNewer) throws IOException {
        this.wire = wire;
        this.skipsNewer = skipsNewer;
        advance();
    }

    static FieldReader of(Bytes bytes, boolean skipsNewer) throws IOException {
        InPlace source = new InPlace();
        bytes.writeTo(source);
        return new FieldReader(CodedInputStream.newInstance(source.array, source.offset, bytes.size()), skipsNewer);
    }

    static FieldReader of(InputStream in) throws IOException {
        return new FieldReader(CodedInputStream.newInstance(in), false);
    }

    static CodecException tooDeep() {
        return new CodecException("the value is nested more than " + DEPTH_MAX + " levels deep, or contains itself");
    }

    void advance() throws IOException {
        tag = wire.readTag();
    }

    /** The number of the field; 0 at the end of a group or of the input. */
    int number() {
        return has(WireFormat.WIRETYPE_END_GROUP) ? 0 : WireFormat.getTagFieldNumber(tag);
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
            throw unexpected();
        }
        depth--;
        advance();
    }

    void expectEnd() {
        if (tag != 0) {
            throw new CodecException("more bytes follow the value");
        }
    }

    /** Whether another element of a collection follows. The library's limit of 2 GiB counts anew for each. */
    boolean hasElement(int number) {
        wire.resetSizeCounter();
        return number() == number;
    }

    /** In a result, skips the unknown components with {@link Since} that precede this number. */
    void skipNewerBelow(int number) throws IOException {
        while (skipsNewer && number() >= FieldNumbers.FIRST_HASHED && number() < number) {
            wire.skipField(tag);
            advance();
        }
    }

    private CodecException unexpected() {
        if (number() == 0) {
            return new CodecException(tag == 0 ? "the bytes end too early" : "a group ends that has not begun");
        }
        return new CodecException(
                number() >= FieldNumbers.FIRST_HASHED
                        ? "field " + number() + " is unknown. Either a newer version has written it, or a component"
                                + " with @Since has been removed, has another type, or was renamed without @StoredAs"
                        : "field " + number() + " is unknown, repeated or out of order");
    }

    /** Learns where the bytes are, which spares a copy of each command. Nothing that is decoded shares the array. */
    private static final class InPlace extends OutputStream {

        private static final byte[] NONE = {};

        private byte[] array = NONE;
        private int offset;

        @Override
        public void write(byte[] bytes, int from, int length) {
            array = bytes;
            offset = from;
        }

        @Override
        public void write(int value) {
            throw new UnsupportedOperationException("Bytes writes its array at once");
        }
    }
}
