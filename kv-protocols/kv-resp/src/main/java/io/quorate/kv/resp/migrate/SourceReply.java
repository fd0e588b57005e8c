package io.quorate.kv.resp.migrate;

import io.quorate.api.Bytes;
import io.quorate.kv.resp.program.wire.Text;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * A reply in RESP2.
 *
 * @param kind its first character, or {@code _} for nil
 * @param content the line or the bulk string
 * @param elements the elements, if the reply is an array
 */
public record SourceReply(char kind, ByteBuffer content, List<SourceReply> elements) {

    /**
     * The largest bulk string that is kept on the heap. A larger one goes to a temporary file, so that the heap does
     * not limit the size of a value.
     */
    private static final int HEAP_BYTES_MAX = 1 << 20;

    private static final int LINE_BYTES_MAX = 64 << 10;
    private static final int DEPTH_MAX = 8;

    static SourceReply read(InputStream in) throws IOException {
        return read(in, 0);
    }

    private static SourceReply read(InputStream in, int depth) throws IOException {
        char kind = (char) nextByte(in);
        if ("+-:$*".indexOf(kind) < 0 || depth > DEPTH_MAX) {
            throw notResp();
        }
        Bytes line = line(in);
        if (kind != '$' && kind != '*') {
            return new SourceReply(kind, line.asByteBuffer(), List.of());
        }
        long size = Text.integer(line).orElseThrow(SourceReply::notResp);
        if (size < 0) {
            return new SourceReply('_', line.asByteBuffer(), List.of());
        }
        if (kind == '$') {
            SourceReply bulk = bulk(in, size);
            line(in);
            return bulk;
        }
        List<SourceReply> elements = new ArrayList<>();
        while (elements.size() < size) {
            elements.add(read(in, depth + 1));
        }
        return new SourceReply(kind, line.asByteBuffer(), elements);
    }

    private static SourceReply bulk(InputStream in, long size) throws IOException {
        if (size <= HEAP_BYTES_MAX) {
            return new SourceReply('$', ByteBuffer.wrap(in.readNBytes((int) size)), List.of());
        }
        if (size > Integer.MAX_VALUE) {
            in.skipNBytes(size);
            return new SourceReply('-', Text.bytes("its dump exceeds 2 GiB").asByteBuffer(), List.of());
        }
        try (FileChannel file = FileChannel.open(
                Files.createTempFile("quorate-migrate", ".dump"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE)) {
            if (file.transferFrom(Channels.newChannel(in), 0, size) < size) {
                throw closed();
            }
            return new SourceReply('$', file.map(FileChannel.MapMode.READ_ONLY, 0, size), List.of());
        }
    }

    private static Bytes line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = nextByte(in); next != '\r'; next = nextByte(in)) {
            if (line.append((char) next).length() > LINE_BYTES_MAX) {
                throw notResp();
            }
        }
        nextByte(in);
        return Text.bytes(line.toString());
    }

    private static int nextByte(InputStream in) throws IOException {
        int next = in.read();
        if (next < 0) {
            throw closed();
        }
        return next;
    }

    private static IOException closed() {
        return new EOFException("the connection was closed");
    }

    static IOException notResp() {
        return new IOException("the reply is not in the Redis protocol");
    }

    boolean isError() {
        return kind == '-';
    }

    boolean isNil() {
        return kind == '_';
    }

    Bytes bytes() {
        return Bytes.copyOf(content.duplicate());
    }

    String text() {
        return Text.of(bytes());
    }

    /** The value of an integer reply, or {@code otherwise} for any other kind of reply. */
    long integer(long otherwise) {
        return kind == ':' ? Text.integer(bytes()).orElse(otherwise) : otherwise;
    }
}
