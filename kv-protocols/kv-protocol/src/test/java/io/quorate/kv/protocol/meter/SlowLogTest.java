package io.quorate.kv.protocol.meter;

import static io.quorate.kv.protocol.meter.ManualHost.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.api.Bytes;
import io.quorate.kv.protocol.access.Requester;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class SlowLogTest {

    private static final long SECOND = 1_000_000_000;
    private static final Culprit SCRIPT = new Culprit("eval", new KeyName("", Bytes.utf8("hot")), 7);

    private final ManualHost node = new ManualHost();
    private final SlowLog log = node.meter.slowLog();

    private void victims() {
        for (int i = 0; i < 5_000; i++) {
            node.write("eval", request("victim", "hot", 8), 3_000);
        }
    }

    private List<String> culprits() {
        return log.entries().stream()
                .filter(SlowRequest::isCulprit)
                .map(entry -> entry.position()
                        + " "
                        + entry.requester().map(Requester::client).orElse("?"))
                .toList();
    }

    @Test
    void keepsTheNewestRequestsFromTheThresholdOn() {
        log.setLengthMax(2);
        node.write("a", request("", "k", 0), 100);
        node.write("b", request("", "k", 0), 100);
        node.write("c", request("", "k", 0), 100);
        node.write("fast", request("", "k", 0), 99);
        node.meter.command("blpop").record(request("", "k", 0), RequestKind.WAIT, RequestOutcome.OK, "", -SECOND);
        log.setThresholdMicros(-1);
        node.write("off", request("", "k", 0), 5_000);

        assertThat(log.entries()).extracting(SlowRequest::command).containsExactly("c", "b");
        log.reset();
        assertThat(log.entries()).isEmpty();
    }

    @Test
    void culpritThatIsAppliedFirstGetsItsClientAndOutlastsItsVictims() {
        log.addCulprit(SCRIPT, 42, 3 * SECOND);
        victims();
        node.write("eval", request("job", "hot", 7), 3_000);
        victims();

        assertThat(culprits()).containsExactly("42 job");
        assertThat(log.entries()).hasSize(log.lengthMax());
    }

    @Test
    void culpritThatTheLeaderAnswersFirstIsFoundAmongItsVictims() {
        node.isApplying = true;
        node.write("eval", request("victim", "hot", 8), 3_000);
        node.write("eval", request("job", "hot", 7), 3_000);
        victims();
        log.addCulprit(SCRIPT, 42, 3 * SECOND);

        assertThat(culprits()).containsExactly("42 job");
    }

    @Test
    void culpritOfAnotherNodeIsNotBlamedOnALaterRequest() {
        log.addCulprit(SCRIPT, 42, SECOND);
        node.nowMillis += 5_000;
        node.write("eval", request("later", "hot", 7), 1_000);

        assertThat(culprits()).containsExactly("42 ?");
    }

    @Test
    void manyCulpritsLeaveRoomForOtherRequests() {
        log.setLengthMax(4);
        for (int position = 1; position <= 10; position++) {
            log.addCulprit(SCRIPT, position, SECOND);
        }
        victims();

        assertThat(culprits()).containsExactly("10 ?", "9 ?");
    }

    @Test
    void keepsOnlyTheStartOfALargeRequest() {
        Bytes large = Bytes.utf8("x".repeat(1_000));
        node.write(
                "mset",
                new ManualHost.Request(
                        request("", "", 0).requester(), new KeyName("", large), Collections.nCopies(100, large), 0),
                200);

        SlowRequest entry = log.entries().get(0);
        assertThat(entry.key().key().size()).isEqualTo(256);
        assertThat(entry.arguments())
                .hasSize(32)
                .extracting(Bytes::toUtf8)
                .startsWith("x".repeat(128) + "... (872 more bytes)")
                .endsWith("... (69 more arguments)");
    }
}
