package io.quorate.kv.etcd.store;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.WireFormat;
import io.quorate.kv.etcd.v3.ResponseOp;
import io.quorate.kv.etcd.v3.TxnResponse;
import io.quorate.kv.protocol.BufferLimit;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The lists of one reply that are in the {@link ReplySpool}. In place of such a list, the reply's message has a mark.
 * So unless this {@link #isEmpty}, the message must be sent through {@link #encode} or {@link #split}. Thread-safe.
 */
public final class SpooledReply implements AutoCloseable {
    /** For a caller that needs the whole reply in its message. */
    public static final SpooledReply NONE = new SpooledReply(null, null);

    /** The number of the unknown field that holds the index of a list. */
    private static final int MARK = 2_047;

    /**
     * A message of which one field needs care: it is either a spooled list, or has messages that may contain such
     * lists.
     *
     * @param rest the message without that field
     */
    public record Split(Message rest, FieldDescriptor field, Optional<SpooledList> list, List<Message> nested) {}

    /** A whole message as protobuf encodes it. */
    public record Encoded(InputStream bytes, long size) {}

    private final @Nullable ReplySpool spool;
    private final @Nullable BufferLimit limit;
    private final List<SpooledList> lists = new ArrayList<>(0);
    private BufferLimit.@Nullable Share share;
    private boolean isClosed;

    SpooledReply(@Nullable ReplySpool spool, @Nullable BufferLimit limit) {
        this.spool = spool;
        this.limit = limit;
    }

    /** The thread on which the lists must be written and read. */
    public Executor thread() {
        return spool == null ? Runnable::run : spool.thread();
    }

    boolean hasRoom(long bytes) {
        return spool != null && spool.hasRoom(bytes);
    }

    /** Begins a list for the field with this number. Not for {@link #NONE}. */
    public synchronized SpooledList newList(int field) {
        ReplySpool file = Objects.requireNonNull(spool);
        if (isClosed) {
            throw EtcdException.timedOut();
        }
        if (share == null) {
            share = Objects.requireNonNull(limit).open(this::close);
        }
        SpooledList list = new SpooledList(file, share, field);
        lists.add(list);
        return list;
    }

    /** Makes a list of this reply part of a message. */
    synchronized void mark(Message.Builder message, SpooledList list) {
        UnknownFieldSet.Field index = UnknownFieldSet.Field.newBuilder()
                .addVarint(lists.lastIndexOf(list))
                .build();
        message.setUnknownFields(
                UnknownFieldSet.newBuilder().addField(MARK, index).build());
    }

    public synchronized boolean isEmpty() {
        return lists.isEmpty();
    }

    /**
     * All lists in their order, with an empty place for each that the reply's message does not have. Another reply with
     * the same lists completes a copy of that message.
     */
    public synchronized List<Optional<SpooledList>> listsOf(Message message) {
        Set<SpooledList> used = new HashSet<>();
        collect(message, used);
        return lists.stream()
                .map(list -> Optional.of(list).filter(used::contains))
                .toList();
    }

    private void collect(Message message, Set<SpooledList> used) {
        split(message).ifPresent(split -> {
            split.list().ifPresent(used::add);
            split.nested().forEach(inner -> collect(inner, used));
        });
    }

    /** Splits the reply's message or a part of it; empty if it is complete as it is. */
    public synchronized Optional<Split> split(Message message) {
        for (long index : message.getUnknownFields().getField(MARK).getVarintList()) {
            SpooledList list = lists.get((int) index);
            Message.Builder rest = message.toBuilder().setUnknownFields(UnknownFieldSet.getDefaultInstance());
            FieldDescriptor field = message.getDescriptorForType().findFieldByNumber(list.field());
            return Optional.of(new Split(rest.build(), field, Optional.of(list), List.of()));
        }
        if (message instanceof TxnResponse txn) {
            return nested(txn, TxnResponse.RESPONSES_FIELD_NUMBER, txn.getResponsesList());
        }
        if (message instanceof ResponseOp op) {
            Message only = (Message) op.getAllFields().values().iterator().next();
            return nested(op, op.getResponseCase().getNumber(), List.of(only));
        }
        return Optional.empty();
    }

    private static Optional<Split> nested(Message message, int number, List<? extends Message> nested) {
        FieldDescriptor field = message.getDescriptorForType().findFieldByNumber(number);
        Message rest = message.toBuilder().clearField(field).build();
        return nested.isEmpty()
                ? Optional.empty()
                : Optional.of(new Split(rest, field, Optional.empty(), List.copyOf(nested)));
    }

    /** Encodes the reply's message with its lists, which are read only when their turn comes. */
    public Encoded encode(Message message) {
        Optional<Split> split = split(message);
        List<Encoded> parts = new ArrayList<>();
        parts.add(encoded(split.map(Split::rest).orElse(message).toByteString()));
        split.flatMap(Split::list).ifPresent(list -> parts.add(new Encoded(list.bytes(), list.size())));
        for (Message inner : split.map(Split::nested).orElse(List.of())) {
            Encoded content = encode(inner);
            parts.add(prefix(split.orElseThrow().field(), content.size()));
            parts.add(content);
        }
        List<InputStream> streams = parts.stream().map(Encoded::bytes).toList();
        return new Encoded(
                new SequenceInputStream(Collections.enumeration(streams)),
                parts.stream().mapToLong(Encoded::size).sum());
    }

    private static Encoded encoded(ByteString bytes) {
        return new Encoded(bytes.newInput(), bytes.size());
    }

    private static Encoded prefix(FieldDescriptor field, long size) {
        byte[] bytes = new byte[16];
        CodedOutputStream out = CodedOutputStream.newInstance(bytes);
        try {
            out.writeTag(field.getNumber(), WireFormat.WIRETYPE_LENGTH_DELIMITED);
            out.writeUInt64NoTag(size);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return encoded(ByteString.copyFrom(bytes, 0, out.getTotalBytesWritten()));
    }

    /** Frees the lists so far, after which the reply may begin again. */
    synchronized void discard() {
        lists.forEach(SpooledList::close);
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        discard();
        if (share != null) {
            share.close();
        }
    }
}
