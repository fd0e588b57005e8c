package io.quorate.server.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ConsensusError;
import io.quorate.api.ReadResult;
import io.quorate.support.Burst;
import java.lang.ref.WeakReference;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class SharedReadsTest {

    private final Queue<CompletableFuture<ReadResult>> asked = new ArrayDeque<>();
    private long nanos;
    private final SharedReads reads = new SharedReads(this::ask, Runnable::run, () -> nanos);

    private CompletableFuture<ReadResult> ask() {
        CompletableFuture<ReadResult> readIndex = new CompletableFuture<>();
        asked.add(readIndex);
        return readIndex;
    }

    private List<CompletableFuture<Long>> read(int count) {
        List<CompletableFuture<Long>> begun = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            begun.add(reads.read(readIndex -> ((ReadResult.Ready) readIndex).position())
                    .toCompletableFuture());
        }
        return begun;
    }

    /** Otherwise a read might miss a write that was acknowledged before it came. */
    @Test
    void readRestsOnAReadIndexThatWasAskedForAfterItCame() {
        List<CompletableFuture<Long>> first = read(4);
        List<CompletableFuture<Long>> later = read(10);
        assertThat(asked).hasSize(4);

        asked.remove().complete(ReadResult.Ready.at(1));
        assertThat(first.get(0)).isCompletedWithValue(1L);
        assertThat(later).noneMatch(CompletableFuture::isDone);

        assertThat(asked).as("one for all ten").hasSize(4);
        for (long position = 2; position <= 5; position++) {
            asked.remove().complete(ReadResult.Ready.at(position));
        }
        assertThat(later).allSatisfy(read -> assertThat(read).isCompletedWithValue(5L));
        assertThat(asked).isEmpty();
        read(4);
        assertThat(asked).as("as many as at first").hasSize(4);
    }

    @Test
    void readsOfOneBurstShareOneReadIndex() {
        List<CompletableFuture<Long>> together = new ArrayList<>();
        Burst.run(() -> together.addAll(read(10)));
        asked.remove().complete(ReadResult.Ready.at(1));

        assertThat(together).hasSize(10).allSatisfy(read -> assertThat(read).isCompletedWithValue(1L));
        assertThat(asked).isEmpty();
    }

    @Test
    void slowReadIndexesDoNotHoldUpLaterReads() {
        List<CompletableFuture<Long>> reads = read(5);
        nanos += TimeUnit.MILLISECONDS.toNanos(5);
        reads.addAll(read(2));
        assertThat(asked).hasSize(5);

        List.copyOf(asked).get(4).complete(ReadResult.Ready.at(1));

        assertThat(reads)
                .extracting(CompletableFuture::isDone)
                .containsExactly(false, false, false, false, true, true, false);
    }

    @Test
    void readsAreRefusedWhileTooManyAwaitTheirReadIndexes() {
        for (int i = 0; i < 100; i++) {
            nanos += TimeUnit.MILLISECONDS.toNanos(5);
            assertThat(read(1_000)).noneMatch(CompletableFuture::isDone);
        }
        assertThat(read(1).get(0)).isCompletedExceptionally();

        asked.remove().complete(ReadResult.Ready.at(1));
        assertThat(read(1).get(0)).isNotDone();
    }

    @Test
    void eachReadFailsByItself() {
        CompletableFuture<?> broken = reads.read(readIndex -> {
                    throw new ConsensusError.Closed().asException();
                })
                .toCompletableFuture();
        asked.remove().complete(ReadResult.Ready.at(1));
        assertThat(broken).isCompletedExceptionally();
        CompletableFuture<Long> next = read(1).get(0);
        asked.remove().complete(ReadResult.Ready.at(2));
        assertThat(next).isCompletedWithValue(2L);
    }

    @Test
    void readsFailWhenTheEngineCannotBeAsked() {
        SharedReads broken = new SharedReads(
                () -> {
                    throw new IllegalStateException("closed");
                },
                Runnable::run,
                () -> 0);
        for (int i = 0; i < 10; i++) {
            assertThat(broken.read(readIndex -> 1).toCompletableFuture()).isCompletedExceptionally();
        }
    }

    @Test
    void readsEndWhenThereAreNoThreadsForThemAnyMore() {
        SharedReads late = new SharedReads(
                () -> CompletableFuture.completedFuture(ReadResult.Ready.at(1)),
                task -> {
                    throw new RejectedExecutionException("closed");
                },
                () -> 0);
        assertThat(late.read(readIndex -> 1).toCompletableFuture()).isCompletedExceptionally();
    }

    @Test
    void aGroupKeepsNoReplyThatItHasSent() {
        AtomicReference<WeakReference<Object>> sent = new AtomicReference<>();
        read(4);
        reads.read(readIndex -> new Object()).thenAccept(reply -> sent.set(new WeakReference<>(reply)));
        read(40);
        CompletableFuture<Boolean> collected = reads.read(readIndex -> {
                    System.gc();
                    return sent.get().get() == null;
                })
                .toCompletableFuture();
        while (!asked.isEmpty()) {
            asked.remove().complete(ReadResult.Ready.at(1));
        }
        assertThat(collected).isCompletedWithValue(true);
    }
}
