package io.quorate.support.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Three nodes in virtual time, one of which leads. */
class GroupTimeTest {

    private static final long HOUR = 3_600_000;
    private static final long START = 1_700_000_000_000L;

    private long now = 5_000_000;
    private long groupTime;
    private final List<TestNode> nodes = new ArrayList<>();

    /** A node, whose clock is wrong by some time. */
    private final class TestNode {
        private final NodeId id;
        private long wrongMillis;
        private ClockReadings readings;
        private GroupTime time;

        TestNode(int id, long wrongMillis) {
            this.id = NodeId.of(id);
            this.wrongMillis = wrongMillis;
            this.readings = newReadings();
            this.time = new GroupTime(readings, () -> groupTime);
        }

        private ClockReadings newReadings() {
            return new ClockReadings(this::wallMillis, () -> TimeUnit.MILLISECONDS.toNanos(now));
        }

        private long wallMillis() {
            return START + now + wrongMillis;
        }

        void restart() {
            readings = newReadings();
            time = new GroupTime(readings, () -> groupTime);
        }

        /** Proposes a command, which is applied at once: all replicas take the largest time. */
        long lead() {
            groupTime = Math.max(groupTime, time.getAsLong());
            return groupTime;
        }
    }

    private void cluster(long... wrong) {
        for (long by : wrong) {
            nodes.add(new TestNode(nodes.size() + 1, by));
        }
        reportClocks();
    }

    private void reportClocks() {
        for (TestNode from : nodes) {
            for (TestNode to : nodes) {
                if (from != to) {
                    to.readings.record(from.id, from.wallMillis());
                }
            }
        }
        nodes.forEach(node -> node.time.sample());
    }

    private void pass(long millis) {
        now += millis;
    }

    private long real() {
        return START + now;
    }

    @Test
    void clockOfTheLeaderThatLeapsDoesNotMoveTheGroup() {
        cluster(0, 0, 0);
        assertThat(nodes.get(0).lead()).isEqualTo(real());
        for (long leap : new long[] {HOUR, -HOUR}) {
            nodes.get(0).wrongMillis = leap;
            pass(1_000);
            assertThat(nodes.get(0).lead()).isEqualTo(real());
            reportClocks();
            pass(1_000);
            assertThat(nodes.get(0).lead()).isEqualTo(real());
            assertThat(nodes.get(1).lead()).isEqualTo(real());
            assertThat(nodes.get(0).readings.aheadMillis()).hasValue(leap);
            assertThat(nodes.get(1).readings.aheadMillis()).hasValue(0);
        }
    }

    @Test
    void clockThatIsWrongFromTheStartDoesNotMoveTheGroup() {
        cluster(HOUR, 0, 0);
        assertThat(nodes.get(0).lead()).isEqualTo(real());
        nodes.get(0).wrongMillis = -HOUR;
        nodes.get(0).restart();
        reportClocks();
        pass(10);
        assertThat(nodes.get(0).lead()).isEqualTo(real());
    }

    /** As an earlier version leaves it, whose leaders propose what their clocks show. */
    @Test
    void groupThatIsAheadGoesOnAsFastAsRealTime() {
        cluster(0, 0, 0);
        groupTime = real() + HOUR;
        nodes.forEach(node -> node.time.sample());
        for (int i = 0; i < 30; i++) {
            pass(60_000);
            assertThat(nodes.get(i % 3).lead()).isEqualTo(real() + HOUR);
        }
        nodes.get(1).restart();
        pass(60_000);
        nodes.get(1).time.sample();
        assertThat(nodes.get(1).lead()).isBetween(real() + HOUR - 60_000, real() + HOUR);
        assertThat(nodes.get(2).lead()).isEqualTo(real() + HOUR);
    }

    @Test
    void nodeThatKnowsNoOtherClockIsNotMovedByALeapOfItsOwn() {
        cluster(0);
        nodes.get(0).lead();
        nodes.get(0).wrongMillis = HOUR;
        pass(1_000);
        assertThat(nodes.get(0).lead()).isEqualTo(real());
        assertThat(nodes.get(0).readings.aheadMillis()).isEmpty();
    }

    @Test
    void timeThatPassedWhileAllWereDownCounts() {
        cluster(0, 0, 0);
        nodes.get(0).lead();
        pass(24 * HOUR);
        nodes.forEach(TestNode::restart);
        reportClocks();
        assertThat(nodes.get(2).lead()).isEqualTo(real());
    }

    @Test
    void aRestartedNodeCanContinueTheTimeWithoutItsWrongClock() {
        cluster(HOUR, 0, 0);
        nodes.get(1).lead();
        nodes.get(0).restart();

        assertThat(nodes.get(0).time.continued()).isEqualTo(real());
    }

    @Test
    void timeIsBeyondTheClocksOnlyIfItIsBeyondMostOfThem() {
        cluster(0, -HOUR);
        ClockReadings readings = nodes.get(0).readings;
        assertThat(readings.beyondMajorityMillis(real())).isZero();
        assertThat(readings.beyondMajorityMillis(real() - HOUR)).isZero();
        assertThat(readings.beyondMajorityMillis(real() + 7)).isEqualTo(7);
        assertThat(readings.beyondMajorityMillis(real() - HOUR - 7)).isEqualTo(-7);
    }

    @Test
    void clocksOfRemovedNodesDoNotCount() {
        cluster(0, HOUR, HOUR);
        nodes.get(0).readings.retain(List.of());
        assertThat(nodes.get(0).lead()).isEqualTo(real());
    }

    @Test
    void ofTwoClocksTheLaterOneDoesNotCount() {
        cluster(0, HOUR);
        assertThat(nodes.get(0).lead()).isEqualTo(real());
        pass(5);
        assertThat(nodes.get(1).lead()).isEqualTo(real());
    }

    /** Otherwise the group leaps as soon as a third clock is known, or another node leads. */
    @Test
    void clockThatWasSetRightCountsIfTheOnlyOtherOneAgrees() {
        cluster(-HOUR, 0);
        nodes.get(0).wrongMillis = 0;
        assertThat(nodes.get(0).lead()).isEqualTo(real());
        assertThat(nodes.get(1).lead()).isEqualTo(real());
    }
}
