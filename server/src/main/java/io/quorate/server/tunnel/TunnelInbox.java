package io.quorate.server.tunnel;

import com.google.protobuf.ByteString;
import io.quorate.server.tunnel.v1.Frame;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The pieces that one end of a tunnel has received and not delivered, and the credit that it owes. */
final class TunnelInbox {
    /** The bytes in all inboxes of a node. */
    static final class Total {
        static final long BYTES_MAX = 64 << 20;

        /** Has no entry for a namespace that holds nothing. */
        private final Map<Long, Long> byNamespace = new HashMap<>();

        private long bytes;

        private void add(long namespace, long change) {
            bytes += change;
            byNamespace.merge(namespace, change, Long::sum);
            byNamespace.remove(namespace, 0L);
        }

        private boolean isExceededBy(long namespace) {
            return bytes > BYTES_MAX && byNamespace.getOrDefault(namespace, 0L) > BYTES_MAX / byNamespace.size();
        }
    }

    private final Total total;
    private final long namespace;
    private final Deque<Frame> pieces = new ArrayDeque<>();
    private ByteString begun = ByteString.EMPTY;
    private int owed;

    TunnelInbox(Total total, long namespace) {
        this.total = total;
        this.namespace = namespace;
    }

    /** Whether the node holds too much, and this inbox's namespace more than an equal part. */
    boolean isOverLimit() {
        return total.isExceededBy(namespace);
    }

    void add(Frame piece) {
        pieces.add(piece);
        total.add(namespace, TunnelOutbox.costOf(piece));
    }

    boolean isEmpty() {
        return pieces.isEmpty();
    }

    /** The next whole message. The pieces of an incomplete one earn credit too, so it may exceed the window. */
    Optional<ByteString> take() {
        while (!pieces.isEmpty()) {
            Frame piece = remove();
            begun = begun.concat(TunnelOutbox.bytesOf(piece));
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
        total.add(namespace, -TunnelOutbox.costOf(piece));
        owed += TunnelOutbox.costOf(piece);
        return piece;
    }

    void discard() {
        while (!pieces.isEmpty()) {
            remove();
        }
        begun = ByteString.EMPTY;
    }

    boolean owesCredit() {
        return owed >= TunnelOutbox.WINDOW_BYTES / 4;
    }

    int takeCredit() {
        int credit = owed;
        owed = 0;
        return credit;
    }
}
