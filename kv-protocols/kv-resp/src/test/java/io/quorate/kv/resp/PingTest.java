package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.quorate.kv.protocol.WriteObstacle;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** PING as the health check of load balancers. */
class PingTest {

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final TestFrontEnd.Peer peer = frontEnd.connect();

    @Test
    void namesWhatStopsWritesWhileReadsAndSubscriptionsGoOn() {
        frontEnd.node.obstacle = CompletableFuture.completedFuture(
                Optional.of(new WriteObstacle(WriteObstacle.Kind.DISK_FULL, "no space", "make some")));

        assertThat(peer.ask("ping", "get k")).matches("-.* no space; make some \\$-1");
        peer.ask("subscribe news");
        assertThat(peer.ask("ping")).contains("pong");
    }

    @Test
    void waitsForTheFirstCheckAndLosesNoCommandBehindIt() {
        frontEnd.node.obstacle = new CompletableFuture<>();
        peer.send("ping", "incr k");
        peer.channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        assertThat(peer.replies()).isEmpty();

        frontEnd.node.obstacle.complete(Optional.empty());

        assertThat(peer.replies()).isEqualTo("+PONG :1");
    }
}
