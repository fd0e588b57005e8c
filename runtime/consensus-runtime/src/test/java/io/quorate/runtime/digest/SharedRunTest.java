package io.quorate.runtime.digest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class SharedRunTest {

    private final List<CompletableFuture<Integer>> runs = new ArrayList<>();
    private final SharedRun<Integer> shared = new SharedRun<>(() -> {
        runs.add(new CompletableFuture<>());
        return runs.get(runs.size() - 1);
    });

    private CompletableFuture<Integer> atLeast(int position) {
        return shared.request(result -> result >= position);
    }

    @Test
    void requestsJoinARunThatCoversThemAndTheOthersShareOneMore() {
        var first = atLeast(5);
        var covered = atLeast(5);
        var later = List.of(atLeast(6), atLeast(7));

        runs.get(0).complete(5);
        assertThat(first).isCompletedWithValue(5);
        assertThat(covered).isCompletedWithValue(5);
        assertThat(later).noneMatch(CompletableFuture::isDone);

        runs.get(1).complete(7);
        assertThat(later).allMatch(result -> result.getNow(0) == 7);
        assertThat(runs).hasSize(2);
    }

    @Test
    void aFailureIsOnlyThatOfTheRequestsBeforeItsRun() {
        var first = atLeast(0);
        var second = atLeast(0);

        runs.get(0).completeExceptionally(new IllegalStateException());
        runs.get(1).complete(1);

        assertThat(first).isCompletedExceptionally();
        assertThat(second).isCompletedWithValue(1);
        assertThat(shared.isRunning()).isFalse();
    }
}
