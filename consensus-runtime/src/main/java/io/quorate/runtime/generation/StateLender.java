package io.quorate.runtime.generation;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.api.SnapshotInfo;
import io.quorate.api.SnapshotStore;
import java.io.IOException;
import java.io.InputStream;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Sends snapshots to nodes that missed a change of engines, piece by piece, as they ask for them.
 * Each reads on in the snapshot that it began with, even if a newer one has replaced that.
 */
final class StateLender {

    private static final long IDLE_NANOS = 30_000_000_000L;

    private static final class Loan {
        private final SnapshotInfo snapshot;
        private final InputStream in;
        private ControlMessage.Chunk last;
        private long usedNanos;

        Loan(SnapshotInfo snapshot, InputStream in) {
            this.snapshot = snapshot;
            this.in = in;
            this.last = new ControlMessage.Chunk(snapshot.position(), 0, Bytes.EMPTY);
        }
    }

    private final int pieceBytes;
    private final Map<NodeId, Loan> loans = new TreeMap<>();

    StateLender(int pieceBytes) {
        this.pieceBytes = pieceBytes;
    }

    /** The piece that a node asks for; an empty one if it has to begin with a newer snapshot. */
    ControlMessage.Chunk piece(
            NodeId to, ControlMessage.Fetch fetch, SnapshotStore store, long nowNanos) {
        try {
            Loan loan = loan(to, fetch, store);
            if (loan == null) {
                return new ControlMessage.Chunk(fetch.position(), fetch.offset(), Bytes.EMPTY);
            }
            loan.usedNanos = nowNanos;
            if (loan.last.offset() != fetch.offset() || loan.last.bytes().isEmpty()) {
                byte[] bytes = loan.in.readNBytes(pieceBytes);
                loan.last =
                        new ControlMessage.Chunk(
                                fetch.position(), fetch.offset(), Bytes.wrap(bytes));
            }
            return loan.last;
        } catch (IOException e) {
            end(to);
            return new ControlMessage.Chunk(fetch.position(), fetch.offset(), Bytes.EMPTY);
        }
    }

    /** Goes on with a loan, or begins one where its receiver has come to. */
    private @Nullable Loan loan(NodeId to, ControlMessage.Fetch fetch, SnapshotStore store)
            throws IOException {
        Loan present = loans.get(to);
        if (present != null && present.snapshot.position() == fetch.position()) {
            ControlMessage.Chunk last = present.last;
            boolean again = last.offset() == fetch.offset();
            if (again || last.offset() + last.bytes().size() == fetch.offset()) {
                return present;
            }
        }
        end(to);
        SnapshotInfo current = store.transferable().orElse(null);
        if (current == null || current.position() != fetch.position()) {
            return null;
        }
        Loan begun = new Loan(current, store.open(current));
        loans.put(to, begun);
        begun.in.skipNBytes(fetch.offset());
        return begun;
    }

    private void end(NodeId node) {
        Loan loan = loans.remove(node);
        if (loan != null) {
            close(loan);
        }
    }

    private static void close(Loan loan) {
        try {
            loan.in.close();
        } catch (IOException e) {
            // It was only read.
        }
    }

    void endIdle(long nowNanos) {
        Iterator<Loan> all = loans.values().iterator();
        while (all.hasNext()) {
            Loan loan = all.next();
            if (nowNanos - loan.usedNanos > IDLE_NANOS) {
                all.remove();
                close(loan);
            }
        }
    }

    void close() {
        loans.values().forEach(StateLender::close);
        loans.clear();
    }
}
