package io.quorate.runtime.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.runtime.InvariantViolation;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

class LeaderLeaseTest {

    private static final int ELECTION_TICKS = 5;

    private final LeaderLease lease = new LeaderLease(ELECTION_TICKS);

    /** One message leaves after each tick, so message {@code n} leaves after tick {@code 9 + n}. */
    private void beginAndTick(int ticks) {
        lease.begin(10, 1);
        for (int i = 1; i <= ticks; i++) {
            lease.onTick(10 + i, 1 + i);
        }
    }

    private long sinceWhenAnswered(long sequence) {
        return lease.since(first -> first <= sequence);
    }

    @Test
    void countsFromTheTickBeforeTheAnsweredMessageLeft() {
        beginAndTick(3);
        assertThat(sinceWhenAnswered(2)).isEqualTo(11);
        assertThat(sinceWhenAnswered(4)).isEqualTo(13);
    }

    @Test
    void isNoneBeforeAnythingWasAnswered() {
        beginAndTick(3);
        assertThat(sinceWhenAnswered(0)).isEqualTo(-1);
    }

    @Test
    void isNoneWhenTheAnswersAreAsOldAsAnElectionTimeout() {
        beginAndTick(ELECTION_TICKS - 1);
        assertThat(sinceWhenAnswered(1)).isEqualTo(10);
        lease.onTick(10 + ELECTION_TICKS, 1 + ELECTION_TICKS);
        assertThat(sinceWhenAnswered(1)).isEqualTo(-1);
    }

    @Test
    void countsNothingFromBeforeItBeganAgain() {
        beginAndTick(3);
        lease.begin(13, 5);
        assertThat(sinceWhenAnswered(4)).isEqualTo(-1);
        assertThat(sinceWhenAnswered(5)).isEqualTo(13);
    }

    @Test
    void neverComesBackOnceItHasEnded() {
        beginAndTick(3);
        lease.end();
        assertThat(sinceWhenAnswered(4)).isEqualTo(-1);
        lease.begin(13, 5);
        lease.onTick(14, 6);
        assertThat(sinceWhenAnswered(6)).isEqualTo(-1);
    }

    @Test
    void aTickThatIsLeftOutIsABug() {
        beginAndTick(3);
        assertThatThrownBy(() -> lease.onTick(15, 6))
                .isInstanceOf(InvariantViolation.class)
                .hasMessageContaining("tick 15")
                .hasMessageContaining("tick 13");
        assertThatThrownBy(() -> lease.begin(12, 6)).isInstanceOf(InvariantViolation.class);
    }

    /** The same as a search through the whole history, whatever was sent and answered. */
    @Property
    void isTheNewestTickBeforeTheAnsweredMessage(
            @ForAll @Size(min = 1, max = 30) List<@IntRange(max = 3) Integer> sentAfterTicks,
            @ForAll @IntRange(max = 90) int answered) {
        LeaderLease tested = new LeaderLease(ELECTION_TICKS);
        List<Long> firstSequences = new ArrayList<>();
        long next = 1;
        for (int tick = 0; tick < sentAfterTicks.size(); tick++) {
            if (tick == 0) {
                tested.begin(tick, next);
            } else {
                tested.onTick(tick, next);
            }
            firstSequences.add(next);
            next += sentAfterTicks.get(tick);
        }
        long expected = -1;
        for (int tick = 0; tick < firstSequences.size(); tick++) {
            boolean recent = tick > firstSequences.size() - 1 - ELECTION_TICKS;
            expected = recent && firstSequences.get(tick) <= answered ? tick : expected;
        }
        assertThat(tested.since(first -> first <= answered)).isEqualTo(expected);
    }
}
