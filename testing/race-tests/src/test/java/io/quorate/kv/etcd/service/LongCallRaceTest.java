package io.quorate.kv.etcd.service;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import com.google.protobuf.Message;
import io.quorate.admin.wire.Role;
import io.quorate.kv.etcd.store.Sender;
import io.quorate.kv.etcd.v3.LeaseKeepAliveRequest;
import io.quorate.kv.etcd.v3.LeaseKeepAliveResponse;
import io.quorate.kv.etcd.v3.WatchRequest;
import io.quorate.kv.etcd.v3.WatchResponse;
import io.quorate.kv.fake.Answers;
import io.quorate.kv.fake.IdleWatchStream;
import io.quorate.kv.fake.RecordingCall;
import io.quorate.kv.fake.StubEtcdStore;
import io.quorate.kv.fake.StubNode;
import io.quorate.kv.protocol.KvCaller;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

class LongCallRaceTest {

    @RaceTest(
            @Planted(
                    in = LongCall.class,
                    right = "awaited = step; if (ended) {",
                    wrong = "boolean hadEnded = ended; awaited = step; if (hadEnded) {"))
    void aShutdownEndsAWaitingCallOnceAndAbandonsItsWait() {
        explore(200, () -> {
            LongCalls calls = calls();
            RecordingCall client = new RecordingCall();
            List<CompletableFuture<Message>> waits = new ArrayList<>();
            WaitingCall call = new WaitingCall(client, guard(client), calls, request -> {
                waits.add(new CompletableFuture<>());
                return waits.get(0);
            });
            concurrently(() -> call.onRequest(WatchRequest.getDefaultInstance()), () -> calls.endAll());
            check(client.replies.hasEnded(), "the call ends");
            check(waits.stream().allMatch(CompletableFuture::isCancelled), "its wait is abandoned");
        });
    }

    @RaceTest(@Planted(in = LongCall.class, right = "synchronized boolean trySend(", wrong = "boolean trySend("))
    void noReplyFollowsTheEnd() {
        explore(80, () -> {
            LongCalls calls = calls();
            RecordingCall client = new RecordingCall();
            CompletableFuture<Message> lock = new CompletableFuture<>();
            new WaitingCall(client, guard(client), calls, request -> lock).onRequest(WatchRequest.getDefaultInstance());
            concurrently(() -> lock.complete(WatchResponse.getDefaultInstance()), () -> calls.endAll());
            check(client.replies.hasEnded(), "the call ends once");
        });
    }

    @RaceTest(
            @Planted(
                    in = KeepAliveCall.class,
                    right = "answered.incrementAndGet(); onReady(); finishOne();",
                    wrong =
                            "boolean wasReady = isReady(); answered.incrementAndGet(); if (wasReady) { onReady(); } finishOne();"))
    void renewalsAreAllAnsweredAndTheirCreditReturns() {
        explore(200, () -> {
            Answers store = new Answers();
            RecordingCall client = new RecordingCall();
            CallListener call = KeepAliveCall.open(client, guard(client), calls(), new StubEtcdStore() {
                @Override
                public CompletableFuture<LeaseKeepAliveResponse> leaseKeepAlive(
                        LeaseKeepAliveRequest request, Sender sender) {
                    return store.later(LeaseKeepAliveResponse::getDefaultInstance);
                }
            });
            client.credit.set(0);
            call.onRequest(LeaseKeepAliveRequest.getDefaultInstance());
            concurrently(() -> store.give(), () -> client.becomeReady(call));
            check(client.credit.get() == 1, "the credit returns once");
            call.onRequest(LeaseKeepAliveRequest.getDefaultInstance());
            concurrently(() -> store.give(), () -> call.onLastRequest());
            check(client.replies.items().size() == 2 && client.replies.hasEnded(), "replies, then the end");
        });
    }

    @RaceTest(
            @Planted(
                    in = WatchCall.class,
                    right = "paused.set(true); resume();",
                    wrong = "if (isReady()) { request(1); } else { paused.set(true); }"))
    void aWatchReadsOneRequestWhenItsClientIsReady() {
        explore(100, () -> {
            RecordingCall client = new RecordingCall();

            CallListener call = WatchCall.open(client, guard(client), calls(), new IdleWatchStream().store(), null);
            concurrently(() -> call.onRequest(WatchRequest.getDefaultInstance()), () -> client.becomeReady(call));
            check(client.credit.get() == 1, "one more request is read");
        });
    }

    private static CallGuard guard(Call call) {
        return new CallGuard(call, "Test", calls().access());
    }

    private static LongCalls calls() {
        return new LongCalls(new Access(new StubNode() {
            @Override
            public Optional<KvFailure> refusal(KvCaller caller, Role needed, String what) {
                return Optional.empty();
            }
        }));
    }
}
