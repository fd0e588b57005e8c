package io.quorate.transport.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Channel;
import io.quorate.api.NodeId;
import io.quorate.support.net.HostLookups;
import org.junit.jupiter.api.Test;

class LinkTest {

    private final Link link =
            new Link(NodeId.of(2), "localhost:1", null, new Dialer(NodeId.of(2), HostLookups.ofClients(), 1));

    @Test
    void reportsTheTimeOfALossOnlyIfThereWasAConnection() {
        link.disconnected(Channel.MESSAGES, "refused");
        assertThat(link.toPeerLink().lostMillis()).isEqualTo(-1);
        link.connected(Channel.MESSAGES);
        assertThat(link.toPeerLink().lostMillis()).isEqualTo(-1);
        link.disconnected(Channel.MESSAGES, "reset");
        assertThat(link.toPeerLink().lostMillis()).isBetween(0L, 60_000L);
    }
}
