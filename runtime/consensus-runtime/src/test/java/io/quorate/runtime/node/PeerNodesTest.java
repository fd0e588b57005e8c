package io.quorate.runtime.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.ClusterId;
import io.quorate.api.Member;
import io.quorate.api.NodeId;
import io.quorate.api.PeerLink;
import io.quorate.api.Transport;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PeerNodesTest {

    private static final long MILLIS = 1_000_000;
    private static final List<Member> MEMBERS = Member.voters("a:1", "b:1");

    private List<PeerLink> links = List.of();
    private long now;
    private long sentBytes;
    private long connects = 1;
    private final Transport transport = (Transport) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {Transport.class}, (proxy, method, arguments) -> links);
    private final PeerNodes peers = new PeerNodes(new ClusterId("test"), NodeId.of(1), MEMBERS, transport, () -> now);

    /** Returns the length of the link afterwards, in milliseconds. */
    private long pass(int seconds, long pingMillis, long bytesPerSecond) {
        for (int i = 0; i < seconds; i++) {
            now += 1_000 * MILLIS;
            sentBytes += bytesPerSecond;
            long ping = pingMillis * MILLIS;
            links = List.of(new PeerLink(
                    NodeId.of(2), "", true, 0, sentBytes, 0, 0, 0, 0, 0, 0, 0, connects, ping, Optional.empty(), -1));
            peers.onTick();
        }
        return peers.lengthNanos(links.getFirst()) / MILLIS;
    }

    @Test
    void theQueueOfABusyLinkIsNoPartOfItsLength() {
        assertThat(pass(1, 20, 1 << 20)).isEqualTo(20);
        assertThat(pass(60, 300, 1 << 20)).isEqualTo(20);
        assertThat(pass(1, 10, 1 << 20)).isEqualTo(10);
    }

    @Test
    void anIdleLinkIsAsLongAsItsPings() {
        pass(1, 20, 100);

        assertThat(pass(7, 300, 100)).isEqualTo(300);
    }

    @Test
    void aBusyLinkIsLongerOnceNoQueueExplainsItsPings() {
        pass(1, 20, 1 << 20);

        assertThat(pass(7, 800, 1 << 20)).isEqualTo(20);
        assertThat(pass(7, 800, 1 << 20)).isEqualTo(800);
    }

    @Test
    void aNewConnectionIsMeasuredAnew() {
        pass(1, 20, 1 << 20);
        connects++;

        assertThat(pass(1, 300, 1 << 20)).isEqualTo(300);
    }
}
