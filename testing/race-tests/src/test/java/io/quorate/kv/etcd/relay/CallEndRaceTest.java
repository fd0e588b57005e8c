package io.quorate.kv.etcd.relay;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.kv.fake.Transcript;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.TaskQueue;
import java.util.List;

class CallEndRaceTest {

    /** Large enough to pause the tunnel. */
    private static final Bytes LARGE =
            CallFrame.of(CallFrame.Kind.REQUEST, Bytes.wrap(new byte[33 << 10])).encode();

    private static final Bytes LAST =
            CallFrame.of(CallFrame.Kind.LAST_REQUEST, 0).encode();

    @RaceTest(
            @Planted(
                    in = CallEnd.class,
                    right =
                            "> WAITING_BYTES_MAX) { tunnel.setReading(false); } later(() -> { inbox.add(message); handleInbox(); });",
                    wrong =
                            "> WAITING_BYTES_MAX) { later(() -> { inbox.add(message); handleInbox(); }); tunnel.setReading(false); return; } later(() -> { inbox.add(message); handleInbox(); });"))
    void aPauseEndsWithItsCause() {
        explore(60, () -> {
            World world = new World();
            world.end.onMessage(LAST);
            concurrently(() -> world.end.onMessage(LARGE), world.loop::runAll);
            world.loop.runAll();
            check(world.end.frames.items().size() == 2, "each frame is handled once");
            check(world.tunnel.isReading, "the tunnel delivers again");
            check(world.buffers.heldBytes() == 0, "the memory is free again");
        });
    }

    @RaceTest(
            @Planted(
                    in = CallEnd.class,
                    right = "later(() -> { loss = failure; handleInbox(); });",
                    wrong = "loss = failure; later(this::handleInbox);"))
    void theLossFollowsAllFrames() {
        explore(60, () -> {
            World world = new World();
            world.end.onMessage(LARGE);
            concurrently(
                    () -> {
                        world.end.onMessage(LAST);
                        world.end.onClose();
                    },
                    world.loop::runAll);
            world.loop.runAll();
            check(
                    world.end.frames.items().equals(List.of(CallFrame.Kind.REQUEST, CallFrame.Kind.LAST_REQUEST)),
                    "the frames keep their order");
            check(world.end.frames.hasEnded() && world.tunnel.sent.hasEnded(), "it ends once");
        });
    }

    private static final class World {
        final RecordingTunnel tunnel = new RecordingTunnel();
        final TaskQueue loop = new TaskQueue();
        final BufferLimit buffers = new BufferLimit(1 << 20, () -> 0);
        final RecordingEnd end = new RecordingEnd(tunnel, loop, buffers);
    }

    private static final class RecordingEnd extends CallEnd {
        final Transcript<CallFrame.Kind> frames = new Transcript<>();

        RecordingEnd(RecordingTunnel tunnel, TaskQueue loop, BufferLimit buffers) {
            super(tunnel, loop, buffers);
        }

        @Override
        void onFrame(CallFrame frame) {
            frames.add(frame.kind());
        }

        @Override
        void onLost(KvFailure failure) {
            frames.end();
            end();
        }
    }
}
