package io.quorate.server.tunnel;

import io.quorate.api.NodeId;
import io.quorate.server.tunnel.v1.Batch;
import io.quorate.server.tunnel.v1.Frame;
import io.quorate.support.Burst;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One side of the tunnels that one node opens to another. They take turns, a frame at a time, and share batches. The
 * lock of its {@link Tunnels} guards it.
 */
final class Session {
    /** A batch is complete once it has this many bytes. */
    private static final int BATCH_BYTES = 64 << 10;

    /** Which boots a session is between, and which of their sessions it is. */
    record Id(NodeId peer, boolean isOpener, long openerBoot, long acceptorBoot, long number) {
        Batch header() {
            return Batch.newBuilder()
                    .setOpenerBoot(openerBoot)
                    .setAcceptorBoot(acceptorBoot)
                    .setSession(number)
                    .build();
        }
    }

    private final Id id;
    private final Tunnels tunnels;
    private final DeferringLock lock;
    private final BatchSequence batches;
    private final Map<Long, TunnelEnd> ends = new LinkedHashMap<>();

    /** The ends that may have a frame, in the order of their turns. */
    private final Set<TunnelEnd> awake = new LinkedHashSet<>();

    private boolean wasConnected;

    Session(Id id, Tunnels tunnels, DeferringLock lock) {
        this.id = id;
        this.tunnels = tunnels;
        this.lock = lock;
        this.batches = new BatchSequence(id.header(), batch -> tunnels.send(id, batch));
        this.wasConnected = id.isOpener();
    }

    Id id() {
        return id;
    }

    void add(TunnelEnd end) {
        ends.put(end.id(), end);
    }

    void remove(TunnelEnd end) {
        ends.remove(end.id());
        awake.remove(end);
    }

    /** Sends the frames of an end, with all others of this thread's {@link Burst}. */
    void wake(TunnelEnd end) {
        awake.add(end);
        flushSoon();
    }

    private void flushSoon() {
        Runnable flush = () -> lock.run(this::flush);
        if (!Burst.atEnd(flush)) {
            lock.defer(flush);
        }
    }

    private void flush() {
        while (!awake.isEmpty() && batches.hasRoom()) {
            List<Frame> frames = nextFrames();
            if (!frames.isEmpty()) {
                batches.send(frames);
            }
        }
    }

    private List<Frame> nextFrames() {
        List<Frame> frames = new ArrayList<>();
        int bytes = 0;
        while (!awake.isEmpty() && bytes < BATCH_BYTES) {
            TunnelEnd end = awake.iterator().next();
            awake.remove(end);
            Optional<Frame> frame = end.nextFrame();
            if (frame.isPresent()) {
                frames.add(frame.get());
                bytes += frame.get().getSerializedSize();
                if (ends.containsKey(end.id())) {
                    awake.add(end);
                }
            }
        }
        return frames;
    }

    void receive(Batch batch) {
        batches.receive(batch, this::onFrame);
        if (!awake.isEmpty()) {
            flushSoon();
        }
    }

    private void onFrame(Frame frame) {
        TunnelEnd end = ends.get(frame.getTunnel());
        if (end != null) {
            end.receive(frame);
        } else if (frame.hasOpen() && !id.isOpener()) {
            tunnels.accept(this, frame);
        }
    }

    /** Returns why the session must end, if it must. */
    Optional<String> tick(boolean isConnected) {
        // A node can accept a session before it has connected to the opener itself.
        if (wasConnected && !isConnected) {
            return Optional.of("the connection to node " + id.peer() + " was lost");
        }
        wasConnected = isConnected;
        batches.tick();
        List.copyOf(ends.values()).forEach(TunnelEnd::tick);
        return batches.isSilent() ? Optional.of("node " + id.peer() + " does not answer") : Optional.empty();
    }

    boolean isIdle() {
        return ends.isEmpty() && batches.isSettled();
    }

    void fail(String why) {
        List.copyOf(ends.values()).forEach(end -> end.onLost(why));
    }
}
