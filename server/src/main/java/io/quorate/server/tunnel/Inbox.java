package io.quorate.server.tunnel;

import com.google.protobuf.ByteString;
import io.quorate.server.tunnel.v1.Frame;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * The pieces that one end of a tunnel has received and not delivered, and the credit that it owes.
 */
final class Inbox {
    /** The bytes in all inboxes of a node. */
    static final class Total {
        static final long BYTES_MAX = 64 << 20;

        private long bytes;

        boolean isExceeded() {
            return bytes > BYTES_MAX;
        }
    }

    private final Total total;
    private final Deque<Frame> pieces = new ArrayDeque<>();
    private ByteString begun = ByteString.EMPTY;
    private int owed;

    Inbox(Total total) {
        this.total = total;
    }

    void add(Frame piece) {
        pieces.add(piece);
        total.bytes += Outbox.costOf(piece);
    }

    boolean isEmpty() {
        return pieces.isEmpty();
    }

    /**
     * The next whole message. The pieces of an incomplete one earn credit too, so it may exceed the
     * window.
     */
    Optional<ByteString> take() {
        while (!pieces.isEmpty()) {
            Frame piece = remove();
            begun = begun.concat(Outbox.bytesOf(piece));
            if (piece.hasLastPiece()) {
                ByteString whole = begun;
                begun = ByteString.EMPTY;
                return Optional.of(whole);
            }
        }
        return Optional.empty();
    }

    private Frame remove() {
        Frame piece = pieces.remove();
        total.bytes -= Outbox.costOf(piece);
        owed += Outbox.costOf(piece);
        return piece;
    }

    void discard() {
        while (!pieces.isEmpty()) {
            remove();
        }
        begun = ByteString.EMPTY;
    }

    boolean owesCredit() {
        return owed >= Outbox.WINDOW_BYTES / 4;
    }

    int takeCredit() {
        int credit = owed;
        owed = 0;
        return credit;
    }
}
