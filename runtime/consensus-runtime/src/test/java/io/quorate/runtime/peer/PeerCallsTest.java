package io.quorate.runtime.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.Channel;
import io.quorate.api.ClusterId;
import io.quorate.api.ConsensusError;
import io.quorate.api.Envelope;
import io.quorate.api.EnvelopeListener;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.runtime.host.ManualLanes;
import io.quorate.support.ReservedGroups;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class PeerCallsTest {

    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final ManualLanes lanes = new ManualLanes();
    private final Map<NodeId, EnvelopeListener> listeners = new TreeMap<>();
    private final List<Bytes> handled = new ArrayList<>();
    private Predicate<Envelope> isLost = envelope -> false;

    private final PeerCalls one = start(ONE);
    private final PeerCalls two = start(TWO);

    private PeerCalls start(NodeId self) {
        PeerCalls calls = new PeerCalls(
                new PeerCalls.Route(
                        new ClusterId("test"),
                        self,
                        new HandDelivered(self, listeners, this::send),
                        ReservedGroups.CALLS),
                lanes,
                0);
        calls.serve("echo", (from, request) -> {
            handled.add(request);
            return CompletableFuture.completedStage(request);
        });
        calls.start();
        return calls;
    }

    private boolean send(Channel channel, Envelope envelope) {
        if (listeners.containsKey(envelope.to()) && !isLost.test(envelope)) {
            listeners.get(envelope.to()).onEnvelope(channel, envelope);
        }
        return true;
    }

    private CompletableFuture<Bytes> call(String topic) {
        CompletableFuture<Bytes> answer = one.call(TWO, topic, Bytes.utf8("a"), TIMEOUT);
        lanes.runAll();
        return answer;
    }

    private static ConsensusError errorOf(CompletableFuture<Bytes> answer) {
        assertThat(answer).isCompletedExceptionally();
        return answer.handle((bytes, failure) -> PeerCalls.errorOf(failure)).join();
    }

    @Test
    void aRequestWhoseAnswersAreLostIsSentAgainAndHandledOnce() {
        isLost = envelope -> envelope.from().equals(TWO);
        CompletableFuture<Bytes> answer = call("echo");
        lanes.pass(2 * SECOND);
        assertThat(answer).isNotDone();

        isLost = envelope -> false;
        lanes.pass(2 * SECOND);

        assertThat(answer).isCompletedWithValue(Bytes.utf8("a"));
        assertThat(handled).hasSize(1);
    }

    @Test
    void aCallThatIsSentOnceTimesOutWithoutBeingRepeated() {
        isLost = envelope -> envelope.from().equals(ONE);
        CompletableFuture<Bytes> answer = one.callOnce(TWO, "echo", Bytes.EMPTY, TIMEOUT);
        lanes.runAll();

        isLost = envelope -> false;
        lanes.pass(TIMEOUT.toNanos());

        assertThat(errorOf(answer)).isEqualTo(new ConsensusError.Timeout(TIMEOUT));
        assertThat(handled).isEmpty();
    }

    @Test
    void aSlowHandlerRunsOnceWhileManyOtherRequestsPass() {
        List<CompletableFuture<Bytes>> running = new ArrayList<>();
        two.serve("slow", (from, request) -> {
            running.add(new CompletableFuture<>());
            return running.get(0);
        });
        CompletableFuture<Bytes> answer = call("slow");
        for (int i = 0; i < 200; i++) {
            call("echo");
        }
        lanes.pass(SECOND);
        running.get(0).complete(Bytes.EMPTY);
        lanes.runAll();

        assertThat(running).hasSize(1);
        assertThat(answer).isCompletedWithValue(Bytes.EMPTY);
    }

    @Test
    void aMissingTopicDiffersFromAFailedHandlerAndFromAPeerThatStarts() {
        two.serve("fail", (from, request) -> CompletableFuture.failedStage(new IllegalStateException("no disk")));
        assertThat(call("fail").exceptionNow()).matches(failure -> !PeerCalls.isUnserved(failure));
        assertThat(call("late").exceptionNow())
                .matches(PeerCalls::isUnserved)
                .matches(failure -> !PeerCalls.isPeerStarting(failure));

        two.setStarting(true);

        assertThat(call("late").exceptionNow()).matches(PeerCalls::isUnserved).matches(PeerCalls::isPeerStarting);
    }

    @Test
    void theErrorsThatACallerActsOnKeepTheirType() {
        for (ConsensusError error : List.of(
                new ConsensusError.NotLeader(Optional.of(Member.voter(ONE, "a:1"))),
                new ConsensusError.StaleMembership(1, 2),
                new ConsensusError.Timeout(TIMEOUT),
                new ConsensusError.LeadershipLost("why"),
                new ConsensusError.Overloaded("changes", 1),
                new ConsensusError.Invalid("what"))) {
            two.serve("fail", (from, request) -> CompletableFuture.failedStage(error.asException()));
            assertThat(errorOf(call("fail"))).isEqualTo(error);
        }
        assertThat(errorOf(call("other")).message()).isEqualTo("node 2 does not serve 'other'");
    }

    @Test
    void aCallEndsWithItsTimeoutOrWithClose() {
        two.close();
        CompletableFuture<Bytes> unanswered = call("echo");
        lanes.pass(TIMEOUT.toNanos());
        assertThat(errorOf(unanswered)).isEqualTo(new ConsensusError.Timeout(TIMEOUT));

        CompletableFuture<Bytes> open = call("echo");
        one.close();
        assertThat(errorOf(open)).isEqualTo(new ConsensusError.Closed());
        assertThat(errorOf(call("echo"))).isEqualTo(new ConsensusError.Closed());
    }
}
