package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.StateSnapshot;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.program.CallLimits;
import io.quorate.kv.resp.TestFrontEnd.Peer;
import io.quorate.kv.resp.program.wire.Reply;
import io.quorate.kv.resp.program.wire.Text;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests and replies that do not fit into one call of the program. */
class LargeCommandsTest {

    private static final int MIB = 1 << 20;

    private final TestFrontEnd frontEnd = new TestFrontEnd(20 * MIB);
    private final FakeNode node = frontEnd.node;
    private final Peer client = frontEnd.connect();
    private final Peer other = frontEnd.connect();

    LargeCommandsTest() {
        node.setCallLimits(new CallLimits(20 * MIB, 1L << 32, CallLimits.NOT_SET));
    }

    /** A text in which a piece that is missing or out of place shows. */
    private static String text(int size) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; text.length() < size; i++) {
            text.append(i).append('.');
        }
        return text.substring(0, size);
    }

    private static String request(String... parts) {
        return Text.of(new Reply(false).strings(List.of(parts)).bytes()).stripTrailing();
    }

    private static String bulk(String text) {
        return "$" + text.length() + " " + text;
    }

    /** Compares without printing megabytes. */
    private static void assertSame(String actual, String expected) {
        assertThat(Arrays.mismatch(actual.toCharArray(), expected.toCharArray()))
                .as("the first difference in %.100s", actual)
                .isEqualTo(-1);
    }

    private void fillQueue(int elements) {
        for (int i = 0; i < elements; i++) {
            assertThat(client.ask(request("rpush", "q", "x".repeat(MIB)))).startsWith(":");
        }
    }

    private long storedBytes() {
        node.tick(1_000);
        try (StateSnapshot state = node.store.view()) {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            state.writeTo(out);
            return out.size();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void aLargeValueGoesThroughSmallEntriesAndKeepsItsPlaceInThePipeline() {
        String value = text(5 * MIB);
        List<Integer> sizes = new ArrayList<>();
        node.onWrite = units -> sizes.add(units.length());

        assertSame(
                client.ask("set k old", request("set", "k", value), "strlen k", "get k", "del k"),
                "+OK +OK :" + 5 * MIB + " " + bulk(value) + " :1");
        assertThat(sizes).allMatch(size -> size < MIB);
        assertThat(storedBytes()).as("no piece and no page is left").isLessThan(10_000);
    }

    @Test
    void aLargeTransactionIsAtomicAndHonoursItsWatch() {
        String[] sets = IntStream.range(0, 3_000)
                .mapToObj(i -> "set k" + i + " " + "v".repeat(1_000))
                .toArray(String[]::new);
        client.ask("watch w", "multi");
        client.ask(sets);
        other.ask("set w 1");
        assertThat(client.ask("exec", "dbsize")).isEqualTo("*-1 :1");

        client.ask("watch w", "multi");
        client.ask(sets);
        assertThat(client.ask("exec", "dbsize")).isEqualTo("*3000" + " +OK".repeat(3_000) + " :3001");
    }

    @Test
    void aWriteWithALargeReplyRunsOnce() {
        fillQueue(12);
        String element = " " + bulk("x".repeat(MIB));

        assertSame(
                client.ask("multi", "incr n", "lpop q 10", "ping", "exec", "get n", "llen q"),
                "+OK +QUEUED +QUEUED +QUEUED *3 :1 *10" + element.repeat(10) + " +PONG $1 1 :2");
    }

    @Test
    void aNodeThatForwardsReadsComputesALargeReplyItself() {
        String value = text(5 * MIB);
        client.ask(request("set", "k", value));
        node.forwardsReads = true;

        assertSame(client.ask("strlen k", "get k"), ":" + 5 * MIB + " " + bulk(value));
    }

    @Test
    void whatNeverLeavesAScriptIsNoReply() {
        fillQueue(12);
        assertThat(client.ask("eval \"redis.call('incr', 'n') return #redis.call('lrange', 'q', 0, -1)\" 0", "get n"))
                .isEqualTo(":12 $1 1");
    }

    @Test
    void aFollowerAnswersOnceItHasAppliedTheWrite() {
        fillQueue(9);
        node.lags = true;
        assertThat(client.ask("lpop q 9")).isEmpty();
        assertThat(other.ask("incr n")).isEqualTo(":1");

        node.catchUp();
        frontEnd.passMillis(10);
        assertThat(client.replies().length()).isGreaterThan(9 * MIB);
    }

    @Test
    void aReplyThatASnapshotHasSkippedClosesTheConnection() {
        fillQueue(9);
        node.lags = true;
        client.ask("lpop q 9");

        node.skipEvents();
        frontEnd.passMillis(10);
        assertThat(client.replies()).isEmpty();
        assertThat(client.channel.isOpen()).isFalse();
        assertThat(other.ask("llen q")).isEqualTo(":0");
    }

    @Test
    void beyondTheLimitNothingChangesAndTheErrorNamesTheSetting() {
        fillQueue(22);
        assertThat(client.ask("lpop q 22", "llen q")).matches("-ERR a reply .*kv.call_bytes_max :22");
        assertThat(client.ask("lrange q 0 -1")).endsWith("kv.call_bytes_max");
        assertThat(client.ask("copy q r", "exists r")).matches("-ERR what the command writes .*kv.call_bytes_max :0");
    }

    @Test
    void aRefusedUploadLeavesNoPiece() {
        node.limitMemory(5 * MIB);
        assertThat(client.ask(request("set", "k", text(5 * MIB - 1_000)))).startsWith("-ERR what the command writes");
        assertThat(storedBytes()).isLessThan(10_000);
    }

    @Test
    void aRequestThatASmallerMemberCannotHoldIsRefusedAtItsFirstPiece() {
        node.limitMemory(4 * MIB);
        int before = node.programCalls;
        assertThat(client.ask(request("set", "k", text(5 * MIB)))).startsWith("-ERR the request needs more");
        assertThat(node.programCalls - before).isEqualTo(1);
    }

    @Test
    void anUploadThatIsCutOffHasNotRunAndExpires() {
        node.faults.add(Supplier::get);
        node.otherwise = run -> FakeNode.failed(KvErrorCode.OUTCOME_UNKNOWN);
        client.ask(request("set", "k", text(3 * MIB)));
        frontEnd.passSeconds(11);
        assertThat(client.replies()).startsWith("-CLUSTERDOWN");
        assertThat(storedBytes()).isGreaterThan(100_000);

        node.tick(600_000);
        assertThat(storedBytes()).isLessThan(10_000);
    }

    @Test
    void anElementThatIsTakenCanAlsoBeMovedOnByAScript() {
        assertThat(client.ask(request("rpush", "q", text(5 * MIB + 1)))).contains("kv.call_bytes_max");
        assertThat(client.ask(request("rpush", "q", text(5 * MIB)))).isEqualTo(":1");

        String reserve = "local job = redis.call('lpop', 'q') redis.call('zadd', 'reserved', 1, job) return {job, job}";
        assertSame(client.ask(request("eval", reserve, "0")), "*2" + (" " + bulk(text(5 * MIB))).repeat(2));
    }

    @Test
    void aLimitOnValuesThatAnOperatorHasSetStillHolds() {
        node.setCallLimits(new CallLimits(20 * MIB, 1L << 32, 10));
        assertThat(client.ask("set k 0123456789", "append k x")).matches("\\+OK -ERR string .*kv.value_bytes_max.*");
    }

    @Test
    void unreadLargeRepliesHoldUpOnlyLargeCommandsAndOnlyUntilTheirClientIsClosed() {
        fillQueue(12);
        Peer second = frontEnd.connect();
        client.reads = false;
        second.reads = false;
        client.ask("lrange q 0 -1");
        second.ask("lrange q 0 -1");

        assertThat(other.ask("lrange q 0 2")).isEmpty();
        assertThat(frontEnd.connect().ask("llen q", "set a 1")).isEqualTo(":12 +OK");

        frontEnd.passSeconds(16);
        frontEnd.evictStalled();
        client.replies();
        frontEnd.passMillis(10);
        assertThat(client.channel.isOpen()).isFalse();
        assertThat(other.replies().length()).isGreaterThan(3 * MIB);
    }

    @Test
    void largeCommandsWaitForTheUpgrade() {
        node.version = 3;
        assertThat(client.ask(request("set", "k", text(3 * MIB)), "exists k"))
                .matches("-ERR this command needs a newer version.* :0");
    }

    @Test
    void commandsWaitForALongScriptBeyondTheirTimeout() {
        node.runningCall = 7;
        node.otherwise = run -> FakeNode.failed(KvErrorCode.TIMEOUT);
        client.ask("get k");
        frontEnd.passSeconds(30);
        assertThat(client.replies()).isEmpty();

        node.runningCall = 0;
        node.otherwise = Supplier::get;
        frontEnd.passSeconds(1);
        assertThat(client.replies()).isEqualTo("$-1");
    }

    @Test
    void aPipelineThatIsSentWholeBeforeAnyReadCompletes() {
        client.ask("set k " + "v".repeat(300));
        client.reads = false;
        for (int i = 0; i < 10; i++) {
            client.sendPart("get k\r\n".repeat(5_000)).replies();
            assertThat(client.channel.config().isAutoRead()).isTrue();
        }

        client.reads = true;
        assertThat(readAll(client)).isEqualTo(50_000L * "$300 ".length());
    }

    @Test
    void aPipelineBeyondTheLimitEndsWithAnErrorInsteadOfADeadlock() {
        Peer sender = new TestFrontEnd(MIB).connect();
        sender.ask("set k " + "v".repeat(3_000));
        sender.reads = false;
        while (sender.channel.config().isAutoRead()) {
            sender.sendPart("get k\r\n".repeat(5_000)).replies();
        }
        sender.idle(4);
        assertThat(sender.channel.config().isAutoRead()).isTrue();

        sender.sendPart("set late 1\r\n").reads = true;
        StringBuilder replies = new StringBuilder();
        while (sender.channel.isOpen()) {
            replies.append(sender.replies().replace("v".repeat(3_000), ""));
        }
        assertThat(replies).endsWith("kv.call_bytes_max").doesNotContain("OK");
    }

    @Test
    void aLongPipelineGoesOnWhenAnotherOneHasFreedTheMemory() {
        TestFrontEnd small = new TestFrontEnd(MIB);
        List<Peer> senders = List.of(small.connect(), small.connect());
        senders.get(0).ask("set k " + "v".repeat(3_000));
        for (Peer sender : senders) {
            sender.reads = false;
            while (sender.channel.config().isAutoRead()) {
                sender.sendPart("get k\r\n".repeat(5_000)).replies();
            }
        }
        senders.forEach(sender -> sender.idle(4));
        assertThat(senders).allMatch(sender -> sender.channel.config().isAutoRead());
    }

    @Test
    void aLargeReplyIsNoBacklogOfMessages() {
        fillQueue(9);
        client.ask("hello 3", "subscribe c");
        client.reads = false;
        client.ask("lrange q 0 -1");
        other.ask("publish c hi");

        client.reads = true;
        assertThat(client.replies().substring(9 * MIB)).endsWith("message $1 c $2 hi");
    }

    @Test
    void largeRepliesOfTheNodeItselfCountAsBuffers() {
        TestFrontEnd roomy = new TestFrontEnd(20 * MIB, 20 * MIB);
        Peer echoer = roomy.connect();
        echoer.reads = false;
        echoer.ask(request("echo", "x".repeat(9 * MIB)));
        assertThat(roomy.buffers.heldBytes()).isGreaterThan(8 * MIB);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "return redis.call('lcs', 'none', 'b')",
                "redis.call('rpush', 'l', 'b') local t = {} for i = 1, 300 do t[i] = ('x'):rep(1e5) .. i end return redis.call('sort', 'l', 'by', '*', 'alpha')",
                "local t = {} for i = 1, 500 do t[i] = ('x'):rep(1e5) .. i end return #redis.call('get', 'b')"
            })
    void whatACommandHoldsCountsTowardsItsScript(String script) {
        client.ask("setbit b 160000000 1");
        assertThat(client.ask(request("eval", script, "0")))
                .matches("-ERR the (script|command) needs more .*kv.call_bytes_max");
    }

    /** Reads until nothing more comes, and returns the size of the replies' headers. */
    private static long readAll(Peer peer) {
        long size = 0;
        for (String next = peer.replies(); !next.isEmpty(); next = peer.replies()) {
            size += next.replaceAll("v+ ?", "").length();
        }
        return size;
    }
}
