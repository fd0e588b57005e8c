package io.quorate.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.api.ClusterId;
import io.quorate.api.FoundingRule;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.runtime.peer.HandDelivered;
import io.quorate.runtime.storage.TestDisk;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** How a founder comes to agree with its peers on the life of a group. */
class PeerAdmissionTest {
    private static final List<Member> FOUNDERS = Member.voters("a:1", "b:1");
    private static final NodeId SELF = NodeId.of(1);
    private static final NodeId PEER = NodeId.of(2);
    private static final int GROUP = 3;
    private static final long HASH = 7;

    private final GroupCatalog catalog = GroupCatalogTest.open(new TestDisk(), task -> {});
    private final PeerNodes peers = new PeerNodes(
            new ClusterId("test"),
            SELF,
            FOUNDERS,
            new HandDelivered(SELF, new HashMap<>(), (channel, envelope) -> true),
            () -> 0);

    PeerAdmissionTest() {
        peers.all().forEach(peer -> peer.onTick(true, 0));
    }

    private PeerAdmission addAgain() {
        catalog.remove(GROUP);
        catalog.add(GROUP, catalog.nextLineage(GROUP, HASH), false, 0, new Founding("toy", Map.of(), FOUNDERS));
        PeerAdmission replica = new PeerAdmission(
                catalog.get(GROUP), catalog, peers, new GroupBootstrap.Policy(FoundingRule.DEFAULT, () -> true));
        replica.begin(false);
        return replica;
    }

    private static boolean admits(PeerAdmission replica, int life) {
        return replica.admits(PEER, new GroupFrame(GROUP, new Lineage(HASH, life), 0, Bytes.EMPTY), () -> 0);
    }

    @Test
    void aFounderThatIsAddedAgainJustAfterItsPeerCountsAsThatDoes() {
        assertThat(admits(addAgain(), 2)).isFalse();

        assertThat(admits(addAgain(), 2)).isTrue();
    }

    @Test
    void aFounderAdoptsTheLatestLifeAlthoughItHearsNoMoreOfIt() {
        PeerAdmission replica = addAgain();
        assertThat(admits(replica, 3)).isFalse();
        assertThat(admits(replica, 2)).isFalse();

        for (int tick = 0; tick < PeerAdmission.ADOPTION_TICKS; tick++) {
            peers.onTick();
        }

        assertThat(replica.maySendTo(PEER)).isTrue();
        assertThat(catalog.get(GROUP).lineage()).isEqualTo(new Lineage(HASH, 3));
        assertThat(admits(replica, 1)).isFalse();
    }

    @Test
    void aFounderThatHasMissedLivesKeepsOutOfItsOwnAndThenAdoptsTheLaterOne() {
        PeerAdmission replica = addAgain();
        assertThat(replica.maySendTo(PEER)).isTrue();
        assertThat(admits(replica, 3)).isFalse();
        assertThat(admits(replica, 1)).isFalse();
        assertThat(replica.maySendTo(PEER)).isFalse();

        for (int tick = 0; tick < PeerAdmission.ADOPTION_TICKS; tick++) {
            peers.onTick();
        }

        assertThat(admits(replica, 3)).isTrue();
        assertThat(replica.maySendTo(PEER)).isTrue();
        assertThat(admits(addAgain(), 3))
                .as("a life in which it may have voted")
                .isFalse();
    }
}
