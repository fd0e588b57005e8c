package io.quorate.server.tunnel;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.api.Bytes;
import io.quorate.server.tunnel.v1.Frame;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** The messages that one end of a tunnel has yet to send, and its credit for them. */
final class TunnelOutbox {
    /** The credit with which a tunnel begins. */
    static final int WINDOW_BYTES = 256 << 10;

    static final int PIECE_BYTES_MAX = 32 << 10;

    /** What a piece costs beside its bytes, so that small ones are bounded too. */
    private static final int PIECE_OVERHEAD_BYTES = 64;

    private static final int READY_BYTES_MAX = 64 << 10;

    private final Deque<Frame> waiting = new ArrayDeque<>();

    /** The pieces that were sent to a node that may still refuse the tunnel. */
    private final Deque<Frame> unconfirmed = new ArrayDeque<>();

    private long waitingBytes;
    private long credit = WINDOW_BYTES;
    private boolean isConfirmed;

    static ByteString bytesOf(Frame piece) {
        return piece.hasPiece() ? piece.getPiece() : piece.getLastPiece();
    }

    static int costOf(Frame piece) {
        return bytesOf(piece).size() + PIECE_OVERHEAD_BYTES;
    }

    void add(long tunnel, Bytes message) {
        int begin = 0;
        do {
            int end = begin + Math.min(message.size() - begin, PIECE_BYTES_MAX);
            ByteString bytes =
                    UnsafeByteOperations.unsafeWrap(message.slice(begin, end).asByteBuffer());
            Frame.Builder piece = Frame.newBuilder().setTunnel(tunnel);
            waiting.add((end < message.size() ? piece.setPiece(bytes) : piece.setLastPiece(bytes)).build());
            waitingBytes += costOf(waiting.getLast());
            begin = end;
        } while (begin < message.size());
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    boolean isReady() {
        return waitingBytes < READY_BYTES_MAX;
    }

    /** The next piece, if the credit allows it. */
    Optional<Frame> take() {
        if (waiting.isEmpty() || credit <= 0) {
            return Optional.empty();
        }
        Frame piece = waiting.remove();
        waitingBytes -= costOf(piece);
        credit -= costOf(piece);
        if (!isConfirmed) {
            unconfirmed.add(piece);
        }
        return Optional.of(piece);
    }

    void grant(int bytes) {
        credit += bytes;
    }

    /** Records that the other end has taken the tunnel. */
    void confirm() {
        isConfirmed = true;
        unconfirmed.clear();
    }

    boolean isConfirmed() {
        return isConfirmed;
    }

    /** Whether the other end is certain to have handled nothing. */
    boolean isUnused() {
        return !isConfirmed && unconfirmed.isEmpty();
    }

    /** Begins again, for another node. */
    void rewind() {
        while (!unconfirmed.isEmpty()) {
            waiting.addFirst(unconfirmed.removeLast());
            waitingBytes += costOf(waiting.getFirst());
        }
        credit = WINDOW_BYTES;
    }

    /** Drops all pieces, but does not forget whether any was sent. */
    void clear() {
        if (!unconfirmed.isEmpty()) {
            confirm();
        }
        waiting.clear();
        waitingBytes = 0;
    }
}
