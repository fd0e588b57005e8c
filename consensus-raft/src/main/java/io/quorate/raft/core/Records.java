package io.quorate.raft.core;

import static io.quorate.runtime.Invariant.check;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * The encoding of log records. The first byte is the type of a record; numbers are big-endian.
 *
 * <ul>
 *   <li>1, an entry: index, term, kind (one byte), command up to the end
 *   <li>2, the hard state: term, the node that was voted for (four bytes, 0 for none), boot count
 *   <li>3, a new beginning: the log starts after this index and term, and earlier entries are void
 *   <li>4, the configuration that the group was started with
 * </ul>
 */
final class Records {

    /** Terms and indexes are at most this, so that sums never overflow. */
    static final long NUMBER_MAX = 1L << 60;

    /** The size of an encoded log entry, excluding its command. */
    static final int ENTRY_OVERHEAD_BYTES = 2 + 2 * Long.BYTES;

    private static final byte ENTRY = 1;
    private static final byte HARD_STATE = 2;
    private static final byte BEGINNING = 3;
    private static final byte BOOTSTRAP = 4;

    private Records() {}

    /** Receives the content of records. */
    interface Reader {
        void onEntry(Entry entry);

        void onHardState(HardState hardState);

        void onBeginning(long index, long term);

        void onBootstrap(Configuration configuration);
    }

    static Bytes entry(long index, long term, Entry.Kind kind, Bytes command) {
        check(index > 0 && term > 0, "entry %d of term %d could not be read again", index, term);
        ByteBuffer out = ByteBuffer.allocate(ENTRY_OVERHEAD_BYTES + command.size());
        out.put(ENTRY).putLong(index).putLong(term).put(kind.code());
        command.copyTo(out);
        return Bytes.wrap(out.array());
    }

    static Bytes hardState(HardState state) {
        ByteBuffer out = ByteBuffer.allocate(1 + 2 * Long.BYTES + Integer.BYTES);
        out.put(HARD_STATE).putLong(state.currentTerm());
        out.putInt(state.votedFor().map(NodeId::value).orElse(0)).putLong(state.bootCount());
        return Bytes.wrap(out.array());
    }

    static Bytes beginning(long index, long term) {
        ByteBuffer out = ByteBuffer.allocate(1 + 2 * Long.BYTES);
        return Bytes.wrap(out.put(BEGINNING).putLong(index).putLong(term).array());
    }

    static Bytes bootstrap(Configuration configuration) {
        return Bytes.wrap(new byte[] {BOOTSTRAP}).concat(configuration.encode());
    }

    /**
     * Decodes a record of any type, and passes its content to {@code reader}.
     *
     * @throws IllegalArgumentException if the bytes are not a valid record
     */
    static void read(Bytes record, Reader reader) {
        ByteBuffer in = record.asByteBuffer();
        try {
            byte tag = in.get();
            switch (tag) {
                case ENTRY -> reader.onEntry(entry(record));
                case HARD_STATE -> reader.onHardState(hardState(in));
                case BEGINNING -> reader.onBeginning(number(in), number(in));
                case BOOTSTRAP -> reader.onBootstrap(Configuration.decode(record.slice(1, record.size())));
                default -> throw new IllegalArgumentException("unknown record tag " + tag);
            }
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("a record of " + record.size() + " is cut short", e);
        }
    }

    static boolean isCommand(Bytes record) {
        return isEntry(record)
                && record.size() >= ENTRY_OVERHEAD_BYTES
                && record.get(ENTRY_OVERHEAD_BYTES - 1) == Entry.Kind.COMMAND.code();
    }

    static boolean isEntry(Bytes record) {
        return !record.isEmpty() && record.get(0) == ENTRY;
    }

    /**
     * Reads an entry. The command is a view of the same bytes.
     *
     * @throws IllegalArgumentException if the bytes are not a valid record of that type
     */
    static Entry entry(Bytes record) {
        if (record.size() < ENTRY_OVERHEAD_BYTES || record.get(0) != ENTRY) {
            throw new IllegalArgumentException("no entry in " + record.size() + " bytes");
        }
        long index = checked(record.getLong(1));
        long term = checked(record.getLong(1 + Long.BYTES));
        Entry.Kind kind = Entry.Kind.of(record.get(ENTRY_OVERHEAD_BYTES - 1));
        if (index < 1 || term < 1) {
            throw new IllegalArgumentException("entry " + index + " of term " + term);
        }
        Bytes command = record.slice(ENTRY_OVERHEAD_BYTES, record.size());
        return new Entry(index, term, kind, command, record);
    }

    private static HardState hardState(ByteBuffer in) {
        long term = number(in);
        int votedFor = in.getInt();
        Optional<NodeId> vote = votedFor == 0 ? Optional.empty() : Optional.of(NodeId.of(votedFor));
        return new HardState(term, vote, number(in));
    }

    /**
     * Reads an index, a term or a counter.
     *
     * @throws IllegalArgumentException if it is out of range
     */
    static long number(ByteBuffer in) {
        return checked(in.getLong());
    }

    static long checked(long number) {
        if (number < 0 || number > NUMBER_MAX) {
            throw new IllegalArgumentException("number " + number + " is out of range");
        }
        return number;
    }
}
