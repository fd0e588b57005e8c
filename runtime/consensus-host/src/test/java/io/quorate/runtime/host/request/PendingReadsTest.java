package io.quorate.runtime.host.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ConsensusError;
import io.quorate.api.ReadMode;
import io.quorate.api.ReadResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PendingReadsTest {

    private static final long MILLISECOND = 1_000_000;
    private static final ReadResult READY = new ReadResult.Ready(7, () -> true);

    private final PendingReads reads = new PendingReads(3);
    private final List<ReadResult> results = new ArrayList<>();

    private PendingReads.@Nullable Batch read(long deadlineNanos) {
        return reads.add(ReadMode.LINEARIZABLE, deadlineNanos, results::add);
    }

    private PendingReads.Batch newBatch(long deadlineNanos) {
        return Objects.requireNonNull(read(deadlineNanos), "the read has joined a batch");
    }

    @Test
    void onlyLinearizableReadsShareABatch() {
        assertThat(reads.add(ReadMode.LEASE, 0, result -> {})).isNotNull();
        PendingReads.Batch batch = newBatch(0);
        assertThat(read(1)).isNull();
        assertThat(batch.begin()).isEqualTo(2);
        batch.complete(READY);
        assertThat(results).containsExactly(READY, READY);
        newBatch(2);
        assertThat(reads.add(ReadMode.LEASE, 2, result -> {})).isNotNull();
    }

    @Test
    void noReadJoinsABatchThatAnEarlierReadIndexMayServe() {
        PendingReads.Batch first = newBatch(0);
        PendingReads.Batch second = newBatch(MILLISECOND);
        first.begin();
        newBatch(MILLISECOND);
        assertThat(second.begin()).isEqualTo(1);
    }

    @Test
    void eachReadCountsUntilItsBatchEnds() {
        PendingReads.Batch batch = newBatch(0);
        read(0);
        read(0);
        read(0);
        assertThat(results).containsExactly(new ReadResult.Refused(new ConsensusError.Overloaded("pending reads", 3)));
        batch.complete(READY);
        results.clear();
        newBatch(0);
        read(0);
        read(0);
        assertThat(results).isEmpty();
    }
}
