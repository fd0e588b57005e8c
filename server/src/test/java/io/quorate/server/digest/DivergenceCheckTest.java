package io.quorate.server.digest;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ConsensusError;
import io.quorate.api.Member;
import io.quorate.api.Membership;
import io.quorate.api.NodeId;
import io.quorate.api.StateSnapshot;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class DivergenceCheckTest {

    private static final Bytes GOOD = Bytes.utf8("good");
    private static final Bytes BAD = Bytes.utf8("bad");

    private final TreeMap<Long, Bytes> own = new TreeMap<>();
    private final Map<Integer, Map<Long, Bytes>> peers = new HashMap<>();

    private final List<Integer> asked = new ArrayList<>();

    private static final class EmptyView implements StateSnapshot {
        @Override
        public long position() {
            return 0;
        }

        @Override
        public void writeTo(OutputStream out) {}

        @Override
        public void close() {}
    }

    private DivergenceCheck check(int voters) {
        List<Member> members = new ArrayList<>();
        for (int id = 1; id <= voters; id++) {
            members.add(Member.voter(NodeId.of(id), "n" + id));
        }
        Membership membership = Membership.initial(members);
        return new DivergenceCheck(NodeId.of(1), () -> membership, () -> own, (peer, position) -> {
            asked.add(peer.value());
            return Optional.ofNullable(
                    peers.getOrDefault(peer.value(), Map.of()).get(position));
        });
    }

    @Test
    void replicaThatIsLikeTheMajorityGoesOn() {
        own.put(10L, GOOD);
        peers.put(2, Map.of(10L, GOOD));
        peers.put(3, Map.of(10L, BAD));

        assertThat(check(3).run()).isEmpty();
    }

    @Test
    void replicaThatDiffersFromTheMajorityHasDiverged() {
        own.put(10L, BAD);
        peers.put(2, Map.of(10L, GOOD));
        peers.put(3, Map.of(10L, GOOD));

        assertThat(check(3).run()).contains(new ConsensusError.Diverged(10, BAD, GOOD));
    }

    /** The peer that differs may be the one with the wrong state. */
    @Test
    void onePeerAloneProvesNothing() {
        own.put(10L, GOOD);
        peers.put(2, Map.of(10L, BAD));

        assertThat(check(3).run()).isEmpty();
        peers.put(3, Map.of(10L, GOOD));
        assertThat(check(3).run()).isEmpty();
    }

    @Test
    void twoReplicasThatDifferHaveNoMajority() {
        own.put(10L, GOOD);
        peers.put(2, Map.of(10L, BAD));
        DivergenceCheck check = check(2);

        assertThat(check.run()).isEmpty();
        assertThat(check.run()).isEmpty();
        assertThat(asked).as("it is settled as far as it can be").containsExactly(2);
    }

    @Test
    void missingMajorityIsRememberedUntilTheReplicasAgreeAgain() {
        DivergenceCheck check = check(2);
        own.putAll(Map.of(10L, GOOD, 20L, GOOD));
        peers.put(2, Map.of(10L, BAD, 20L, BAD));
        check.run();
        assertThat(check.splitSince()).hasValue(10);

        own.put(30L, GOOD);
        peers.put(2, Map.of(30L, GOOD));
        check.run();
        assertThat(check.splitSince()).isEmpty();
    }

    @Test
    void positionIsAskedForUntilAMajorityHasReachedIt() {
        own.put(10L, BAD);
        DivergenceCheck check = check(3);
        assertThat(check.run()).isEmpty();
        peers.put(2, Map.of(10L, GOOD));
        assertThat(check.run()).isEmpty();
        peers.put(3, Map.of(20L, GOOD));
        assertThat(check.run()).isEmpty();
        peers.put(3, Map.of(10L, GOOD, 20L, GOOD));

        assertThat(check.run()).isPresent();
    }

    @Test
    void busyReplicaIsComparedWithReportsThatAreASecondOld() {
        IntervalDigests digests = new IntervalDigests(1, EmptyView::new, Runnable::run, () -> 0);
        LongStream.rangeClosed(1, 300).forEach(digests::reached);
        own.putAll(digests.kept());
        peers.put(2, Map.of(10L, GOOD));
        peers.put(3, Map.of(10L, GOOD));

        assertThat(check(3).run()).map(ConsensusError.Diverged::position).contains(10L);
        assertThat(digests.recent()).hasSize(8).containsKey(300L);
    }

    @Test
    void peersAreLeftAloneWhileThereIsNothingNew() {
        own.put(10L, GOOD);
        peers.put(2, Map.of(10L, GOOD));
        DivergenceCheck check = check(3);
        check.run();
        asked.clear();
        check.run();

        assertThat(asked).isEmpty();
    }
}
