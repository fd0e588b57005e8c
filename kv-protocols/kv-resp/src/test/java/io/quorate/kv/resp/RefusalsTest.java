package io.quorate.kv.resp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.kv.KvErrorCode;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A command beyond a limit is refused, and costs other commands nothing. */
class RefusalsTest {

    private static final String LARGE_REPLY = "mget" + " big".repeat(9);

    private final TestFrontEnd frontEnd = new TestFrontEnd();
    private final FakeNode node = frontEnd.node;
    private final TestFrontEnd.Peer client = frontEnd.connect();
    private final TestFrontEnd.Peer other = frontEnd.connect();

    @BeforeEach
    void storeALargeValue() {
        node.version = 1;
        client.ask("setrange big 1048575 x");
        node.version = 2;
    }

    private static String lines(int count, String format) {
        return IntStream.range(0, count)
                .mapToObj(i -> format.replace("#", "" + i))
                .collect(Collectors.joining("\r\n"));
    }

    /** Version 1 has to give the outcome that it gave when it was released. */
    @ParameterizedTest
    @CsvSource({"1, $3 big", "2, use SCAN instead of KEYS"})
    void scansPayForTheExpiredKeysThatTheyPassOver(int version, String ending) {
        node.version = version;
        client.ask(lines(1_000, "set k# v px 5"));
        node.nowMillis += 5;

        assertThat(client.ask("multi", "set a 1", "del a", lines(1_100, "keys *"), "exec"))
                .endsWith(ending);
    }

    @ParameterizedTest
    @CsvSource({
        "reply exceeds, 1, mget big big big big big big big big big",
        "too much work, 600, bitcount big 0 0",
        "change of, 70, copy big c#"
    })
    void aRefusedTransactionRunsOnceAndTheCommandsAroundItRunToo(String error, int count, String command) {
        TestFrontEnd.Peer later = frontEnd.connect();
        long before = node.store.appliedPosition();

        other.send("incr n", "incr n");
        client.send("multi", "incr n", lines(count, command), "exec", "exists c0");
        later.send(lines(500, "incr n"));

        assertThat(other.replies()).isEqualTo(":1 :2");
        assertThat(client.replies())
                .containsPattern("QUEUED -ERR [^-]*" + error)
                .endsWith(" :0");
        assertThat(later.replies()).startsWith(":3 ").endsWith(" :502");
        assertThat(node.store.appliedPosition() - before).as("log entries").isEqualTo(2);
    }

    @Test
    void theLimitOfChangesOfASmallLeaderHoldsForEachTransactionByItself() {
        node.changedBytesMax = 4 << 20;

        other.send("setrange a 900000 x");
        client.send("multi", lines(3, "copy big c#"), "setrange b 900000 x", "exec");

        assertThat(other.replies()).isEqualTo(":900001");
        assertThat(client.replies()).endsWith("*4 :1 :1 :1 :900001");
        assertThat(client.ask("multi", lines(4, "copy big d#"), "exec", "exists d0"))
                .contains("exceeds the limit of 4194304 bytes", "more memory")
                .endsWith(":0");
    }

    @Test
    void aReplyThatFitsOnlyAloneIsNotRefused() {
        other.send("incr n", "getrange big 0 900000");
        client.send("multi", "incr n", "mget" + " big".repeat(7), "getrange big 0 500000", "exec");

        assertThat(other.replies()).startsWith(":1 $900001");
        assertThat(frontEnd.connect().ask("get n")).isEqualTo("$1 2");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aRefusalAfterAChangeOfLeaderIsFinalAtOnce(int version) {
        node.version = version;
        node.faults.add(run -> FakeNode.failed(KvErrorCode.OUTCOME_UNKNOWN));
        client.send("multi", "incr n", LARGE_REPLY, "exec");
        other.send("incr n");

        frontEnd.passMillis(100);

        assertThat(client.replies()).contains("QUEUED -ERR the reply exceeds");
        assertThat(other.replies()).isEqualTo(":1");
    }

    @Test
    void aRefusalThatLeavesTheOutcomeUnknownHoldsUpNoOtherWriter() {
        node.faults.add(run -> FakeNode.failed(KvErrorCode.OUTCOME_UNKNOWN));
        node.faults.add(run -> FakeNode.failed(KvErrorCode.INVALID_OPERATION));
        client.ask("incr n");
        other.send("incr n");

        frontEnd.passMillis(100);

        assertThat(client.channel.isOpen()).isFalse();
        assertThat(other.replies()).isEqualTo(":1");
    }
}
