package io.quorate.server.tunnel;

import io.quorate.server.tunnel.v1.Batch;
import io.quorate.server.tunnel.v1.Frame;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Numbers, acknowledges and repeats the batches of one session, so that each arrives once and in order. It counts time
 * in ticks, so a pause of this node is not taken for the peer's silence.
 */
final class BatchSequence {
    /** The limits of what is not acknowledged, far below those of the transport's queue. */
    static final int WINDOW_BYTES = 2 << 20;

    private static final int WINDOW_BATCHES = 1_024;
    private static final int ACKNOWLEDGEMENTS_PER_WINDOW = 8;
    private static final int HEARTBEAT_TICKS = 10;
    private static final int FIRST_REPEAT_TICKS = 4;
    private static final int SILENT_TICKS_MAX = 100;

    private final Batch header;
    private final Consumer<Batch> wire;
    private final Deque<Batch> unacknowledged = new ArrayDeque<>();
    private final Map<Long, Batch> early = new HashMap<>();

    private long sent;
    private long received;
    private int unacknowledgedBytes;

    /** What has arrived since the last acknowledgement. */
    private int owedBatches;

    private int owedBytes;
    private int ticksSinceSent;
    private int ticksSinceHeard;
    private int ticksSinceProgress;

    /** @param header has the fields that name the session */
    BatchSequence(Batch header, Consumer<Batch> wire) {
        this.header = header;
        this.wire = wire;
    }

    boolean hasRoom() {
        return unacknowledgedBytes < WINDOW_BYTES && unacknowledged.size() < WINDOW_BATCHES;
    }

    void send(List<Frame> frames) {
        Batch batch = nextHeader().setNumber(++sent).addAllFrames(frames).build();
        unacknowledged.add(batch);
        unacknowledgedBytes += batch.getSerializedSize();
        wire.accept(batch);
    }

    private Batch.Builder nextHeader() {
        owedBatches = 0;
        owedBytes = 0;
        ticksSinceSent = 0;
        return header.toBuilder().setAcknowledged(received);
    }

    /** Passes on the frames that are now in order. */
    void receive(Batch batch, Consumer<Frame> receiver) {
        ticksSinceHeard = 0;
        while (!unacknowledged.isEmpty() && unacknowledged.element().getNumber() <= batch.getAcknowledged()) {
            unacknowledgedBytes -= unacknowledged.remove().getSerializedSize();
            ticksSinceProgress = 0;
        }
        if (batch.getNumber() <= 0) {
            return;
        }
        if (batch.getNumber() > received && batch.getNumber() - received <= WINDOW_BATCHES) {
            early.put(batch.getNumber(), batch);
        }
        owedBatches++;
        for (Batch next = early.remove(received + 1); next != null; next = early.remove(received + 1)) {
            received++;
            owedBytes += next.getSerializedSize();
            next.getFramesList().forEach(receiver);
        }
        if (owedBatches >= WINDOW_BATCHES / ACKNOWLEDGEMENTS_PER_WINDOW
                || owedBytes >= WINDOW_BYTES / ACKNOWLEDGEMENTS_PER_WINDOW) {
            wire.accept(nextHeader().build());
        }
    }

    void tick() {
        ticksSinceHeard++;
        ticksSinceProgress = unacknowledged.isEmpty() ? 0 : ticksSinceProgress + 1;
        // The pauses double, since the batches may only be waiting in the transport's queue.
        if (ticksSinceProgress >= FIRST_REPEAT_TICKS && Integer.bitCount(ticksSinceProgress) == 1) {
            unacknowledged.forEach(wire);
        }
        if (++ticksSinceSent >= HEARTBEAT_TICKS || owedBatches > 0) {
            wire.accept(nextHeader().build());
        }
    }

    boolean isSilent() {
        return Math.max(ticksSinceHeard, ticksSinceProgress) >= SILENT_TICKS_MAX;
    }

    /** Whether all batches in both directions are acknowledged. */
    boolean isSettled() {
        return unacknowledged.isEmpty() && owedBatches == 0;
    }
}
