package io.quorate.runtime.support;

import io.quorate.api.Bytes;
import io.quorate.api.Decision;
import io.quorate.api.StateMachine;
import io.quorate.api.StateSnapshot;
import io.quorate.runtime.Invariant;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The state in an application's backup. It is a snapshot and the commands after it, so that a tool without the state
 * machine can write it. Numbers are big-endian.
 *
 * <pre>
 *   long    the snapshot's position; 0 if there is none
 *   chunks  of the snapshot, each with its length as an int; then the int 0
 *   for each command: long position, long epoch, int length, its bytes; then the long 0
 * </pre>
 */
public final class StateWithCommands {

    private static final int CHUNK_BYTES = 1 << 16;
    private static final long BATCH_BYTES_MAX = 1 << 20;

    private StateWithCommands() {}

    /**
     * Gives a state machine what it lacks of the content. After a crash, it can be repeated.
     *
     * @param state empty, or left by an earlier call with the same content
     */
    public static void load(InputStream content, StateMachine state) throws IOException {
        DataInputStream in = new DataInputStream(content);
        long position = in.readLong();
        Chunks snapshot = new Chunks(in);
        if (state.lastApplied() < position) {
            state.restore(position, snapshot);
        }
        snapshot.transferTo(OutputStream.nullOutputStream());
        applyCommands(in, state);
        // A stored snapshot verifies its checksum only at its end.
        if (in.read() >= 0) {
            throw new IOException("the state has bytes after its last command");
        }
    }

    private static void applyCommands(DataInputStream in, StateMachine state) throws IOException {
        long contained = state.lastApplied();
        List<Decision> batch = new ArrayList<>();
        long bytes = 0;
        for (long position = in.readLong(); position != 0; position = in.readLong()) {
            Decision decision = new Decision(position, in.readLong(), readCommand(in));
            if (position > contained) {
                batch.add(decision);
                bytes += Long.BYTES + decision.command().size();
            }
            if (bytes >= BATCH_BYTES_MAX) {
                ShortBatch.replay(state, batch);
                batch = new ArrayList<>();
                bytes = 0;
            }
        }
        ShortBatch.replay(state, batch);
    }

    private static Bytes readCommand(DataInputStream in) throws IOException {
        int length = in.readInt();
        byte[] command = in.readNBytes(Math.max(0, length));
        if (command.length != length) {
            throw new EOFException("the state ends within a command of " + length + " bytes");
        }
        return Bytes.wrap(command);
    }

    /** A state machine that writes down what it is given: at most one snapshot, and then commands. */
    public static final class Writer implements StateMachine {
        private final DataOutputStream out;
        private final UnaryOperator<List<Decision>> filter;
        private boolean hasBegun;
        private long position;
        private long lastApplied;

        /** @param out buffered by the caller; not closed here */
        public Writer(OutputStream out) {
            this(out, UnaryOperator.identity());
        }

        /** As the other constructor, but each batch is written as {@code filter} returns it. */
        public Writer(OutputStream out, UnaryOperator<List<Decision>> filter) {
            this.out = new DataOutputStream(out);
            this.filter = filter;
        }

        @Override
        public void restore(long snapshotPosition, InputStream in) throws IOException {
            Invariant.check(!hasBegun, "a snapshot at %d follows position %d", snapshotPosition, position);
            hasBegun = true;
            out.writeLong(snapshotPosition);
            byte[] chunk = new byte[CHUNK_BYTES];
            int length;
            do {
                length = in.readNBytes(chunk, 0, CHUNK_BYTES);
                out.writeInt(length);
                out.write(chunk, 0, length);
            } while (length > 0);
            position = snapshotPosition;
            lastApplied = snapshotPosition;
        }

        private void begin() throws IOException {
            if (!hasBegun) {
                restore(0, InputStream.nullInputStream());
            }
        }

        @Override
        public List<Bytes> apply(List<Decision> decisions) {
            try {
                begin();
                for (Decision decision : filter.apply(decisions)) {
                    out.writeLong(decision.position());
                    out.writeLong(decision.epoch());
                    Fields.bytes(out, decision.command());
                    position = decision.position();
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            lastApplied = position;
            return Collections.nCopies(decisions.size(), Bytes.EMPTY);
        }

        @Override
        public void skipTo(long skipped) {
            lastApplied = skipped;
        }

        @Override
        public long lastApplied() {
            return lastApplied;
        }

        /** Ends the content, and returns the position of its last command, or else its snapshot. */
        public long finish() throws IOException {
            begin();
            out.writeLong(0);
            out.flush();
            return position;
        }

        @Override
        public StateSnapshot prepareSnapshot() {
            throw new UnsupportedOperationException("the state is only written down");
        }

        @Override
        public void close() {}
    }

    /** The bytes of the snapshot. Closing it leaves the underlying stream open. */
    private static final class Chunks extends InputStream {
        private final DataInputStream in;
        private int left;
        private boolean isOver;

        Chunks(DataInputStream in) {
            this.in = in;
        }

        @Override
        public int read() throws IOException {
            if (!hasMore()) {
                return -1;
            }
            left--;
            return in.readUnsignedByte();
        }

        @Override
        public int read(byte[] target, int offset, int length) throws IOException {
            if (length == 0) {
                return 0;
            }
            if (!hasMore()) {
                return -1;
            }
            int read = Math.min(length, left);
            in.readFully(target, offset, read);
            left -= read;
            return read;
        }

        private boolean hasMore() throws IOException {
            if (left == 0 && !isOver) {
                left = in.readInt();
                isOver = left <= 0;
            }
            return !isOver;
        }
    }
}
