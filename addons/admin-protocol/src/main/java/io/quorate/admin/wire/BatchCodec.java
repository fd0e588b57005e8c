package io.quorate.admin.wire;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import io.quorate.kv.v1.CallBatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Encodes and decodes {@code CallBatch} and {@code AnswerBatch}, the messages of a stream that carries many calls, for
 * keys or for an application. It produces Protobuf's wire format by hand, so that each nested request or reply is
 * serialized and parsed only once, and its bytes are not copied out of the batch.
 */
public final class BatchCodec {

    public static final int ITEMS_MAX = 1_024;

    /** The maximum size of a batch with several items. Every node accepts this size, whatever its limits are. */
    public static final int BYTES_MAX = 60 << 10;

    /** The Protobuf field number of the calls in {@code CallBatch}, and also of the answers in {@code AnswerBatch}. */
    private static final int ITEMS = CallBatch.CALLS_FIELD_NUMBER;

    private BatchCodec() {}

    /** A call or an answer that can be written into a batch. */
    public interface Item {

        /** The encoded size, without the item's own tag and length. */
        int bytes();

        void writeTo(CodedOutputStream out) throws IOException;
    }

    /** Reads the fields of a call or an answer, to the end of {@code in}. */
    public interface ItemReader {
        void read(CodedInputStream in) throws IOException;
    }

    /** Removes as many items from a queue as fit into one batch; at least one, unless the queue is empty. */
    public static <T extends Item> List<T> gather(Queue<T> queue) {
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
        return CodedOutputStream.computeTagSize(ITEMS) + CodedOutputStream.computeUInt32SizeNoTag(bytes) + bytes;
    }

    public static byte[] write(List<? extends Item> items) {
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
     * @param others reads the fields that are not calls or answers
     * @throws IOException if the bytes are malformed, or hold too many items
     */
    public static void read(byte[] batch, ItemReader items, FieldReader others) throws IOException {
        CodedInputStream in = aliasingInput(UnsafeByteOperations.unsafeWrap(batch));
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

    /** Reads one field, or returns false if the field is unknown. */
    public interface FieldReader {
        boolean read(int tag, CodedInputStream in) throws IOException;
    }

    /**
     * Parses a message without copying: its {@code bytes} fields alias the input.
     *
     * @param kind any instance of the message type
     */
    // A message's parser returns messages of the same type.
    @SuppressWarnings("unchecked")
    public static <M extends Message> M parse(M kind, ByteString bytes) throws IOException {
        return (M) kind.getParserForType().parseFrom(aliasingInput(bytes));
    }

    private static CodedInputStream aliasingInput(ByteString bytes) {
        CodedInputStream in = bytes.newCodedInput();
        in.enableAliasing(true);
        return in;
    }
}
