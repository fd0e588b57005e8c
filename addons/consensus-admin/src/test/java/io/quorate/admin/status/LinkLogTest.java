package io.quorate.admin.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.v1.LinkStatus;
import io.quorate.kv.v1.PastEvent;
import io.quorate.kv.v1.StatusReply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LinkLogTest {

    private final List<PastEvent.Builder> events = new ArrayList<>();
    private final LinkLog log = new LinkLog(events::add);

    private void compare(boolean connected) {
        LinkStatus link =
                LinkStatus.newBuilder().setNode(2).setConnected(connected).build();
        log.compare(StatusReply.newBuilder().addLinks(link).build());
    }

    @Test
    void lossAndReturnAreReportedOnceAndNotTheFirstConnection() {
        compare(false);
        compare(true);
        compare(true);
        assertThat(events).isEmpty();
        compare(false);
        compare(false);
        compare(true);
        assertThat(events)
                .extracting(PastEvent.Builder::getDetail)
                .containsExactly("lost the connection to node 2", "connected to node 2 again");
    }
}
