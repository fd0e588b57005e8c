package io.quorate.codec.records;

import io.quorate.api.Bytes;
import java.io.IOException;
import java.io.OutputStream;

/** Where the contents of a {@link Bytes} are, which spares a copy. The array is only read, and never kept. */
final class InPlace extends OutputStream {

    private static final byte[] NONE = {};

    byte[] array = NONE;
    int offset;

    private InPlace() {}

    static InPlace of(Bytes bytes) throws IOException {
        InPlace place = new InPlace();
        bytes.writeTo(place);
        return place;
    }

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
