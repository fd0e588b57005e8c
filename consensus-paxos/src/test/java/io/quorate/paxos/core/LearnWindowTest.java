package io.quorate.paxos.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.NodeId;
import io.quorate.paxos.core.PaxosMessage.Learn;
import java.util.ArrayDeque;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LearnWindowTest {

    private static final NodeId PEER = NodeId.of(2);
    private static final long LAST = 100_000;

    private final Clock clock = new Clock();
    private final LearnWindow window = new LearnWindow(clock, 100_000, 5);

    private boolean reply(long first, long last) {
        Value value = Value.command(Bytes.wrap(new byte[10_000]));
        return window.onReply(LongStream.rangeClosed(first, last)
                .mapToObj(slot -> new Item(slot, 1, 0, value))
                .toList());
    }

    private List<Learn> begin(int roundTripTicks, long last) {
        clock.onRoundTrip(roundTripTicks);
        clock.onRoundTrip(PEER, roundTripTicks);
        window.restart(PEER, 1, LAST);
        assertThat(reply(1, 9)).isTrue();
        return window.fill(PEER, 10, slot -> last);
    }

    /** Answers 100 requests at this pace, and returns how many are open then. */
    private int openAfterReplies(int ticksPerReply) {
        ArrayDeque<Learn> open = new ArrayDeque<>(begin(10, LAST));
        long next = 10;
        for (int i = 0; i < 100; i++) {
            for (int tick = 0; tick < ticksPerReply; tick++) {
                clock.advance();
            }
            Learn learn = open.remove();
            assertThat(learn.first()).as("each slot once").isEqualTo(next);
            reply(learn.first(), learn.last());
            next = learn.last() + 1;
            open.addAll(window.fill(PEER, next, slot -> LAST));
        }
        return open.size();
    }

    @Test
    void growsToItsBoundOnAFastLink() {
        assertThat(openAfterReplies(0)).isEqualTo(LearnWindow.REQUESTS_MAX);
    }

    @Test
    void staysSmallOnAThinLink() {
        assertThat(openAfterReplies(80)).isEqualTo(1);
    }

    @Test
    void isNotFilledOnAShortLink() {
        begin(0, LAST);

        assertThat(window.isWorthFilling()).isFalse();
    }

    @Test
    void whatRepliesLeaveOutIsRequestedFirst() {
        assertThat(begin(10, 27)).containsExactly(new Learn(10, 18), new Learn(19, 27));

        reply(19, 20);

        assertThat(window.fill(PEER, 10, slot -> 30))
                .containsExactly(new Learn(10, 18), new Learn(21, 27), new Learn(28, 30));
    }

    @Test
    void asksForFewSlotsUntilItKnowsTheirSize() {
        assertThat(window.restart(PEER, 1, LAST)).isEqualTo(new Learn(1, 8));

        reply(1, 8);

        assertThat(window.restart(PEER, 9, LAST)).as("a batch").isEqualTo(new Learn(9, 17));
        window.onCaughtUp();
        assertThat(window.restart(PEER, 50, LAST)).isEqualTo(new Learn(50, 57));
    }

    @Test
    void aLateReplyThatOverlapsAnOpenRequestDoesNotAnswerIt() {
        window.restart(PEER, 1, LAST);
        window.restart(PEER, 4, LAST);

        assertThat(reply(1, 8)).isFalse();
        assertThat(reply(4, 11)).isTrue();
    }
}
