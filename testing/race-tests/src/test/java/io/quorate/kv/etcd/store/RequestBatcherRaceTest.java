package io.quorate.kv.etcd.store;

import static io.quorate.races.Schedules.check;
import static io.quorate.races.Schedules.concurrently;
import static io.quorate.races.Schedules.explore;

import io.quorate.api.Bytes;
import io.quorate.kv.etcd.program.Encodings;
import io.quorate.kv.etcd.program.Reply;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Result;
import io.quorate.kv.fake.ManualLoop;
import io.quorate.kv.fake.Transcript;
import io.quorate.kv.protocol.BufferLimit;
import io.quorate.races.Planted;
import io.quorate.races.RaceTest;
import io.quorate.support.Burst;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

class RequestBatcherRaceTest {

    @RaceTest(
            @Planted(
                    in = RequestBatcher.class,
                    right =
                            "arrivals.add(job); if (isClosed) { job.fail(EtcdException.stopped()); } else if (!isAwake.get() && isAwake.compareAndSet(false, true)) {",
                    wrong = "boolean wasAwake = isAwake.getAndSet(true); arrivals.add(job); if (!wasAwake) {"))
    void eachRequestGetsItsOwnResultInOrder() {
        explore(150, () -> {
            Node node = new Node();
            CompletableFuture<Result> first = node.batcher.offer(new Request.Compact(1));
            AtomicReference<CompletableFuture<Result>> second = new AtomicReference<>();
            concurrently(
                    () -> node.loop.runDue(),
                    () -> Burst.run(() -> second.set(node.batcher.submit(new Request.Compact(2)))));
            node.loop.runDue();
            check(first.isDone() && done(2).equals(second.get().getNow(null)), "each gets its result");
            node.batcher.offer(new Request.Compact(3));
            node.loop.runDue();
            check(node.run.items().equals(List.of(1L, 2L, 3L)), "each runs once, in order");
            check(node.buffers.heldBytes() == 0, "the budget returns to zero");
        });
    }

    @RaceTest(
            @Planted(
                    in = RequestBatcher.class,
                    right = "arrivals.add(job); if (isClosed) {",
                    wrong = "boolean wasClosed = isClosed; arrivals.add(job); if (wasClosed) {"))
    void everyRequestCompletesAlthoughTheBatcherCloses() {
        explore(60, () -> {
            Node node = new Node();
            List<CompletableFuture<Result>> results = new ArrayList<>();
            results.add(node.batcher.offer(new Request.Compact(1)));
            concurrently(() -> results.add(node.batcher.offer(new Request.Compact(2))), () -> {
                node.batcher.close();
                node.loop.runDue();
            });
            check(results.stream().allMatch(CompletableFuture::isDone), "every request completes");
            check(node.buffers.heldBytes() == 0, "the budget returns to zero");
        });
    }

    private static Result done(long revision) {
        return new Result.Done(revision, true);
    }

    private static final class Node {
        final ManualLoop loop = new ManualLoop();
        final BufferLimit buffers = new BufferLimit(1 << 20, () -> 0);
        final Transcript<Long> run = new Transcript<>();
        final RequestBatcher batcher = new RequestBatcher(
                loop,
                () -> 1 << 10,
                buffers,
                batch -> CompletableFuture.supplyAsync(() -> reply(batch), loop),
                () -> false,
                () -> 0);

        Reply reply(RequestBatch batch) {
            List<Result> results = new ArrayList<>();
            for (Request request : Request.decodeAll(Bytes.wrap(batch.encode()))) {
                long revision = ((Request.Compact) request).revision();
                run.add(revision);
                results.add(done(revision));
            }
            return new Reply(Encodings.summary(1), results);
        }
    }
}
