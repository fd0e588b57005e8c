package io.quorate.kv.etcd.relay;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.api.Bytes;
import io.quorate.kv.etcd.service.Call;
import io.quorate.kv.etcd.service.CallListener;
import io.quorate.kv.etcd.service.Destination;
import io.quorate.kv.etcd.service.EtcdMethod;
import io.quorate.kv.etcd.service.Page;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.races.TaskQueue;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

class AcceptedCallRaceTest {

    /** Large enough to make the call not ready. */
    private static final Message REPLY = KeyValue.newBuilder()
            .setValue(ByteString.copyFrom(new byte[16 << 10]))
            .build();

    @RaceTest(@Planted(in = CallEnd.class, right = "later(this::onRoom);", wrong = "onRoom();"))
    void theSenderLearnsThatItsRepliesHaveLeft() {
        explore(100, () -> {
            World world = new World();
            world.call.send(REPLY);
            concurrently(
                    () -> world.call.send(REPLY),
                    () -> {
                        world.tunnel.isReady = true;
                        world.call.onReady();
                    },
                    world.loop::runAll);
            world.loop.runAll();
            check(world.hasSeenReady, "the sender is woken, and may go on");
            world.call.complete();
            world.loop.runAll();
            check(
                    world.tunnel
                            .sent
                            .items()
                            .equals(List.of(CallFrame.Kind.REPLY, CallFrame.Kind.REPLY, CallFrame.Kind.END)),
                    "the replies, then the end");
        });
    }

    @RaceTest(
            @Planted(
                    in = AcceptedCall.class,
                    right = "loop.execute(() -> { if (hasEnded()) {",
                    wrong = "boolean hadEnded = hasEnded(); loop.execute(() -> { if (hadEnded) {"))
    void aCallThatIsDroppedDuringItsReplyEndsOnce() {
        explore(80, () -> {
            World world = new World();
            world.tunnel.isReady = true;
            concurrently(
                    () -> {
                        world.call.send(REPLY);
                        world.call.complete();
                    },
                    world.call::onClose,
                    world.loop::runAll);
            world.loop.runAll();
            check(world.tunnel.sent.hasEnded(), "no frame follows the close");
            check(world.ends.get() == 1, "the listener learns of the end once");
            check(world.buffers.heldBytes() == 0, "the memory is free again");
        });
    }

    /** An open call, with its replica and its listener. */
    private static final class World implements Destination, CallListener {
        final RecordingTunnel tunnel = new RecordingTunnel();
        final TaskQueue loop = new TaskQueue();
        final BufferLimit buffers = new BufferLimit(1 << 20, () -> 0);
        final AtomicInteger ends = new AtomicInteger();
        final AcceptedCall call;
        volatile boolean hasSeenReady;

        World() {
            EtcdMethod method = new EtcdMethod(null, REPLY, List.of(), null, false, any -> this);
            call = new AcceptedCall(
                    tunnel, loop, buffers, KvCaller.ofPeer(null, null), this, name -> Optional.of(method));
            call.onMessage(CallFrame.of(CallFrame.Kind.OPEN, Bytes.EMPTY).encode());
            loop.runAll();
        }

        @Override
        public CallListener open(EtcdMethod method, Call opened) {
            return method.open(opened);
        }

        @Override
        public CompletionStage<Page> page(String uri, KvCaller caller) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void onRequest(Message request) {}

        @Override
        public void onReady() {
            hasSeenReady = call.isReady();
        }

        @Override
        public void onEnd() {
            ends.incrementAndGet();
        }
    }
}
