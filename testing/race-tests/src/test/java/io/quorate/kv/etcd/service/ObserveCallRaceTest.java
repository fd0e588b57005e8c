package io.quorate.kv.etcd.service;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.admin.wire.Role;
import io.quorate.kv.etcd.lock.Elections;
import io.quorate.kv.etcd.store.SpooledReply;
import io.quorate.kv.etcd.store.WatchSink;
import io.quorate.kv.etcd.store.WatchStream;
import io.quorate.kv.etcd.v3.KeyValue;
import io.quorate.kv.etcd.v3.LeaderRequest;
import io.quorate.kv.etcd.v3.RangeRequest;
import io.quorate.kv.etcd.v3.RangeResponse;
import io.quorate.kv.fake.Answers;
import io.quorate.kv.fake.IdleWatchStream;
import io.quorate.kv.fake.RecordingCall;
import io.quorate.kv.fake.StubEtcdStore;
import io.quorate.kv.fake.StubNode;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

class ObserveCallRaceTest {

    private static final RangeResponse LEADER = RangeResponse.newBuilder()
            .addKvs(KeyValue.newBuilder().setCreateRevision(1))
            .build();

    @RaceTest({
        @Planted(
                in = ObserveCall.class,
                right = "paused.set(observation); onReady();",
                wrong = "boolean wasReady = isReady(); paused.set(observation); if (wasReady) { onReady(); }"),
        @Planted(
                in = ObserveCall.class,
                right = "paused.getAndSet(null) : null; if (last != null) {",
                wrong = "paused.get() : null; if (last != null) { paused.set(null);")
    })
    void oneSearchFollowsWhenTheClientHasReadTheLeader() {
        explore(130, () -> {
            World world = new World();
            concurrently(world.reads::give, world::becomeReady);
            check(world.client.replies.items().size() == 1, "the leader is sent once");
            check(world.watches.get() == 1, "one watch waits for the next");
        });
    }

    @RaceTest(
            @Planted(
                    in = LongCall.class,
                    right = "awaited = step; if (ended) {",
                    wrong = "boolean hadEnded = ended; awaited = step; if (hadEnded) {"))
    void aCallThatEndsAsItResumesLeavesNoWatchOpen() {
        explore(150, () -> {
            World world = new World();
            world.reads.give();
            concurrently(world::becomeReady, world.call::onEnd);
            check(world.stream.closes.get() == world.watches.get(), "each watch is closed");
        });
    }

    /** A call that has begun to read the leader, and its store. */
    private static final class World extends StubEtcdStore {
        final Answers reads = new Answers();
        final IdleWatchStream stream = new IdleWatchStream();
        final AtomicInteger watches = new AtomicInteger();
        final RecordingCall client = new RecordingCall();
        final ObserveCall call;

        World() {
            Access access = new Access(new OpenNode());
            call = new ObserveCall(
                    client, new CallGuard(client, "Observe", access), new LongCalls(access), new Elections(this));
            call.onRequest(LeaderRequest.getDefaultInstance());
        }

        void becomeReady() {
            client.isReady = true;
            call.onReady();
        }

        @Override
        public CompletableFuture<RangeResponse> range(RangeRequest request, SpooledReply spooled) {
            return reads.later(() -> LEADER);
        }

        @Override
        public WatchStream watch(WatchSink sink) {
            watches.incrementAndGet();
            return stream;
        }
    }

    private static final class OpenNode extends StubNode {
        @Override
        public Optional<KvFailure> refusal(KvCaller caller, Role needed, String what) {
            return Optional.empty();
        }
    }
}
