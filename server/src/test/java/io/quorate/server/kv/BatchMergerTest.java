package io.quorate.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.server.thread.ManualScheduler;
import io.quorate.support.Burst;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BatchMergerTest {
    private final ManualScheduler scheduler = new ManualScheduler(0);
    private final List<List<String>> entries = new ArrayList<>();
    private final List<CompletableFuture<Void>> outcomes = new ArrayList<>();
    private final BatchMerger<String> merger = new BatchMerger<>(scheduler, this::propose);

    private CompletionStage<Void> propose(List<String> batches) {
        entries.add(batches);
        outcomes.add(new CompletableFuture<>());
        return outcomes.get(outcomes.size() - 1);
    }

    /** The first letter is the kind. */
    private void add(String... batches) {
        Stream.of(batches).forEach(batch -> merger.add(batch.charAt(0), batch, 1));
    }

    @Test
    void aBatchAloneWaitsForNothing() {
        add("a1");
        outcomes.get(0).complete(null);
        add("a2");

        assertThat(entries).containsExactly(List.of("a1"), List.of("a2"));
    }

    @Test
    void whatArrivesDuringARoundFormsTheNextEvenAfterAFailure() {
        add("a1", "a2", "b1", "a3");
        assertThat(entries).hasSize(1);

        outcomes.get(0).completeExceptionally(new IllegalStateException());

        assertThat(entries).containsExactly(List.of("a1"), List.of("a2", "a3"), List.of("b1"));
    }

    @Test
    void theBatchesOfOneMessageShareAnEntry() {
        Burst.run(() -> add("a1", "a2"));

        assertThat(entries).containsExactly(List.of("a1", "a2"));
    }

    @Test
    void aSlowRoundHoldsOthersOnlyBriefly() {
        add("a1", "a2");
        scheduler.advance(BatchMerger.HOLD_MILLIS_MAX - 1);
        add("a3");
        assertThat(entries).hasSize(1);

        scheduler.advance(1);

        assertThat(entries).containsExactly(List.of("a1"), List.of("a2", "a3"));
    }

    @Test
    void afterASlowRoundTheNextLingersUntilItsSendersAreBack() {
        add("a1", "a2");
        scheduler.advance(5);
        outcomes.get(0).complete(null);
        assertThat(entries).hasSize(1);
        add("a3");
        assertThat(entries).last().isEqualTo(List.of("a2", "a3"));

        add("a4");
        scheduler.advance(5);
        outcomes.get(1).complete(null);
        scheduler.advance(BatchMerger.LINGER_MILLIS_MAX);
        assertThat(entries).last().isEqualTo(List.of("a4"));

        scheduler.advance(5);
        outcomes.get(2).complete(null);
        add("a5");
        assertThat(entries).last().isEqualTo(List.of("a5"));
    }

    @Test
    void aFullEntryIsNotHeld() {
        add("a1", "a2");
        merger.add('a', "a3", BatchMerger.FULL_BYTES);

        assertThat(entries).containsExactly(List.of("a1"), List.of("a2", "a3"));
    }
}
