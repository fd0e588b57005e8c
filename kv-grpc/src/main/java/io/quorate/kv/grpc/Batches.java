package io.quorate.kv.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.grpc.Drainable;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.quorate.kv.v1.CallBatch;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * The messages of the stream that carries many calls. They are written and read by hand, in the
 * bytes that Protobuf defines for {@code CallBatch} and {@code AnswerBatch}: so the request or
 * reply within is written and parsed once, and its bytes stay where the batch was read to.
 */
final class Batches {

    static final String SERVICE = "quorate.kv.v1.KvCalls";

    static final MethodDescriptor<byte[], byte[]> STREAM =
            MethodDescriptor.newBuilder(new Whole(), new Whole())
                    .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                    .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, "Stream"))
                    .build();

    static final int ITEMS_MAX = 1_024;

    /** Every node accepts requests of this size, whatever its limits are. */
    static final int BYTES_MAX = 60 << 10;

    /** The field of a batch that holds its calls or answers: the same for both. */
    private static final int ITEMS = CallBatch.CALLS_FIELD_NUMBER;

    private Batches() {}

    /** A call or an answer on its way out. */
    interface Item {

        /** The size of its fields. */
        int bytes();

        void writeTo(CodedOutputStream out) throws IOException;
    }

    /** Reads the fields of a call or an answer, to the end of {@code in}. */
    interface ItemReader {
        void read(CodedInputStream in) throws IOException;
    }

    /** Takes a batch out of a queue, or all items if there are fewer. */
    static <T extends Item> List<T> gather(Queue<T> queue) {
        List<T> batch = new ArrayList<>();
        int bytes = 0;
        for (T next = queue.peek(); next != null && batch.size() < ITEMS_MAX; next = queue.peek()) {
            bytes += itemBytes(next);
            if (bytes > BYTES_MAX && !batch.isEmpty()) {
                break;
            }
            queue.remove();
            batch.add(next);
        }
        return batch;
    }

    private static int itemBytes(Item item) {
        int bytes = item.bytes();
        return CodedOutputStream.computeTagSize(ITEMS)
                + CodedOutputStream.computeUInt32SizeNoTag(bytes)
                + bytes;
    }

    static byte[] write(List<? extends Item> items) {
        int size = 0;
        for (Item item : items) {
            size += itemBytes(item);
        }
        byte[] batch = new byte[size];
        CodedOutputStream out = CodedOutputStream.newInstance(batch);
        try {
            for (Item item : items) {
                out.writeTag(ITEMS, WireFormat.WIRETYPE_LENGTH_DELIMITED);
                out.writeUInt32NoTag(item.bytes());
                item.writeTo(out);
            }
            out.checkNoSpaceLeft();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return batch;
    }

    /**
     * Reads a batch.
     *
     * @param others reads fields other than calls and answers, if it knows them
     * @throws IOException if the bytes are no batch, or one that is too long
     */
    static void read(byte[] batch, ItemReader items, FieldReader others) throws IOException {
        CodedInputStream in = sharing(UnsafeByteOperations.unsafeWrap(batch));
        int count = 0;
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            if (WireFormat.getTagFieldNumber(tag) == ITEMS) {
                if (++count > ITEMS_MAX) {
                    throw new IOException("it holds more than " + ITEMS_MAX);
                }
                int limit = in.pushLimit(in.readRawVarint32());
                items.read(in);
                in.popLimit(limit);
            } else if (!others.read(tag, in)) {
                in.skipField(tag);
            }
        }
    }

    /** Reads a field, or returns false if it does not know it. */
    interface FieldReader {
        boolean read(int tag, CodedInputStream in) throws IOException;
    }

    /**
     * Parses a message, whose fields share the bytes.
     *
     * @param kind any message of its type
     */
    // The parser of a message parses messages of its type.
    @SuppressWarnings("unchecked")
    static <M extends Message> M parse(M kind, ByteString bytes) throws IOException {
        return (M) kind.getParserForType().parseFrom(sharing(bytes));
    }

    private static CodedInputStream sharing(ByteString bytes) {
        CodedInputStream in = bytes.newCodedInput();
        in.enableAliasing(true);
        return in;
    }

    /** gRPC would copy any other stream through a new buffer of 8 KiB, however small the batch. */
    private static final class Outgoing extends ByteArrayInputStream implements Drainable {
        Outgoing(byte[] message) {
            super(message);
        }

        @Override
        public int drainTo(OutputStream target) throws IOException {
            return (int) transferTo(target);
        }
    }

    /** A message as it is on the wire. */
    private static final class Whole implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] message) {
            return new Outgoing(message);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                return stream instanceof KnownLength
                        ? stream.readNBytes(stream.available())
                        : stream.readAllBytes();
            } catch (IOException e) {
                throw Status.INTERNAL
                        .withDescription("a batch cannot be read")
                        .withCause(e)
                        .asRuntimeException();
            }
        }
    }
}
