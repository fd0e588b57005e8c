package io.quorate.kv.program;

import io.quorate.api.Bytes;
import io.quorate.kv.ProgramCall;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The queries that read what a scan does not show: the deadlines (expiry times) of keys in client column families, and
 * which programs have data in tables. They are addressed to the program {@code ttl}, but the node answers them itself.
 * They run only as queries, never through the log, so they are not part of that program's versioned behaviour.
 *
 * <p>Deadlines cannot be read at an old version. To get a consistent set, first {@link #list} them. Then call
 * {@link #changedSince}, starting at the version of the first page, until no more pages follow. The merged deadlines
 * are those at the version of the last page.
 */
public final class DeadlineQueries {

    /** The first argument of {@link #list}. */
    public static final Bytes LIST = Bytes.utf8("list");

    /** The first argument of {@link #changedSince}. */
    public static final Bytes CHANGED = Bytes.utf8("changed");

    /** The only argument of {@link #programsWithTables}. */
    public static final Bytes TABLES = Bytes.utf8("tables");

    /**
     * The present deadline of a key.
     *
     * @param millisLeft its time to live, or {@link Keyspace#NEVER} if it has none or is deleted
     */
    public record Entry(String columnFamily, Bytes key, long millisLeft) {

        /** The size of this entry in a reply. */
        public int size() {
            return 2 * Integer.BYTES + Bytes.utf8(columnFamily).size() + key.size() + Long.BYTES;
        }
    }

    /**
     * A reply: the version as 8 bytes, 1 byte that is 1 if more pages follow, and the entries. An entry consists of the
     * column family and the key, both prefixed with a 4-byte length, and then the time to live as 8 bytes. Numbers are
     * big-endian.
     *
     * @param version the version that was read, or up to which changes are included
     */
    public record Page(long version, boolean hasMore, List<Entry> entries) {

        public Page {
            entries = List.copyOf(entries);
        }

        public Bytes encode() {
            int size = Long.BYTES + 1 + entries.stream().mapToInt(Entry::size).sum();
            byte[] bytes = new byte[size];
            ByteBuffer out = ByteBuffer.wrap(bytes).putLong(version).put((byte) (hasMore ? 1 : 0));
            for (Entry entry : entries) {
                write(Bytes.utf8(entry.columnFamily()), out);
                write(entry.key(), out);
                out.putLong(entry.millisLeft());
            }
            return Bytes.wrap(bytes);
        }

        private static void write(Bytes field, ByteBuffer out) {
            field.copyTo(out.putInt(field.size()));
        }

        /** @throws IllegalArgumentException if the reply is malformed */
        public static Page decode(Bytes reply) {
            try {
                return readFrom(reply.asByteBuffer());
            } catch (BufferUnderflowException e) {
                throw new IllegalArgumentException("a page of deadlines is cut short", e);
            }
        }

        private static Page readFrom(ByteBuffer in) {
            long version = in.getLong();
            boolean hasMore = in.get() == 1;
            List<Entry> entries = new ArrayList<>();
            while (in.hasRemaining()) {
                entries.add(new Entry(read(in).toUtf8(), read(in), in.getLong()));
            }
            return new Page(version, hasMore, entries);
        }

        private static Bytes read(ByteBuffer in) {
            int size = in.getInt();
            if (size < 0 || size > in.remaining()) {
                throw new BufferUnderflowException();
            }
            byte[] field = new byte[size];
            in.get(field);
            return Bytes.wrap(field);
        }
    }

    private DeadlineQueries() {}

    /**
     * Asks for a {@link Page} of the keys that have a deadline and start with {@code prefix}, beginning at the key
     * {@code first}.
     */
    public static ProgramCall list(String columnFamily, Bytes prefix, Bytes first) {
        return query(Stream.of(LIST, Bytes.utf8(columnFamily), prefix, first));
    }

    /**
     * Asks for a {@link Page} of the keys with a prefix that were written after a version. It omits the column families
     * in which no key has ever had a deadline.
     */
    public static ProgramCall changedSince(long version, Bytes prefix, List<String> families) {
        return query(Stream.concat(
                Stream.of(CHANGED, Bytes.utf8(Long.toString(version)), prefix),
                families.stream().map(Bytes::utf8)));
    }

    /** Asks for the names of the programs that have keys in their tables, one on each line. */
    public static ProgramCall programsWithTables() {
        return query(Stream.of(TABLES));
    }

    private static ProgramCall query(Stream<Bytes> arguments) {
        return new ProgramCall(TimeToLive.ID.name(), arguments.toList());
    }

    /** Whether a call is one of these queries. */
    public static boolean includes(ProgramCall call) {
        List<Bytes> arguments = call.arguments();
        return call.program().equals(TimeToLive.ID.name())
                && ((arguments.size() == 4 && arguments.get(0).equals(LIST))
                        || (arguments.size() >= 3 && arguments.get(0).equals(CHANGED))
                        || arguments.equals(List.of(TABLES)));
    }
}
