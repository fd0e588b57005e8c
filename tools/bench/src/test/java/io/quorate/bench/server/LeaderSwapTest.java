package io.quorate.bench.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.api.NodeId;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.client.KvClientException;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaderSwapTest {

    private static final NodeId BYSTANDER = NodeId.of(1);
    private static final NodeId WANTED = NodeId.of(2);
    private static final NodeId PRESENT = NodeId.of(3);

    private static final class Namespace implements LeaderSwap.Leadership {
        NodeId leader;

        /** How many transfers fail because the nodes give the lead to the bystander. */
        int collisions;

        Namespace(NodeId leader) {
            this.leader = leader;
        }

        @Override
        public NodeId leader() {
            return leader;
        }

        @Override
        public void transferTo(NodeId node) {
            if (collisions-- > 0) {
                leader = BYSTANDER;
                throw new KvClientException(KvErrorCode.NOT_LEADER, "node 1 leads");
            }
            leader = node;
        }
    }

    private final Namespace own = new Namespace(PRESENT);
    private final Namespace other = new Namespace(WANTED);

    private void place() throws InterruptedException {
        LeaderSwap.place(own, WANTED, List.of(own, other));
    }

    @Test
    void eachNodeLeadsAsManyAsBeforeAlthoughTheNodesMoveALeaderMeanwhile() throws InterruptedException {
        own.collisions = 1;
        place();
        assertThat(List.of(own.leader, other.leader)).containsExactly(WANTED, PRESENT);
    }

    @Test
    void theLastTransferCountsToo() throws InterruptedException {
        own.collisions = 9;
        LeaderSwap.place(own, WANTED, List.of(own));
        assertThat(own.leader).isEqualTo(WANTED);
    }

    @Test
    void aLastingFailureIsReported() {
        own.collisions = Integer.MAX_VALUE;
        assertThatThrownBy(this::place).hasMessage("node 2 does not take the lead: node 1 leads");
    }
}
