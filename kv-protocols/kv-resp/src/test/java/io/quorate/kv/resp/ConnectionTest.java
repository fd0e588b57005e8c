package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.quorate.admin.wire.Role;
import io.quorate.kv.protocol.BufferLimit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectionTest {

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final FakeNode node = frontEnd.node;
    private final TestFrontEnd.Peer client = frontEnd.connect();
    private final TestFrontEnd.Peer other = frontEnd.connect();

    private static String set(int valueBytes) {
        return "*3\r\n$3\r\nset\r\n$1\r\nk\r\n$" + valueBytes + "\r\n" + "v".repeat(valueBytes);
    }

    @Test
    void checksTheRoleOfEachCommand() {
        node.tokens.putAll(Map.of("r", Role.READ, "w", Role.WRITE));
        for (String request : List.of("get k", "ping", "hello 3", "info", "watch k")) {
            assertThat(client.ask(request)).startsWith("-NOAUTH");
        }
        assertThat(client.ask("auth r", "get k", "getex k"))
                .isEqualTo("+OK $-1 -NOPERM getex needs the role write, and default has read");
        assertThat(client.ask("multi", "del k", "exec"))
                .startsWith("+OK -NOPERM del needs the role write, and default has read -EXECABORT");
        assertThat(client.ask("hello 2 auth default w", "incr k", "client kill id 2"))
                .endsWith(":1 -NOPERM client|kill needs the role admin, and default has write");
        assertThat(client.ask("auth wrong", "incr k")).startsWith("-WRONGPASS").endsWith(":2");
        assertThat(client.ask("incr k", "auth r", "incr k", "reset", "get k"))
                .startsWith(":3 +OK -NOPERM incr needs the role write, and default has read +RESET -NOAUTH");
    }

    @Test
    void revocationReachesOpenConnectionsAndTransactions() {
        node.tokens.putAll(Map.of("r", Role.READ, "w", Role.WRITE));
        client.ask("auth w", "multi", "incr k");
        node.tokens.put("w", Role.READ);
        assertThat(client.ask("exec", "get k"))
                .isEqualTo("-NOPERM incr needs the role write, and default has read $-1");
        node.tokens.remove("w");
        assertThat(client.ask("get k")).startsWith("-NOAUTH");
    }

    @Test
    void anUnauthenticatedCallerGetsLittleMemoryAndTime() {
        node.tokens.put("w", Role.WRITE);
        assertThat(frontEnd.connect().ask(set(20_000))).endsWith("unauthenticated bulk length");
        assertThat(client.ask("auth w", set(20_000))).isEqualTo("+OK +OK");
        client.idle(61);
        other.idle(61);
        assertThat(client.channel.isOpen()).isTrue();
        assertThat(other.channel.isOpen()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"quit", "POST / HTTP/1.1", "Host: localhost", "*x"})
    void answersEarlierRequestsAndRunsNoLaterOnes(String last) {
        assertThat(client.ask("incr n", last, "incr n")).startsWith(":1 ");
        assertThat(client.channel.isOpen()).isFalse();
        assertThat(other.ask("get n")).isEqualTo("$1 1");
    }

    @Test
    void answersAClientThatHasEndedItsOutput() {
        client.send("incr n").channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        assertThat(client.replies()).isEqualTo(":1");
        assertThat(client.channel.isOpen()).isFalse();
    }

    @Test
    void anOversizedRequestOrQueueAbortsItsTransaction() {
        TestFrontEnd.Peer client = new TestFrontEnd(2 << 20).connect();
        assertThat(client.ask("multi", "incr n", set(3 << 20), "exec")).contains("-ERR request exceeds", "-EXECABORT");
        assertThat(client.ask("multi", set(1 << 20), set(1 << 20), "exec"))
                .contains("-ERR transaction exceeds", "-EXECABORT");
        assertThat(client.ask("dbsize")).isEqualTo(":0");
    }

    @Test
    void stopsReadingWhileItsPipelineIsFull() {
        client.send("incr n\r\n".repeat(10_000));
        assertThat(client.channel.config().isAutoRead()).isFalse();
        assertThat(client.replies()).endsWith(":9999 :10000");
        assertThat(client.channel.config().isAutoRead()).isTrue();
        assertThat(frontEnd.buffers.heldBytes()).isZero();
    }

    @Test
    void requestsWaitWhileRepliesAreUnread() {
        client.ask(set(1 << 20));
        client.reads = false;
        client.ask("incr n\r\nget k\r\n".repeat(10));
        assertThat(other.ask("get n")).isEqualTo("$1 2");
        client.reads = true;
        assertThat(client.replies().length()).isGreaterThan(10 << 20);
        assertThat(other.ask("get n")).isEqualTo("$2 10");
    }

    @Test
    void closesAClientThatLeavesAnyReplyUnreadForAMinute() {
        client.reads = false;
        client.ask("ping");

        client.idle(61);

        assertThat(client.channel.isOpen()).isFalse();
    }

    @Test
    void refusesWhatOutgrowsTheSharedMemory() {
        List<TestFrontEnd.Peer> peers =
                Stream.generate(frontEnd::connect).limit(5).toList();
        peers.forEach(peer -> assertThat(peer.ask("multi", set(1 << 20))).isEqualTo("+OK +QUEUED"));
        assertThat(client.ask("multi", "incr n", set(1 << 20), "exec"))
                .contains("-OOM ", "server.buffer_bytes_max", "-EXECABORT");
        assertThat(peers.get(0).ask("exec")).isEqualTo("*1 +OK");
        assertThat(other.ask("incr n", "client kill type normal")).isEqualTo(":1 :6");
        assertThat(frontEnd.buffers.heldBytes()).isZero();
    }

    @Test
    void skipsARequestWhenMemoryRunsOutWhileItArrives() {
        BufferLimit.Share otherPort = frontEnd.buffers.open(() -> {});
        String request = set(900_000) + "\r\n";
        client.sendPart(request.substring(0, 300_000));
        otherPort.add(6 << 20);
        client.sendPart(request.substring(300_000, 600_000));
        assertThat(frontEnd.buffers.heldBytes()).isEqualTo(6 << 20);
        assertThat(other.ask("incr n")).isEqualTo(":1");
        client.sendPart(request.substring(600_000));
        assertThat(client.ask("get k")).startsWith("-OOM ").endsWith(" $-1");
        otherPort.close();
        assertThat(client.ask(set(900_000))).isEqualTo("+OK");
    }

    @Test
    void aWatchThatFindsNoMemoryAbortsItsTransaction() {
        BufferLimit.Share otherPort = frontEnd.buffers.open(() -> {});
        otherPort.add(6 << 20);
        assertThat(client.ask("watch" + " key".repeat(10_000))).startsWith("-OOM ");
        otherPort.close();
        assertThat(client.ask("multi", "incr n", "exec")).contains("-EXECABORT");
    }

    @Test
    void closesAClientThatLeavesRepliesUnreadFarBeyondTheSharedMemory() {
        client.ask(set(1 << 20));
        frontEnd.buffers.open(() -> {}).add(7 << 20);
        assertThat(other.ask("get k")).hasSizeGreaterThan(1 << 20);
        client.reads = false;
        client.ask("get k");
        assertThat(client.channel.isOpen()).isFalse();
    }

    @Test
    void closesStalledClientsWhenMemoryIsShortUnlessTheyOptOut() {
        List<TestFrontEnd.Peer> peers =
                Stream.generate(frontEnd::connect).limit(3).toList();
        client.ask("client no-evict on", "multi", set(1 << 20));
        peers.forEach(peer -> peer.ask("multi", set(1 << 20)));
        frontEnd.passSeconds(16);
        frontEnd.buffers.evictStalled();
        Stream.concat(peers.stream(), Stream.of(client, other)).forEach(TestFrontEnd.Peer::replies);
        assertThat(peers).noneMatch(peer -> peer.channel.isOpen());
        assertThat(List.of(client, other)).allMatch(peer -> peer.channel.isOpen());
    }

    @Test
    void limitsConnectionsAsConfigured() {
        assertThat(client.ask("config set maxclients 2 timeout 5")).isEqualTo("+OK");
        assertThat(client.ask("config set maxclients 9 appendfsync no")).contains("CONFIG SET failed");
        assertThat(frontEnd.connect().replies()).isEqualTo("-ERR max number of clients reached");
        other.idle(6);
        assertThat(frontEnd.connect().ask("client list"))
                .contains("id=1 ", "id=3 ")
                .doesNotContain("id=2 ");
    }
}
