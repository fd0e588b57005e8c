package io.quorate.kv.etcd.store;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.kv.KvLimits;
import io.quorate.kv.ProgramCall;
import io.quorate.kv.fake.AnsweredService;
import io.quorate.kv.fake.Answers;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.kv.fake.StubNode;
import io.quorate.kv.program.ProgramListener;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.v1.StatusReply;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

class ReplicatedStoreRaceTest {

    private static final long TICK_MILLIS = 500;

    @RaceTest(
            @Planted(
                    in = ReplicatedStore.class,
                    right = "isTicking.set(false); if (wasUsed.get()) {",
                    wrong = "boolean isUsed = wasUsed.get(); isTicking.set(false); if (isUsed) {"))
    void aCallThatMeetsTheBeginOfASleepWakesTheStore() {
        explore(80, () -> {
            Node node = new Node();
            ManualLoop loop = new ManualLoop();
            ReplicatedStore store = new ReplicatedStore(
                    node,
                    new BufferLimit(1 << 20, () -> 0),
                    StoreSettings.DEFAULT,
                    new StoreLoops(loop, loop, loop, () -> {}),
                    "a");
            loop.advance(TICK_MILLIS);
            node.epoch = 2;
            concurrently(() -> loop.advance(TICK_MILLIS), () -> store.wake());
            loop.advance(TICK_MILLIS);
            check(store.header().getRaftTerm() == 2, "the store has seen the new epoch");
        });
    }

    /** It answers no call. */
    private static final class Node extends StubNode {
        long epoch = 1;

        @Override
        public long epoch() {
            return epoch;
        }

        @Override
        public StatusReply status() {
            return StatusReply.getDefaultInstance();
        }

        @Override
        public KvService service() {
            return new AnsweredService(new Answers());
        }

        @Override
        public CompletionStage<Bytes> queryLocally(ProgramCall call, QueryPool pool) {
            return new CompletableFuture<>();
        }

        @Override
        public KvLimits limits() {
            return KvLimits.DEFAULT;
        }

        @Override
        public Runnable listen(String program, ProgramListener listener) {
            return () -> {};
        }
    }
}
