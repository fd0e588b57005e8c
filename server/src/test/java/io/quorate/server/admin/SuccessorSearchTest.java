package io.quorate.server.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.EngineStatus;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.server.kv.FakeEngine;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SuccessorSearchTest {

    private static final Duration LONG = Duration.ofMinutes(1);

    /** A leader whose successor is ready at the third request. */
    private static final class NewLeader extends FakeEngine {

        private final int voters;
        private final AtomicInteger requests = new AtomicInteger();
        private volatile int leader = 1;

        private NewLeader(int voters) {
            this.voters = voters;
        }

        @Override
        public CompletionStage<Boolean> handOver() {
            return CompletableFuture.completedStage(requests.incrementAndGet() == 3);
        }

        @Override
        public EngineStatus status() {
            List<Member> members =
                    IntStream.rangeClosed(1, voters)
                            .mapToObj(id -> Member.voter(NodeId.of(id), "host:" + id))
                            .toList();
            return new EngineStatus(
                    NodeId.of(1),
                    "fake",
                    EngineStatus.Health.RUNNING,
                    "leader",
                    leader == 1,
                    Optional.of(NodeId.of(leader)),
                    1,
                    0,
                    0,
                    0,
                    Membership.initial(members),
                    List.of(),
                    Optional.empty());
        }
    }

    @Test
    void aVoterThatIsNotReadyYetIsWaitedFor() {
        NewLeader engine = new NewLeader(3);
        assertThat(outcome(engine, LONG)).isTrue();
        assertThat(engine.requests).hasValue(3);
    }

    @Test
    void thereIsNothingToWaitForWithoutAnotherVoter() {
        NewLeader engine = new NewLeader(1);
        assertThat(outcome(engine, LONG)).isFalse();
        assertThat(engine.requests).hasValue(1);
    }

    @Test
    void waitingEnds() {
        assertThat(outcome(new NewLeader(3), Duration.ZERO)).isFalse();
    }

    @Test
    void leadershipThatWentToAnotherNodeWasHandedOver() {
        NewLeader engine = new NewLeader(3);
        engine.leader = 2;
        assertThat(outcome(engine, LONG)).isTrue();
    }

    private static boolean outcome(NewLeader engine, Duration timeout) {
        return new SuccessorSearch(engine, timeout).run().toCompletableFuture().join();
    }
}
