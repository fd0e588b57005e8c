package io.quorate.runtime.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Concern;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LinkConcernsTest {

    private static PeerLink down(String problem) {
        return new PeerLink(NodeId.of(2), "db2:1", false, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, Optional.of(problem), -1);
    }

    @Test
    void onlyALinkThatLosesLargePacketsIsAConcern() {
        List<Concern> concerns = LinkConcerns.of(
                NodeId.of(1), List.of(down("cannot reach MTU-db2:1"), down("no echo; " + PeerLink.WRONG_MTU)));

        assertThat(concerns).extracting(Concern::kind).containsExactly("large-packets-lost");
        assertThat(concerns.get(0).problem()).contains("node 1", "no echo", "MTU");
    }
}
