package io.quorate.server.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.api.Member;
import io.quorate.kv.KvErrorCode;
import io.quorate.kv.protocol.KvFailure;
import io.quorate.kv.protocol.KvService;
import io.quorate.kv.v1.ErrorDetail;
import io.quorate.server.kv.Failures;
import io.quorate.server.kv.MethodTable;
import io.quorate.server.peer.TestPeers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CallMeterTest {
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final CallMeter meter = new CallMeter(registry, "write");

    @Test
    void callThatTheLeaderAnswersIsNoFailureHere() {
        meter.record(0, notLeader(2), false);
        meter.record(0, null, true);
        assertThat(meter.interval().failed()).isZero();
        assertThat(List.of(count("redirected"), count("forwarded"), count("ok")))
                .containsExactly(1L, 1L, 0L);

        meter.record(0, notLeader(0), false);
        assertThat(meter.interval().failed()).isEqualTo(1);
    }

    @Test
    void callThatCouldNotBeForwardedIsRefused() {
        meter.record(0, notLeader(2), true);
        assertThat(count("refused")).isEqualTo(1);
    }

    @Test
    void onlyANodeWithAnHttpAddressMetersItsCalls(@TempDir Path directory) throws IOException {
        TestPeers peers = new TestPeers(directory);
        KvService service = new MethodTable(new Failures(Member::clientAddress));

        assertThat(new CallMeters(peers.config(1), registry).metered(service, () -> false))
                .isSameAs(service);
        assertThat(
                        new CallMeters(peers.config(1, "http.listen=localhost:0"), registry)
                                .metered(service, () -> false))
                .isNotSameAs(service);
    }

    private long count(String outcome) {
        return registry.get("quorate.kv.calls").tag("outcome", outcome).timer().count();
    }

    private static Throwable notLeader(int leader) {
        return new CompletionException(
                KvFailure.answer(
                        ErrorDetail.newBuilder()
                                .setCode(KvErrorCode.NOT_LEADER)
                                .setLeader(leader)
                                .build()));
    }
}
