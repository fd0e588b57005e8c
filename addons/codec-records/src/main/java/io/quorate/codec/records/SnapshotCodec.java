package io.quorate.codec.records;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Objects;

/**
 * Saves and loads a state in memory that is a record. It takes the types and annotations of {@link RecordCodec}, and
 * streams, so a state may have any size. Any thread may use it.
 *
 * <pre>{@code
 * record State(SortedMap<Long, Order> orders) {}
 *
 * private static final SnapshotCodec<State> SNAPSHOTS = SnapshotCodec.of(State.class);
 * private State state = new State(new TreeMap<>());
 *
 * protected void save(DataOutputStream out) throws IOException {
 *     SNAPSHOTS.save(state, out);
 * }
 *
 * protected void load(DataInputStream in) throws IOException {
 *     state = SNAPSHOTS.load(in);
 * }
 * }</pre>
 *
 * <p>Loaded collections are mutable, and go on to iterate as the saved ones do. A hash table would not, so each map
 * must be declared as a {@code SortedMap}, a {@code LinkedHashMap} or an {@code EnumMap}, and each set likewise.
 *
 * @param <T> the type of the state
 */
public final class SnapshotCodec<T> {

    private final UnionType root;

    private SnapshotCodec(UnionType root) {
        this.root = root;
    }

    /**
     * The codec of a record, a sealed interface, or a data class of Kotlin.
     *
     * @throws IllegalArgumentException if it may contain a type that cannot be stored; the message names the component
     */
    public static <T> SnapshotCodec<T> of(Class<T> type) {
        return new SnapshotCodec<>(Schema.ofSnapshot(Declared.of(type)));
    }

    /**
     * Writes a state, and leaves the stream open.
     *
     * @throws IllegalArgumentException if the state contains itself, or a set or map that would behave differently
     *     after a load: one with a comparator, in the order of access, or of a class outside the JDK
     */
    public void save(T state, DataOutputStream out) throws IOException {
        Objects.requireNonNull(state, "state");
        FieldWriter.toStream(new ChunkWriter(out), fields -> root.writeRoot(fields, state));
        out.writeInt(0);
    }

    /**
     * Reads exactly what one call of {@link #save} has written.
     *
     * @throws IOException also if other types have written it, or if a constructor refuses its values
     */
    // The root has only kinds of T.
    @SuppressWarnings("unchecked")
    public T load(DataInputStream in) throws IOException {
        try {
            return (T) root.readRoot(new FieldReader(new ChunkReader(in)));
        } catch (CodecException e) {
            throw new IOException("cannot load the snapshot: " + e.getMessage(), e);
        }
    }

    /** Puts a length before each chunk, so that a reader with a buffer takes nothing that follows the state. */
    private static final class ChunkWriter extends OutputStream {

        private final DataOutputStream out;

        ChunkWriter(DataOutputStream out) {
            this.out = out;
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            if (length > 0) {
                out.writeInt(length);
                out.write(bytes, offset, length);
            }
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }
    }

    /** Ends at the chunk of length 0. */
    private static final class ChunkReader extends InputStream {

        private final DataInputStream in;
        private int left;
        private boolean hasEnded;

        ChunkReader(DataInputStream in) {
            this.in = in;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (left == 0 && !hasEnded) {
                left = in.readInt();
                hasEnded = left == 0;
            }
            if (left < 0) {
                throw new CodecException("a chunk has a negative length; has another codec written it?");
            }
            if (hasEnded) {
                return -1;
            }
            int count = Math.min(left, length);
            in.readFully(bytes, offset, count);
            left -= count;
            return count;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }
    }
}
