package io.quorate.kv.client;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import com.google.protobuf.Message;
import io.quorate.calls.Nodes;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.fake.FakeConnection;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvMethod;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

class CallsRaceTest {

    @RaceTest(
            @Planted(
                    in = Nodes.class,
                    right = "N node = nodes.computeIfAbsent(endpoint, connect); if (closed) {",
                    wrong =
                            "boolean wasClosed = closed; N node = nodes.computeIfAbsent(endpoint, connect); if (wasClosed) {"))
    void aCloseEndsEachCallAndEachConnection() {
        explore(60, () -> {
            AtomicInteger port = new AtomicInteger(1);
            FakeCluster cluster = new FakeCluster(
                    () -> new FakeConnection(request -> redirect("localhost:" + port.incrementAndGet())));
            AtomicReference<CompletableFuture<?>> call = new AtomicReference<>();
            concurrently(
                    () -> {
                        call.set(cluster.calls.read(KvMethod.GET, KvMethod.GET.request()));
                        cluster.endBackoff();
                    },
                    () -> cluster.calls.close());
            check(call.get().isDone(), "the call completes");
            check(FakeConnection.areClosed(cluster.opened), "no connection stays open");
        });
    }

    @RaceTest(
            @Planted(
                    in = Calls.class,
                    right = "timer.shutdownNow(); workers.shutdown(); onClose.forEach(Runnable::run);",
                    wrong = "onClose.forEach(Runnable::run); timer.shutdownNow(); workers.shutdown();"))
    void aPauseEndsAlthoughTheClientCloses() {
        explore(40, () -> {
            Calls calls = new FakeCluster(FakeConnection::new).calls;
            AtomicReference<CompletableFuture<?>> pause = new AtomicReference<>();
            concurrently(() -> pause.set(calls.pause(1)), () -> calls.close());
            check(pause.get().isCompletedExceptionally(), "the pause fails");
        });
    }

    private static CompletableFuture<Message> redirect(String leader) {
        return CompletableFuture.failedFuture(KvFailure.answer(ErrorDetail.newBuilder()
                .setCode(KvErrorCode.NOT_LEADER)
                .setLeaderClientAddress(leader)
                .build()));
    }
}
