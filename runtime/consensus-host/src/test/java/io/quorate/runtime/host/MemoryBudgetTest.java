package io.quorate.runtime.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
    /** With the overhead of a request, this counts as 1,000 bytes. */
    private static final int COMMAND = 744;

    private final MemoryBudget budget = new MemoryBudget(100_000);

    private static int fill(MemoryBudget.Share share) {
        int count = 0;
        while (share.tryAdd(COMMAND)) {
            count++;
        }
        return count;
    }

    @Test
    void oneShareTakesHalfAndANewcomerStillFindsRoom() {
        assertThat(fill(budget.open())).isEqualTo(50);
        assertThat(fill(budget.open())).isEqualTo(25);
    }

    @Test
    void aPeersMessageAboveTheWholeBudgetLeavesRoomForOwnRequests() {
        MemoryBudget.Share messages = budget.open();

        assertThat(messages.tryAddFromPeer(9_000_000)).isTrue();
        assertThat(messages.tryAddFromPeer(9_000_000)).isFalse();
        MemoryBudget.Share submits = budget.open();
        assertThat(submits.tryAdd(25_000)).isTrue();

        messages.remove(9_000_000);
        submits.remove(25_000);
        assertThat(budget.usedBytes()).isZero();
    }

    @Test
    void busySharesBecomeEqual() {
        List<MemoryBudget.Share> shares = List.of(budget.open(), budget.open(), budget.open());
        int[] held = shares.stream().mapToInt(MemoryBudgetTest::fill).toArray();

        for (int step = 0; step < 300; step++) {
            shares.get(step % 3).remove(COMMAND);
            held[step % 3] += fill(shares.get(step % 3)) - 1;
        }

        assertThat(IntStream.of(held).boxed())
                .allSatisfy(count -> assertThat(count).isBetween(24, 26));
    }

    @Test
    void aClosedShareHoldsNothingWhateverCompletesLater() {
        MemoryBudget.Share share = budget.open();
        fill(share);

        share.close();
        share.remove(COMMAND);
        share.tryAdd(COMMAND);

        assertThat(budget.usedBytes()).isZero();
    }
}
