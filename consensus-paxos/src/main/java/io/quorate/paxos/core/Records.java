package io.quorate.paxos.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** The encoding of log records. */
final class Records {

    private static final byte PROMISED = 1;
    private static final byte ACCEPTED = 2;
    private static final byte CHOSEN = 3;
    private static final byte CHECKPOINT = 4;
    private static final int ITEM_HEADER = 3 * Long.BYTES + 1 + Integer.BYTES;

    private Records() {}

    /** Receives the contents of records. */
    interface Reader {
        /** The acceptor has promised to accept nothing below this ballot. */
        void promised(long ballot);

        /** The acceptor has accepted the value of {@code item}, in the ballot of {@code item}. */
        void accepted(Item item);

        /** A value is chosen, as another node has reported. */
        void chosen(Item item);

        /**
         * A checkpoint record. It lets the log release earlier records, except those that hold the value of a slot
         * after {@code trimmed}. It also tells a restart which values are chosen.
         *
         * @param trimmed the last slot that the acceptor has discarded
         * @param decided the stored values of the slots up to this one are chosen
         */
        void checkpoint(long promised, long trimmed, long decided);
    }

    /**
     * A reader that rebuilds the acceptor's state, at a restart or for the repair of a log. Its default methods define
     * which records raise the promised ballot.
     */
    interface Replay extends Reader {

        /** A slot has a value. A later record for the same slot replaces it. */
        void onValue(Item item, boolean isChosen);

        /**
         * Receives the last discarded slot, and the slot up to which the stored values are chosen, from a checkpoint
         * record; see {@link #checkpoint}.
         */
        void onCheckpoint(long trimmed, long decided);

        /** Accepting a value also promises its ballot. */
        @Override
        default void accepted(Item item) {
            promised(item.ballot());
            onValue(item, false);
        }

        /** Learning that a value is chosen does not raise the promised ballot. */
        @Override
        default void chosen(Item item) {
            onValue(item, true);
        }

        @Override
        default void checkpoint(long promised, long trimmed, long decided) {
            promised(promised);
            onCheckpoint(trimmed, decided);
        }
    }

    static Bytes promised(long ballot) {
        return Bytes.wrap(ByteBuffer.allocate(1 + Long.BYTES)
                .put(PROMISED)
                .putLong(ballot)
                .array());
    }

    static Bytes accepted(List<Item> items) {
        return items(ACCEPTED, items);
    }

    static Bytes chosen(List<Item> items) {
        return items(CHOSEN, items);
    }

    static Bytes checkpoint(long promised, long trimmed, long decided) {
        check(trimmed <= decided, "trimmed only below a snapshot: %d, decided %d", trimmed, decided);
        return Bytes.wrap(ByteBuffer.allocate(1 + 3 * Long.BYTES)
                .put(CHECKPOINT)
                .putLong(promised)
                .putLong(trimmed)
                .putLong(decided)
                .array());
    }

    /** Encodes a record of the same kind as {@code record}, with other items. */
    static Bytes withItems(Bytes record, List<Item> items) {
        return items(record.get(0), items);
    }

    private static Bytes items(byte tag, List<Item> items) {
        int size = 1 + Integer.BYTES;
        for (Item item : items) {
            size += ITEM_HEADER + item.value().payload().size();
        }
        ByteBuffer out = ByteBuffer.allocate(size).put(tag).putInt(items.size());
        for (Item item : items) {
            long slot = item.slot();
            check(item.era() < slot, "only members count: slot %d, those of %d", slot, item.era());
            check(item.ballot() > 0, "one value per ballot: slot %d has ballot %d", slot, item.ballot());
            Bytes payload = item.value().payload();
            out.putLong(item.slot()).putLong(item.ballot()).putLong(item.era());
            out.put((byte) item.value().kind().code()).putInt(payload.size());
            payload.copyTo(out);
        }
        check(!out.hasRemaining(), "durable before sent: %d of %d bytes", out.position(), size);
        return Bytes.wrap(out.array());
    }

    /**
     * Reads one record.
     *
     * @throws IllegalArgumentException if it is not valid
     */
    static void read(Bytes record, Reader reader) {
        ByteBuffer in = record.asByteBuffer();
        try {
            byte tag = in.get();
            switch (tag) {
                case PROMISED -> reader.promised(in.getLong());
                case ACCEPTED -> readItems(in, record).forEach(reader::accepted);
                case CHOSEN -> readItems(in, record).forEach(reader::chosen);
                case CHECKPOINT -> reader.checkpoint(in.getLong(), in.getLong(), in.getLong());
                default -> throw new IllegalArgumentException("record of unknown kind " + tag);
            }
        } catch (BufferUnderflowException e) {
            throw endsEarly(record, e);
        }
        requireEnd(in);
    }

    private static IllegalArgumentException endsEarly(Bytes record, RuntimeException cause) {
        return new IllegalArgumentException("record of " + record + " ends too early", cause);
    }

    private static void requireEnd(ByteBuffer in) {
        if (in.hasRemaining()) {
            throw new IllegalArgumentException(in.remaining() + " bytes too many in a record");
        }
    }

    /** The values in a record, if it has any. */
    static List<Item> items(Bytes record) {
        if (record.isEmpty() || (record.get(0) != ACCEPTED && record.get(0) != CHOSEN)) {
            return List.of();
        }
        ByteBuffer in = record.asByteBuffer().position(1);
        try {
            List<Item> items = readItems(in, record);
            requireEnd(in);
            return items;
        } catch (BufferUnderflowException e) {
            throw endsEarly(record, e);
        }
    }

    private static List<Item> readItems(ByteBuffer in, Bytes record) {
        int count = in.getInt();
        if (count < 0 || count > in.remaining() / ITEM_HEADER) {
            throw new IllegalArgumentException(count + " values do not fit into a record");
        }
        List<Item> items = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            long slot = in.getLong();
            long ballot = in.getLong();
            long era = in.getLong();
            int kind = in.get();
            int size = in.getInt();
            if (size < 0 || size > in.remaining()) {
                throw new IllegalArgumentException("a value of " + size + " bytes in a record");
            }
            if (era >= slot || ballot <= 0) {
                throw new IllegalArgumentException(
                        "a value in slot " + slot + " has ballot " + ballot + " and era " + era);
            }
            Bytes payload = record.slice(in.position(), in.position() + size);
            in.position(in.position() + size);
            items.add(new Item(slot, ballot, era, Value.of(Value.Kind.of(kind), payload)));
        }
        return items;
    }
}
