package io.quorate.server.overview;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.admin.v1.NamespaceStatus;
import io.quorate.api.NodeId;
import io.quorate.kv.v1.StatusReply;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class NamespaceConcernsTest {

    private final NamespaceStatus.Builder shop = NamespaceStatus.newBuilder();
    private long seconds;
    private boolean hasConcerns;
    private final NamespaceConcerns concerns =
            new NamespaceConcerns(
                    NodeId.of(1),
                    () -> List.of(shop.build()),
                    name -> hasConcerns,
                    () -> TimeUnit.SECONDS.toNanos(seconds));

    @BeforeEach
    void lead() {
        shop.setLeader(1).getEntryBuilder().setName("shop").setReady(true);
        shop.addReplicasBuilder().setNode(1);
    }

    @Test
    void anElectionIsNoConcernButALastingLackOfALeaderIs() {
        shop.setLeader(0);
        assertThat(after(0)).isEmpty();
        assertThat(after(29)).isEmpty();
        assertThat(after(1)).contains("a namespace of node 1").doesNotContain("shop");
        shop.setLeader(2);
        assertThat(after(1)).isEmpty();
    }

    @Test
    void aReplicaThatFailsOrHasConcernsCounts() {
        shop.getReplicasBuilder(0).getStateBuilder().setProblem("its store is damaged");
        after(0);
        assertThat(after(30)).isNotEmpty();
        shop.getReplicasBuilder(0).clearState();
        hasConcerns = true;
        assertThat(after(1)).isNotEmpty();
        shop.getReplicasBuilder(0).setNode(2);
        assertThat(after(1)).isEmpty();
    }

    private String after(long passed) {
        seconds += passed;
        StatusReply.Builder status = StatusReply.newBuilder();
        concerns.addTo(status);
        return status.getConcernsList().stream()
                .map(concern -> concern.getProblem())
                .collect(Collectors.joining());
    }
}
