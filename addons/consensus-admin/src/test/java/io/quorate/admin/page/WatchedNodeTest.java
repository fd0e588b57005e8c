package io.quorate.admin.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.v1.Past;
import io.quorate.kv.v1.PastEvent;
import io.quorate.kv.v1.PastSecond;
import io.quorate.kv.v1.StatusReply;
import io.quorate.kv.v1.StatusRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class WatchedNodeTest {

    private final List<StatusRequest> requests = new ArrayList<>();
    private final List<CompletableFuture<StatusReply>> calls = new ArrayList<>();
    private final AtomicLong numbers = new AtomicLong();
    private final AtomicLong clock = new AtomicLong();
    private final WatchedNode node = new WatchedNode(this::ask, numbers::incrementAndGet, clock::get);

    private CompletableFuture<StatusReply> ask(StatusRequest request) {
        requests.add(request);
        calls.add(new CompletableFuture<>());
        return calls.get(calls.size() - 1);
    }

    private void pass(long seconds) {
        clock.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
    }

    @Test
    void manyViewersAskOnce() {
        CompletableFuture<Void> first = node.refresh();
        CompletableFuture<Void> second = node.refresh();
        assertThat(calls).hasSize(1);
        assertThat(first).isNotDone();
        calls.get(0).complete(StatusReply.getDefaultInstance());
        assertThat(first).isDone();
        assertThat(second).isDone();
        assertThat(node.refresh()).isDone();
        assertThat(calls).hasSize(1);
        pass(1);
        assertThat(node.refresh()).isNotDone();
        assertThat(calls).hasSize(2);
    }

    @Test
    void nobodyWaitsTwiceForANodeThatDoesNotAnswer() {
        node.refresh();
        calls.get(0).completeExceptionally(new IllegalStateException("silent"));
        assertThat(node.reply()).isEmpty();
        assertThat(node.problem()).contains("silent");
        pass(1);
        assertThat(node.refresh()).isDone();
        assertThat(calls).hasSize(2);
        calls.get(1).complete(StatusReply.newBuilder().setNode(2).build());
        assertThat(node.reply()).map(StatusReply::getNode).contains(2);
        assertThat(node.problem()).isEmpty();
        pass(1);
        assertThat(node.refresh()).isNotDone();
    }

    @Test
    void nodeThatWasSilentLongAgoIsWaitedForAgain() {
        node.refresh();
        calls.get(0).completeExceptionally(new IllegalStateException("silent"));
        pass(10);
        assertThat(node.refresh()).isNotDone();
    }

    @Test
    void pastIsAskedForWhereItEndedAndShownInTheTimeOfThisNode() {
        long now = System.currentTimeMillis();
        long ahead = TimeUnit.HOURS.toMillis(1);
        node.refresh();
        calls.get(0)
                .complete(StatusReply.newBuilder()
                        .setPast(Past.newBuilder()
                                .setNowMillis(now + ahead)
                                .addSeconds(second(now + ahead - 10))
                                .addEvents(event(now + ahead - 20)))
                        .build());
        assertThat(node.secondsAfter(0).get(0).getAtMillis()).isBetween(now - 10, System.currentTimeMillis());
        assertThat(node.eventsAfter(0)).hasSize(1);
        assertThat(node.eventsAfter(numbers.get())).isEmpty();
        pass(1);
        node.refresh();
        assertThat(requests).extracting(StatusRequest::getPastAfterMillis).containsExactly(0L, now + ahead);
    }

    private static PastSecond second(long atMillis) {
        return PastSecond.newBuilder().setAtMillis(atMillis).build();
    }

    private static PastEvent event(long atMillis) {
        return PastEvent.newBuilder().setAtMillis(atMillis).build();
    }
}
