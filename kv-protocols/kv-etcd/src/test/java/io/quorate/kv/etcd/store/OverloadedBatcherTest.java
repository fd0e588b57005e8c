package io.quorate.kv.etcd.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.etcd.program.Reply;
import io.quorate.kv.etcd.program.Request;
import io.quorate.kv.etcd.program.Result;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class OverloadedBatcherTest {

    private final VirtualNode node = new VirtualNode();
    private final Deque<CompletableFuture<Reply>> calls = new ArrayDeque<>();

    /** Each batch has room for one request. */
    private final RequestBatcher batcher =
            new RequestBatcher(node, () -> 1, node.buffers, this::call, () -> false, () -> 0);

    private CompletableFuture<Reply> call(RequestBatch requests) {
        calls.add(new CompletableFuture<>());
        return calls.getLast();
    }

    @Test
    void refusesTheExcessOfClientsButNoWorkThatHasBegun() {
        List<CompletableFuture<Result>> offered = new ArrayList<>();
        List<CompletableFuture<Result>> continued = new ArrayList<>();
        for (int step = 0; step < 160; step++) {
            for (int i = 0; i < 5; i++) {
                offered.add(batcher.offer(new Request.Revoke(i)));
            }
            if (step % 10 == 0) {
                continued.add(batcher.submit(new Request.AwaitDeletion()));
            }
            node.settle();
            node.pass(Duration.ofMillis(50));
            calls.remove().complete(new Reply(null, List.of(Result.Refusal.BEHIND)));
        }

        assertThat(offered).filteredOn(result -> !result.isDone()).hasSizeLessThan(10);
        assertThat(continued).noneMatch(CompletableFuture::isCompletedExceptionally);
    }
}
